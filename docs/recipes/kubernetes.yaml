# Adds the agent to a server whose image does not have it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: my-server
spec:
  selector:
    matchLabels:
      app: my-server
  template:
    metadata:
      labels:
        app: my-server
    spec:
      volumes:
        - name: usage-telemetry
          emptyDir: {}
      initContainers:
        - name: usage-telemetry
          image: my-registry.example/usage-telemetry-agent:1.10.0
          command: ["cp", "/usage-telemetry-agent.jar", "/usage-telemetry/"]
          volumeMounts:
            - name: usage-telemetry
              mountPath: /usage-telemetry
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
            readOnlyRootFilesystem: true
          # A namespace with a quota refuses a container without them.
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {cpu: 500m, memory: 32Mi}
      containers:
        - name: my-server
          image: my-registry.example/my-server:2.4.1
          # Your server's own. The agent needs nothing more than the "restricted" standard allows.
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - name: usage-telemetry
              mountPath: /usage-telemetry
              readOnly: true
          env:
            - name: JAVA_TOOL_OPTIONS
              value: -javaagent:/usage-telemetry/usage-telemetry-agent.jar
            # To opt out, take the # away:
            #- {name: USAGE_TELEMETRY_OPTOUT, value: "true"}
