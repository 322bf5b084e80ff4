package dev.usagetelemetry.model;

import dev.usagetelemetry.model.Profile.Rank;
import java.util.List;
import java.util.Optional;

/**
 * The part of a profile that is needed while a server starts. The build writes the headers of the
 * built-in profiles into an index, so that a start need not parse the profiles.
 *
 * @param id the short name, in lower case; the opt-out variable is made from it
 * @param product the name that people know
 * @param company who collects the data
 * @param moreInformation the URL of a page for people
 * @param optOutVariable the environment variable that opts out, if the one made from the id would
 *     collide with a variable of the product
 * @param optOutSetting the product's own setting that opts out, in words
 * @param isOptOutForWholeJvm whether that setting also stops the messages of a product that embeds
 *     this one
 * @param hasConfiguration whether the profile captures the configuration of applications
 * @param ids how long the ids in its messages can last
 * @param rank decides which profile reports if several recognize one JVM
 * @param parts the profile ids of products inside this one, which do not report if this one does
 * @param ownCode packages and classes that only the product's own processes start from
 * @param ownProperties system properties that only the product's own start scripts set
 * @param log the ways to write to the server's log, the most likely first; empty to try all
 * @param logReachesConsole whether the default configuration writes the log to the console
 */
public record ProfileHeader(
    String id,
    String product,
    Optional<String> company,
    Optional<String> moreInformation,
    Optional<String> optOutVariable,
    Optional<String> optOutSetting,
    boolean isOptOutForWholeJvm,
    boolean hasConfiguration,
    Ids ids,
    Rank rank,
    List<String> parts,
    List<String> ownCode,
    List<String> ownProperties,
    List<LogDeclaration> log,
    boolean logReachesConsole) {

  /**
   * Returns whether the product is only a framework or a container, which any other product may be
   * built on.
   */
  public boolean isPlatform() {
    return rank == Rank.FRAMEWORK || rank == Rank.CONTAINER;
  }

  public boolean owns(String className) {
    for (var code : ownCode) {
      if (className.startsWith(code)
          && (className.length() == code.length()
              || ".$".indexOf(className.charAt(code.length())) >= 0)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether this product takes precedence if both have started in one JVM: it lists the
   * other as its part, or it has the higher rank and is not the other's part.
   */
  public boolean outranks(ProfileHeader other) {
    return parts.contains(other.id)
        || (!other.parts.contains(id) && rank.compareTo(other.rank) < 0);
  }
}
