# Prometheus's rules for a collector whose /metrics it scrapes as the job "collector".
groups:
  - name: usage-telemetry-collector
    rules:
      - alert: CollectorIsDown
        expr: up{job="collector"} == 0
        for: 5m
      - alert: CollectorGetsNoMessages
        expr: up{job="collector"} unless on (job) increase(telemetry_messages_total[1d]) > 0
        for: 1d
      - alert: CollectorRefusesMessages
        expr: increase(telemetry_messages_refused_total{product!="unknown"}[1h]) > 0
      - alert: CollectorLacksASchema
        expr: increase(telemetry_values_dropped_total[1d]) > 0
      - alert: CollectorCannotReadAFile
        expr: telemetry_reload_failed == 1
        for: 5m
