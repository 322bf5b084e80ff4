package dev.usagetelemetry.machine;

import java.util.List;
import java.util.Optional;

/**
 * Maps the JVM's vendor to a name from a fixed list. Any other vendor becomes {@code Other}, since
 * a company's own build would name the company.
 */
public final class JavaVendor {

  private static final TokenTable VENDORS =
      new TokenTable()
          .with("Adoptium", "Adoptium", "Temurin", "AdoptOpenJDK", "Eclipse Foundation")
          .with("Alibaba", "Alibaba")
          .with("Alpine", "Alpine")
          .with("Amazon", "Amazon")
          .with("Azul", "Azul")
          .with("BellSoft", "BellSoft")
          .with("Debian", "Debian")
          .with("GraalVm", "GraalVM")
          .with("Homebrew", "Homebrew")
          .with("Ibm", "IBM", "International Business Machines")
          .with("JetBrains", "JetBrains")
          .with("Microsoft", "Microsoft")
          .with("Oracle", "Oracle")
          .with("RedHat", "Red Hat")
          .with("Sap", "SAP")
          .with("Tencent", "Tencent")
          .with("Ubuntu", "Ubuntu");

  public static final List<String> TOKENS = VENDORS.tokensAnd(TokenTable.OTHER);

  private JavaVendor() {}

  public static Optional<String> of(String vendor) {
    // "Private Build" is the vendor of Ubuntu's packages of Java 8, and of its older packages of 11
    // and 17.
    return VENDORS.findOrOther(vendor.equals("Private Build") ? "Ubuntu" : vendor);
  }
}
