package dev.usagetelemetry.profile;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import dev.usagetelemetry.model.Hook.Point;
import dev.usagetelemetry.model.Hook.Taken;
import dev.usagetelemetry.model.Profile.Rank;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

final class CaptureReader {

  static final List<String> KEYS =
      List.of("on", "take", "add", "keep", "until", "if", "after", "means", "about");
  static final List<String> KEEPS = List.of("first", "latest", "settled", "all", "count", "peak");
  static final List<String> MEANINGS = List.of("started", "stopping", "configuration");

  /**
   * The most hooks in a profile, not counting the methods that a counter lists with a label.
   * Reading an operator's profile delays the host application's start.
   */
  private static final int MAX_HOOKS = 200;

  /**
   * The most methods that a profile's counters may list with a label, to count them by label. Each
   * is instrumented while the server loads its class.
   */
  private static final int MAX_LISTED_PLACES = 5000;

  private final String profile;

  private int listedPlaces;

  CaptureReader(String profile) {
    this.profile = profile;
  }

  List<Hook> read(Jsonc captures, Rank rank) throws ProfileException {
    var hooks = new ArrayList<Hook>();
    var all = Keys.object(captures);
    for (var capture : all.entrySet()) {
      readVariants(capture.getKey(), capture.getValue(), all.keySet(), hooks);
    }
    if (!Hook.anyMeans(hooks, Meaning.STARTED)) {
      if (rank != Rank.PRODUCT) {
        throw captures.error("with this \"rank\", one capture must say \"means\": \"started\"");
      }
      hooks.replaceAll(hook -> showsProduct(hook) ? hook.with(Meaning.PRESENT) : hook);
      if (!Hook.anyMeans(hooks, Meaning.PRESENT)) {
        throw captures.error(
            "add a capture in your own code, such as { \"on\": \"entry of"
                + " com.example.Main.main(..)\" }: a counter, a stop or a framework's class does not"
                + " show that your product runs");
      }
    }
    requireNoCounterIsAsked(hooks, all);
    return hooks;
  }

  /** Returns whether a hook of a profile without a start shows that the JVM runs its product. */
  private static boolean showsProduct(Hook hook) {
    return hook.meaning() == Meaning.NOTHING
        && !hook.counts()
        && hook.effect() != Effect.DROP
        && !SharedCode.includes(hook.className());
  }

  /**
   * Refuses a hook whose {@code after} or {@code if} names a counter, which holds no object and
   * does not record that it has fired.
   */
  private static void requireNoCounterIsAsked(List<Hook> hooks, Map<String, Jsonc> captures)
      throws ProfileException {
    var counters = hooks.stream().filter(Hook::counts).map(Hook::slot).toList();
    for (var hook : hooks) {
      var condition = hook.condition();
      if (counters.contains(hook.requiredSlot())
          || (condition != null
              && condition.kind() == Condition.Kind.CAPTURED
              && counters.contains(condition.operand()))) {
        throw requireNonNull(captures.get(hook.slot()))
            .error("\"after\" and \"if\" need a capture that keeps an object, not a counter");
      }
    }
  }

  /**
   * Reads one named capture (an object or a count that hooks collect), or an array of its variants
   * for different versions of the server, and adds its hooks to {@code hooks}.
   */
  private void readVariants(String slot, Jsonc json, Set<String> names, List<Hook> hooks)
      throws ProfileException {
    if (!(json instanceof Jsonc.Arr variants) || variants.items().isEmpty()) {
      read(slot, json, names, hooks);
      return;
    }
    var first = hooks.size();
    for (var variant : variants.items()) {
      var next = hooks.size();
      read(slot, variant, names, hooks);
      if (hooks.get(next).effect() != hooks.get(first).effect()
          || hooks.get(next).meaning() != hooks.get(first).meaning()) {
        throw variant.error("the captures of one name need the same \"keep\" and \"means\"");
      } else if (hooks.get(next).label().isEmpty() != hooks.get(first).label().isEmpty()) {
        throw variant.error("either all places of a counter have a token, or none");
      }
    }
  }

  private void read(String slot, Jsonc json, Set<String> names, List<Hook> hooks)
      throws ProfileException {
    var keys = new Keys(json, KEYS);
    keys.displayText("about");
    var take = keys.get(keys.get("add") == null ? "take" : "add");
    var taken = take == null ? new Taken(Taken.THIS) : HookPhrase.taken(Keys.string(take));
    var effect = effect(keys);
    var test = keys.get("if");
    var condition = test == null ? null : HookPhrase.condition(Keys.string(test), names);
    var after = after(keys, slot, names);
    var meaning = Meaning.valueOf(keys.constant("means", MEANINGS, "NOTHING"));
    if ((effect == Effect.COUNT || effect == Effect.ADD || effect == Effect.RAISE)
        && (meaning != Meaning.NOTHING
            || (condition != null && condition.kind() == Condition.Kind.COMPLETED))) {
      throw json.error("a counter cannot have \"means\", and cannot wait for a future");
    }
    if (effect == Effect.KEEP_SETTLED && meaning != Meaning.NOTHING) {
      throw json.error("a capture with \"keep\": \"settled\" cannot have \"means\"");
    }
    if (meaning == Meaning.CONFIGURATION && effect != Effect.KEEP_ALL) {
      throw json.error("a configuration needs \"keep\": \"all\": each application has its own");
    }
    if (keys.require("on") instanceof Jsonc.Obj
        && (keys.get("take") != null || (effect != Effect.COUNT && effect != Effect.ADD))) {
      throw json.error("places with tokens need \"keep\": \"count\", and take nothing");
    }
    add(hooks, keys.require("on"), slot, taken, condition, after, effect, meaning);
    var until = keys.get("until");
    if (effect == Effect.RAISE) {
      // The decrementing hook gets the same conditions as the incrementing hook, or the gauge would
      // drift.
      add(hooks, keys.require("until"), slot, taken, condition, after, Effect.LOWER, meaning);
    } else if (until != null && effect == Effect.KEEP_ALL) {
      var ofTheEnd = meaning == Meaning.CONFIGURATION ? meaning : Meaning.NOTHING;
      add(hooks, until, slot, taken, null, "", Effect.DROP, ofTheEnd);
    } else if (until != null) {
      throw until.error("\"until\" works only with \"keep\": \"all\" or \"peak\"");
    }
  }

  private static Effect effect(Keys keys) throws ProfileException {
    var keep = keys.constant("keep", KEEPS, "LATEST");
    var amount = keys.get("add");
    if (amount != null && (!keep.equals("COUNT") || keys.get("take") != null)) {
      throw amount.error("\"add\" needs \"keep\": \"count\", and stands in place of \"take\"");
    }
    return switch (keep) {
      case "COUNT" -> amount == null ? Effect.COUNT : Effect.ADD;
      case "PEAK" -> Effect.RAISE;
      default -> Effect.valueOf("KEEP_" + keep);
    };
  }

  private void add(
      List<Hook> hooks,
      Jsonc places,
      String slot,
      Taken taken,
      @Nullable Condition condition,
      String after,
      Effect effect,
      Meaning meaning)
      throws ProfileException {
    var labels =
        effect == Effect.COUNT || effect == Effect.ADD ? labels(places) : Map.<String, String>of();
    var phrases = labels.isEmpty() ? Keys.strings(places) : keysOf(places);
    if (hooks.size() + phrases.size() - listedPlaces > MAX_HOOKS) {
      throw places.error("a profile has at most " + MAX_HOOKS + " hooks");
    }
    for (var phrase : phrases) {
      var place = HookPhrase.place(phrase);
      if (place.point() == Point.ENTRY && usesReturnValue(taken, condition)) {
        throw phrase.error(
            "a method has no return value at its entry: hook its exit, or take an argument");
      }
      hooks.add(
          new Hook(
              profile,
              place.className(),
              place.point(),
              place.method(),
              place.parameters(),
              taken,
              condition,
              after,
              slot,
              effect,
              meaning,
              labels.getOrDefault(phrase.text(), ""),
              false,
              List.of()));
    }
  }

  /**
   * Returns the label under which each hooked method is counted; empty unless {@code places} is a
   * JSON object.
   */
  private Map<String, String> labels(Jsonc places) throws ProfileException {
    var labels = new HashMap<String, String>();
    if (places instanceof Jsonc.Obj table) {
      for (var place : table.members().entrySet()) {
        labels.put(place.getKey(), VocabularyReader.token(Keys.string(place.getValue()), false));
      }
    }
    listedPlaces += labels.size();
    if (listedPlaces > MAX_LISTED_PLACES) {
      throw places.error("a profile has at most " + MAX_LISTED_PLACES + " places with a token");
    }
    return labels;
  }

  private static List<Jsonc.Str> keysOf(Jsonc table) throws ProfileException {
    var keys = new ArrayList<Jsonc.Str>();
    for (var member : Keys.object(table).entrySet()) {
      keys.add(new Jsonc.Str(member.getValue().line(), member.getKey()));
    }
    return keys;
  }

  private static boolean usesReturnValue(Taken taken, @Nullable Condition condition) {
    return taken.isReturn() || (condition != null && condition.tested().isReturn());
  }

  private static String after(Keys keys, String slot, Collection<String> names)
      throws ProfileException {
    var after = keys.get("after");
    if (after == null) {
      return "";
    }
    var name = Keys.string(after).text();
    var others = names.stream().filter(each -> !each.equals(slot)).toList();
    if (!others.contains(name)) {
      var problem =
          name.equals(slot)
              ? "a capture cannot come after itself"
              : "unknown capture \"" + name + "\"";
      throw after.error(
          problem
              + (others.isEmpty()
                  ? ", and there is no other capture"
                  : NearestKey.hint(name, others)));
    }
    return name;
  }
}
