package dev.usagetelemetry.settings;

import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.model.Precision;
import java.io.File;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The settings of vendor and operator. If a value is empty, the profile or a default applies.
 *
 * @param endpoint where messages are posted; empty: nothing is sent
 * @param product the product, as the disclosure names it
 * @param company who collects the data, as the disclosure names it
 * @param moreInformation URL with more information, {@code http} or {@code https}
 * @param optOutVariable the environment variable with which the operator opts out
 * @param profiles files or folders with additional profiles, not yet read
 * @param firstReport from the server's start to the first message; empty: one hour
 * @param interval from one message to the next; empty: 24 hours
 * @param version of a product that no profile knows
 * @param precision how exact the values in a message are
 * @param rotation any text; changing it changes all pseudonyms at once
 * @param ledger file that keeps every message
 * @param policy of the organization, which overrides the rest
 * @param console whether lines go to the console as well
 * @param debug file for the errors that the agent hides
 * @param ids how long the ids in messages last
 * @param until the first day, in UTC, on which nothing is sent
 * @param hasReceipt whether each message has its own random id
 * @param isThirdParty whether somebody other than the maker of the product collects the data
 * @param brandedFor ids of the profiles that a vendor's jar is for; empty: for all
 * @param format in which messages are posted
 * @param headers header fields that the endpoint asks for
 * @param spread a random part of it is added once, before the second message
 * @param said all that these settings come from, with what it says about consent
 */
public record Settings(
    Optional<Endpoint> endpoint,
    Optional<String> product,
    Optional<String> company,
    Optional<String> moreInformation,
    Optional<String> optOutVariable,
    List<File> profiles,
    Optional<Duration> firstReport,
    Optional<Duration> interval,
    Optional<String> version,
    Precision precision,
    Optional<String> rotation,
    Optional<File> ledger,
    Optional<Policy> policy,
    ConsoleMode console,
    Optional<File> debug,
    Ids ids,
    Optional<LocalDate> until,
    boolean hasReceipt,
    boolean isThirdParty,
    List<String> brandedFor,
    Format format,
    List<HeaderField> headers,
    Optional<Duration> spread,
    Statements said) {

  /** Copies the lists. */
  public Settings {
    profiles = List.copyOf(profiles);
    brandedFor = List.copyOf(brandedFor);
    headers = List.copyOf(headers);
  }
}
