package dev.usagetelemetry.model;

/**
 * An optional fact about the JVM or the machine, which a message has under {@code environment} only
 * if its profile asks for it.
 */
public enum Fact {
  MAX_HEAP("maxHeap"),
  JAVA_VENDOR("javaVendor"),
  LINUX_DISTRIBUTION("linuxDistribution"),
  LINUX_RELEASE("linuxRelease"),
  PROCESSOR_VENDOR("processorVendor"),
  SOCKET_COUNT("socketCount"),
  PHYSICAL_CORE_COUNT("physicalCoreCount"),
  DAYS_SINCE_BOOT("daysSinceBoot"),
  CLOUD("cloud"),
  HYPERVISOR("hypervisor");

  private final String key;

  Fact(String key) {
    this.key = key;
  }

  public String key() {
    return key;
  }
}
