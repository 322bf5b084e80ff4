# The collector. Its database needs glibc, so do not take an image of Alpine.
FROM eclipse-temurin:25-jre

# collector-download.sh needs curl, which Temurin's image lacks.
RUN command -v curl || (apt-get update && apt-get install -y --no-install-recommends curl && rm -rf /var/lib/apt/lists/*)

# Not 644: if the image has no /opt, COPY creates that folder with the same mode.
COPY --chmod=755 usage-telemetry-collector.jar /opt/usage-telemetry-collector.jar
COPY --chmod=755 collector-download.sh /opt/collector-download.sh
RUN mkdir /data && chown 10001:10001 /data
USER 10001:10001
VOLUME /data
EXPOSE 8321

# Arguments after the image's name are further options of "run". Set COLLECTOR_PAGE_PASSWORD
# when you start it, or its page is public.
ENTRYPOINT ["java", "-Xmx512m", "-jar", "/opt/usage-telemetry-collector.jar", "run", "--data=/data", "--bind=0.0.0.0"]
