package dev.usagetelemetry.model;

/** A fact of the JVM or the machine that is under {@code environment} only if a profile asks. */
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

  /** As a profile and a message write it. */
  public String key() {
    return key;
  }
}
