# The collector with its volume. Add an Ingress for TLS, and switch off its access log.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: usage-telemetry-collector
spec:
  # Each replica would store and show only a part of the messages.
  replicas: 1
  serviceName: usage-telemetry-collector
  selector:
    matchLabels:
      app: usage-telemetry-collector
  template:
    metadata:
      labels:
        app: usage-telemetry-collector
    spec:
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      # Advisories and ends of support are too large for a ConfigMap. The first container fetches
      # them before the collector starts, and the last one renews them every six hours.
      initContainers:
        - name: first-download
          image: my-registry.example/usage-telemetry-collector:1.10.0
          command: [sh, /opt/collector-download.sh, /data/.downloads]
          volumeMounts:
            - name: messages
              mountPath: /data
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 10m, memory: 16Mi}
            limits: {memory: 64Mi}
      containers:
        - name: collector
          image: my-registry.example/usage-telemetry-collector:1.10.0
          args:
            # The network of your Ingress controller. Without it, all senders share one rate limit.
            - --trusted-proxies=10.0.0.0/8
            - --advisories=/data/.downloads/all.zip
            - --versions=/data/.downloads/support.json
          env:
            - name: COLLECTOR_PAGE_PASSWORD
              valueFrom:
                secretKeyRef: {name: usage-telemetry-collector, key: COLLECTOR_PAGE_PASSWORD}
          ports:
            - containerPort: 8321
          volumeMounts:
            - name: messages
              mountPath: /data
            # Each command unpacks DuckDB's library here, so that "delete" works on a full volume.
            - name: tmp
              mountPath: /tmp
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 2Gi}
          startupProbe:
            httpGet: {path: /health/live, port: 8321}
            failureThreshold: 30
          # A restart does not help against a full disk, so only readiness asks the store.
          livenessProbe:
            httpGet: {path: /health/live, port: 8321}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /health/ready, port: 8321}
            timeoutSeconds: 5
        - name: downloads
          image: my-registry.example/usage-telemetry-collector:1.10.0
          command: [sh, /opt/collector-download.sh, /data/.downloads, "21600"]
          volumeMounts:
            - name: messages
              mountPath: /data
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: 10m, memory: 16Mi}
            limits: {memory: 64Mi}
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: messages
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: usage-telemetry-collector
  # A ServiceMonitor finds the Service by this label, and its port by name.
  labels:
    app: usage-telemetry-collector
spec:
  selector:
    app: usage-telemetry-collector
  ports:
    - name: http
      port: 8321
