# Prometheus's rules for each run, intake and store whose /metrics it scrapes as the job "collector".
groups:
  - name: usage-telemetry-collector
    rules:
      - alert: CollectorIsDown
        expr: up{job="collector"} == 0
        for: 5m
      - alert: CollectorGetsNoMessages
        expr: up{job="collector"} unless on (job) increase(telemetry_messages_total[1d]) > 0
        for: 1d
      # The counters of losses begin at 0. The second line of these two rules is for a loss before
      # the very first scrape, which increase() cannot see.
      - alert: CollectorRefusesMessages
        expr: >-
          increase(telemetry_messages_refused_total{product!="unknown"}[1h]) > 0
          or (telemetry_messages_refused_total{product!="unknown"} > 0 unless last_over_time(telemetry_messages_refused_total[1d] offset 1h))
      - alert: CollectorLacksASchema
        expr: >-
          increase(telemetry_values_dropped_total[1d]) > 0
          or (telemetry_values_dropped_total > 0 unless last_over_time(telemetry_values_dropped_total[1d] offset 1h))
      - alert: CollectorCannotReadAFile
        expr: telemetry_reload_failed == 1
        for: 5m
      - alert: CollectorCannotMakeThePage
        expr: telemetry_page_failed == 1
        for: 5m
      - alert: CollectorStoreIsBehind
        expr: telemetry_store_behind_seconds > 60
        for: 5m
  # These rules read /figures.txt, which Prometheus scrapes as another job.
  - name: usage-telemetry-fleet
    rules:
      # It fires for a day for each service and advisory, and at first for all that are known.
      - alert: ServiceHasANewAdvisory
        expr: >-
          usage_telemetry_service_advisory{severity=~"critical|high"}
          unless last_over_time(usage_telemetry_service_advisory[7d] offset 1d)
        annotations:
          summary: "{{ $labels.service }} is affected by {{ $labels.advisory }} ({{ $labels.severity }})"
      # A service is forgotten after a week, which ends this alert.
      - alert: ServiceIsSilent
        expr: time() - usage_telemetry_service_last_report_timestamp_seconds > 2 * 86400
        annotations:
          summary: "{{ $labels.service }} has not reported for {{ $value | humanizeDuration }}"
      - alert: ServiceLosesSupport
        expr: usage_telemetry_service_support_end_timestamp_seconds - time() < 90 * 86400
        annotations:
          summary: "A part of {{ $labels.service }} loses its support in {{ $value | humanizeDuration }}"
      # The page allows a download 7 whole days after its own.
      - alert: AdvisoriesAreStale
        expr: time() - usage_telemetry_advisories_timestamp_seconds{source="download"} > 8 * 86400
      - alert: EndsOfSupportAreStale
        expr: time() - usage_telemetry_support_timestamp_seconds{source="download"} > 8 * 86400
