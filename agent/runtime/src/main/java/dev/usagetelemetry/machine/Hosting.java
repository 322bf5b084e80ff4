package dev.usagetelemetry.machine;

import java.util.List;
import java.util.Optional;

/**
 * Detects the cloud and the hypervisor from the machine's firmware, and never queries a cloud's
 * metadata service. OSHI's detector is not used, since it lists the network interfaces and starts
 * programs.
 */
public final class Hosting {

  /**
   * The value that is sent if the firmware names no listed cloud, or if the processor reports no
   * hypervisor.
   */
  private static final String NONE = "None";

  /** Azure looks like any Hyper-V but for this asset tag, which all its machines have. */
  private static final String AZURE_TAG = "7783-7084-3265-9085-8269-3286-77";

  /**
   * The clouds, with the firmware words that identify them. OpenStack comes last, since some of the
   * others are built on it.
   */
  private static final TokenTable CLOUDS =
      new TokenTable()
          .with("Alibaba", "Alibaba Cloud")
          .with("Aws", "Amazon")
          .with("Azure", AZURE_TAG)
          .with("DigitalOcean", "DigitalOcean")
          .with("Google", "Google Compute Engine")
          .with("Hetzner", "Hetzner")
          .with("Huawei", "HUAWEICLOUD")
          .with("Linode", "Linode", "Akamai")
          .with("Oracle", "OracleCloud.com")
          .with("Scaleway", "Scaleway")
          .with("Tencent", "Tencent Cloud")
          .with("Vultr", "Vultr")
          .with("OpenStack", "OpenStack");

  private static final TokenTable HYPERVISORS =
      new TokenTable()
          .with("Xen", "Xen")
          .with("Vmware", "VMware")
          .with("VirtualBox", "VirtualBox")
          .with("Parallels", "Parallels")
          .with("Kvm", "KVM", "QEMU", "Google Compute Engine")
          .with("HyperV", "Microsoft Corporation Virtual Machine")
          .with("Nitro", "Amazon EC2");

  /**
   * Platforms built on KVM whose name replaces QEMU's in the firmware. They are checked last, since
   * some can also run another hypervisor.
   */
  private static final TokenTable BUILT_ON_KVM =
      new TokenTable()
          .with(
              "Kvm",
              "OpenStack",
              "KubeVirt",
              "oVirt",
              "RHEV",
              "Nutanix AHV",
              "DigitalOcean",
              "Hetzner",
              "Scaleway",
              "Alibaba Cloud ECS");

  public static final List<String> CLOUD_TOKENS = CLOUDS.tokensAnd(NONE);
  public static final List<String> HYPERVISOR_TOKENS =
      HYPERVISORS.tokensAnd(TokenTable.OTHER, NONE);

  private Hosting() {}

  /**
   * Returns the cloud's name from a fixed list, or {@code None} if the firmware names no listed
   * cloud. Empty if no firmware can be read, as in a micro VM or outside Linux.
   */
  public static Optional<String> cloud() {
    var firmware = Oshi.firmware();
    return firmware.isBlank()
        ? Optional.empty()
        : CLOUDS.find(firmware).or(() -> Optional.of(NONE));
  }

  /**
   * Returns the hypervisor's name from a fixed list, {@code Other} or {@code None}; empty if that
   * is unknown. Only an x86 processor reports whether there is a hypervisor; elsewhere, the
   * firmware has to name it.
   */
  public static Optional<String> hypervisor() {
    var flags = Oshi.processor().get("flags");
    var firmware = Oshi.firmware();
    if (flags != null) {
      return List.of(flags.split(" ", -1)).contains("hypervisor")
          ? named(firmware).or(() -> Optional.of(TokenTable.OTHER))
          : Optional.of(NONE);
    }
    // The answer is unknown on a cloud's bare-metal machine, such as c7g.metal, which has the same
    // firmware as the virtual ones.
    return firmware.contains("metal") ? Optional.empty() : named(firmware);
  }

  private static Optional<String> named(String firmware) {
    return HYPERVISORS.find(firmware).or(() -> BUILT_ON_KVM.find(firmware));
  }
}
