# Prometheus's rules for each run, intake and store whose /metrics it scrapes as the job "collector".
groups:
  - name: usage-telemetry-collector
    rules:
      # A pod that is gone or pending is no target, so its "up" ends instead of becoming 0. The
      # second clause reports for a day that one Service has lost all its pods, and the last
      # clause reports that there is no collector at all.
      - alert: CollectorIsDown
        expr: >-
          up{job=~"collector|usage"} == 0
          or (max by (job, namespace, service) (last_over_time(up{job="collector"}[1d]))
            unless on (job, namespace, service) up)
          or on (job) absent(up{job="collector"})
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
  # These rules read /figures.txt, which Prometheus scrapes as the job "usage". Three things make them
  # work in Kubernetes:
  # - label_replace takes the service's name back from exported_service. Prometheus moves it there
  #   if the target has a label "service" of its own, as with a ServiceMonitor.
  # - max by drops the labels of the collector's pod, so that a new address makes no new alert.
  #   Add any label of the target by which you route alerts.
  # - last_over_time keeps an alert firing for the 15 minutes that a new pod may take to start.
  - name: usage-telemetry-fleet
    rules:
      # It fires for a day for each service and advisory, and at first for all that are known.
      - alert: ServiceHasANewAdvisory
        expr: >-
          max by (job, namespace, service, advisory, severity) (label_replace(
            last_over_time(usage_telemetry_service_advisory{severity=~"critical|high"}[15m]),
            "service", "$1", "exported_service", "(.+)"))
          unless on (service, advisory, severity) label_replace(
            last_over_time(usage_telemetry_service_advisory[7d] offset 1d),
            "service", "$1", "exported_service", "(.+)")
        annotations:
          summary: "{{ $labels.service }} is affected by {{ $labels.advisory }} ({{ $labels.severity }})"
      # A service is forgotten after a week, which ends this alert.
      - alert: ServiceIsSilent
        expr: >-
          time() - max by (job, namespace, service) (label_replace(
            last_over_time(usage_telemetry_service_last_report_timestamp_seconds[15m]),
            "service", "$1", "exported_service", "(.+)")) > 2 * 86400
        annotations:
          summary: "{{ $labels.service }} has not reported for {{ $value | humanizeDuration }}"
      - alert: ServiceLosesSupport
        expr: >-
          max by (job, namespace, service) (label_replace(
            last_over_time(usage_telemetry_service_support_end_timestamp_seconds[15m]),
            "service", "$1", "exported_service", "(.+)")) - time() < 90 * 86400
        annotations:
          summary: "A part of {{ $labels.service }} loses its support in {{ $value | humanizeDuration }}"
      # The page allows a download 7 whole days after its own.
      - alert: AdvisoriesAreStale
        expr: >-
          time() - max by (job, namespace, source) (
            last_over_time(usage_telemetry_advisories_timestamp_seconds{source="download"}[15m])) > 8 * 86400
      - alert: EndsOfSupportAreStale
        expr: >-
          time() - max by (job, namespace, source) (
            last_over_time(usage_telemetry_support_timestamp_seconds{source="download"}[15m])) > 8 * 86400
