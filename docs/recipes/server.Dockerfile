# Your server's image, with the agent in every JVM that runs in it.
FROM my-registry.example/my-server:2.4.1

# Readable for the server's user: a JVM does not start when it cannot read its agent.
# Not 644: if the image has no /opt, COPY creates that folder with the same mode.
COPY --chmod=755 usage-telemetry-agent.jar /opt/usage-telemetry-agent.jar
# In two variables, since a pod may replace one. With both, the agent still runs once.
ENV JAVA_TOOL_OPTIONS="-javaagent:/opt/usage-telemetry-agent.jar"
ENV _JAVA_OPTIONS="-javaagent:/opt/usage-telemetry-agent.jar"

# To opt out, take the # away:
# ENV USAGE_TELEMETRY_OPTOUT="true"
