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
