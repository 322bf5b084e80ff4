package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.CaptureNames;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * What was read from a server for one message.
 *
 * @param message the part that may be sent
 * @param withheld the part that is only logged, for lack of consent; usually empty
 * @param leftOut why parts and fields could not be read or were cut, by keys such as {@code queues}
 *     or {@code configuration.maxThreads}
 * @param absent why other fields have no value; filled only for a preview
 * @param deprecated the deprecated features that are first found in use now; for the log only
 * @param lost the fields that are first missing now because the server's object was garbage
 *     collected
 */
public record Report(
    Message message,
    Message withheld,
    Map<String, String> leftOut,
    Map<String, String> absent,
    List<DeprecatedUse> deprecated,
    List<String> lost) {

  public Report {
    leftOut = Collections.unmodifiableMap(new LinkedHashMap<>(leftOut));
    absent = Collections.unmodifiableMap(new LinkedHashMap<>(absent));
  }

  public Report(Message message, Map<String, String> leftOut, Map<String, String> absent) {
    this(message, new Message(Map.of()), leftOut, absent, List.of(), List.of());
  }

  /**
   * Returns a copy of this report, with its message split into what may be sent and what is
   * withheld.
   *
   * @param fields accepts the full keys that may be sent
   * @param tokens accepts a field's key with each listed word that may be sent in that field
   */
  public Report sending(Predicate<String> fields, BiPredicate<String, String> tokens) {
    BiFunction<String, MessagePart, TokenSplit> split =
        (key, part) ->
            fields.test(key)
                ? TokenSplit.of(part, token -> tokens.test(key, token))
                : TokenSplit.whollyIf(false, part);
    return new Report(
        message.with((key, part) -> split.apply(key, part).leaving()),
        message.with((key, part) -> split.apply(key, part).withheld()),
        leftOut,
        absent,
        deprecated,
        lost);
  }

  /**
   * Returns whether the message has the fields that read a hook's capture. One field is enough for
   * a counter, which has a value as soon as this version has any of its places.
   */
  public boolean hasFieldsOf(Hook hook, Profile profile) {
    var areInMessage = new HashSet<Boolean>();
    Profile.fieldsOf(profile.message())
        .forEach((key, field) -> {
          if (CaptureNames.in(field.source().expressions(), profile.lets()).contains(hook.slot())) {
            areInMessage.add(MessagePart.ofField(key, message.parts()) != null);
          }
        });
    return areInMessage.contains(true) && (hook.counts() || !areInMessage.contains(false));
  }

  public Report alsoLeavingOut(Map<String, String> more) {
    var all = new LinkedHashMap<>(leftOut);
    all.putAll(more);
    return new Report(message, withheld, all, absent, deprecated, lost);
  }

  Report naming(List<DeprecatedUse> uses, List<String> lostFields) {
    return new Report(message, withheld, leftOut, absent, uses, lostFields);
  }
}
