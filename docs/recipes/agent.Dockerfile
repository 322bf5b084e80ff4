# An image that holds the agent alone, for the init container in kubernetes.yaml.
FROM busybox

# Readable for the server's user: a JVM does not start when it cannot read its agent.
COPY --chmod=644 usage-telemetry-agent.jar /usage-telemetry-agent.jar

# A number, since with runAsNonRoot the kubelet starts neither root nor a name.
USER 10001:10001
