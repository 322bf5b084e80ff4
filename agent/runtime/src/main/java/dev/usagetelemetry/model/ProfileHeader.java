package dev.usagetelemetry.model;

import dev.usagetelemetry.model.Profile.Rank;
import java.util.List;
import java.util.Optional;

/**
 * The part of a profile that is needed while a server starts: which product it is, which profile
 * reports, what to log and where. The build writes the headers of all built-in profiles into an
 * index, so that a start parses no expressions. The agent parses those for the first report, an
 * hour later.
 *
 * @param id the short name, in lower case; the opt-out variable is made from it
 * @param product the name that people know
 * @param company who collects the data, if the profile says so
 * @param moreInformation the URL of a page for people, if the profile has one
 * @param optOutVariable the environment variable that opts out, if the variable made from the id
 *     would collide with one that an image of the product reads
 * @param optOutSetting the product's own setting that opts out, in words, if it has one
 * @param isOptOutForWholeJvm whether that setting also stops the messages of any product that
 *     embeds this one
 * @param hasConfiguration whether the profile captures the configuration of applications
 * @param ids how long the ids in its messages can last: it may have no ids, or no key that outlasts
 *     a process
 * @param rank decides which profile reports if several recognize one JVM
 * @param parts the profile ids of the products inside this product, whatever their rank: they do
 *     not report if this product does
 * @param ownCode packages and classes that only the product's own processes start from
 * @param ownProperties system properties that only the product's own start scripts set
 * @param log the ways to write to the server's log, the most likely first; empty to try all
 * @param logReachesConsole whether the default configuration already writes the log to the console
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
