package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.ProfileHeader;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers the third question of the {@link ServerChoice}: which server outranks which. */
final class Ranking {

  private final Profiles profiles;
  private final List<String> brandedFor;

  Ranking(Profiles profiles, List<String> brandedFor) {
    this.profiles = profiles;
    this.brandedFor = brandedFor;
  }

  /**
   * Returns the best of these servers, or null for none. Each server in turn replaces the best so
   * far if it outranks that server and is not outranked by it.
   *
   * <p>So a server that outranks all others wins in any order, and the first wins a tie. The order
   * also decides a cycle, such as H2 over Micronaut over Tomcat by rank, and Tomcat over its part
   * H2. In the order of the starts, that favors the outermost server, since parts start before what
   * contains them.
   */
  @Nullable Server best(List<Server> inOrder) throws IOException {
    @Nullable Server best = null;
    for (var server : inOrder) {
      if (best == null || (outranks(server, best) && !outranks(best, server))) {
        best = server;
      }
    }
    return best;
  }

  boolean outranks(Server one, Server other) throws IOException {
    return outranks(profiles.header(one.profile()), profiles.header(other.profile()));
  }

  /** The first rule that applies to the two profiles decides. */
  private boolean outranks(ProfileHeader one, ProfileHeader other) throws IOException {
    if (isNamedBesideCustom(one, other) || isNamedBesideCustom(other, one)) {
      return hasHigherRank(one, other);
    } else if (isShortBesideBuiltIn(one, other) || isShortBesideBuiltIn(other, one)) {
      return profiles.isShort(one.id());
    } else if (one.outranks(other) || other.outranks(one)) {
      return one.outranks(other);
    }
    return profiles.isGuess(other) && !profiles.isGuess(one);
  }

  /** The ranks are product, framework, container, unknown and component, from high to low. */
  private static boolean hasHigherRank(ProfileHeader one, ProfileHeader other) {
    return one.rank().compareTo(other.rank()) < 0;
  }

  /**
   * The server that the setting {@code product} names lists Netty, Helidon and Pekko HTTP as its
   * parts. It must not thereby outrank an operator's own profile with one of those ids.
   */
  private boolean isNamedBesideCustom(ProfileHeader named, ProfileHeader other) {
    return named.id().equals(NamedServer.ID) && profiles.customIds().contains(other.id());
  }

  /**
   * A short profile outranks every profile that is merely built in, so it need not list the
   * products that it embeds or is deployed in.
   */
  private boolean isShortBesideBuiltIn(ProfileHeader one, ProfileHeader other) {
    return profiles.isShort(one.id()) && !profiles.isGiven(other.id(), brandedFor);
  }
}
