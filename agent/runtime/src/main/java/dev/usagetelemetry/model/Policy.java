package dev.usagetelemetry.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An organization's rules for all its machines, from its policy file. No setting of a product or an
 * operator can loosen them.
 *
 * @param endpointOrNull the organization's own collector, with {@link Mode#REDIRECT}
 * @param format the format in which that collector gets the messages
 * @param products with {@link Mode#ALLOW}, the ids of the profiles that may send; empty for all
 * @param endpoints with {@link Mode#ALLOW}, where they may send; empty for anywhere
 * @param sections with {@link Mode#ALLOW}, the sections of a message that may be sent; empty for
 *     all
 * @param optsIn whether the organization opts in for its operators if a product asks for consent
 * @param headers the HTTP headers for the organization's collector
 * @param serviceFrom the environment variable that holds the service's name for that collector;
 *     empty if none
 */
public record Policy(
    Mode mode,
    @Nullable Endpoint endpointOrNull,
    Format format,
    Set<String> products,
    Set<Endpoint> endpoints,
    Set<String> sections,
    boolean optsIn,
    List<HeaderField> headers,
    String serviceFrom) {

  /** What the command {@code status} adds for {@link Mode#OFF}, which outlasts the policy file. */
  public static final String OFF_NEEDS_RESTART =
      "; after mode=off, only a restart brings the messages back";

  /** What an organization's policy lets the agent do. */
  public enum Mode {
    /** The agent does nothing at all, and says nothing. */
    OFF,
    /** The agent creates and logs messages but does not send them. */
    LOG_ONLY,
    /** Messages go to the organization's own collector and nowhere else. */
    REDIRECT,
    /**
     * The policy may list the products, message sections and endpoints that are allowed. An empty
     * list allows all.
     */
    ALLOW,
    /** Every product needs consent before it sends. */
    OPT_IN
  }

  public Policy {
    products = Set.copyOf(products);
    endpoints = Set.copyOf(endpoints);
    sections = Set.copyOf(sections);
    headers = List.copyOf(headers);
  }

  public Policy(Mode mode, @Nullable Endpoint endpointOrNull) {
    this(mode, endpointOrNull, Format.JSON, Set.of(), Set.of(), Set.of(), false, List.of(), "");
  }

  public static Policy redirect(
      Endpoint endpoint, Format format, List<HeaderField> headers, String serviceFrom) {
    return new Policy(
        Mode.REDIRECT, endpoint, format, Set.of(), Set.of(), Set.of(), false, headers, serviceFrom);
  }

  public boolean isOff() {
    return mode == Mode.OFF;
  }

  /**
   * Returns whether this policy does more than restrict: it redirects messages, or opts in for the
   * operators.
   */
  public boolean grants() {
    return mode == Mode.REDIRECT || optsIn;
  }

  /**
   * Returns this policy without its opt-in or redirection. A redirection becomes log-only, since it
   * forbids the vendor's endpoint.
   */
  public Policy restrictions() {
    return mode == Mode.REDIRECT
        ? new Policy(Mode.LOG_ONLY, null)
        : new Policy(mode, null, format, products, endpoints, sections, false, List.of(), "");
  }

  public boolean requiresOptIn() {
    return mode == Mode.OPT_IN;
  }

  public Optional<Endpoint> endpoint() {
    return mode == Mode.REDIRECT ? Optional.ofNullable(endpointOrNull) : Optional.empty();
  }

  /**
   * Returns whether this policy lets a product send to the endpoint from its own settings. False if
   * the policy is off, only logs, or redirects.
   *
   * @param endpoint empty if none is set, which matches no listed endpoint
   */
  public boolean allowsSending(String profile, Optional<Endpoint> endpoint) {
    if (mode == Mode.OPT_IN) {
      return true;
    }
    return mode == Mode.ALLOW
        && (products.isEmpty() || lists(products, profile))
        && (endpoints.isEmpty() || (endpoint.isPresent() && allows(endpoint.get())));
  }

  /** Returns whether this policy lists the endpoint, or lists no endpoints at all. */
  public boolean allows(Endpoint endpoint) {
    for (var listed : endpoints) {
      if (listed.leadsTo(endpoint)) {
        return true;
      }
    }
    return endpoints.isEmpty();
  }

  /** Returns whether a set has a name, ignoring case. */
  private static boolean lists(Set<String> items, String name) {
    for (var item : items) {
      if (item.equalsIgnoreCase(name)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Combines two policies. If they differ, nobody can know which is meant, so the result is off if
   * either is off, and otherwise log-only.
   */
  public Policy and(Policy other) {
    return equals(other)
        ? this
        : new Policy(isOff() || other.isOff() ? Mode.OFF : Mode.LOG_ONLY, null);
  }

  public boolean allowsSectionOf(String field) {
    var dot = field.indexOf('.');
    return sections.isEmpty() || lists(sections, dot < 0 ? field : field.substring(0, dot));
  }
}
