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
      containers:
        - name: collector
          image: my-registry.example/usage-telemetry-collector:1.1.0
          # The network of your Ingress controller. Without it, all senders share one rate limit.
          args: ["--trusted-proxies=10.0.0.0/8"]
          env:
            - name: COLLECTOR_PAGE_PASSWORD
              valueFrom:
                secretKeyRef: {name: usage-telemetry-collector, key: COLLECTOR_PAGE_PASSWORD}
          ports:
            - containerPort: 8321
          volumeMounts:
            - name: messages
              mountPath: /data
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
spec:
  selector:
    app: usage-telemetry-collector
  ports:
    - port: 8321
