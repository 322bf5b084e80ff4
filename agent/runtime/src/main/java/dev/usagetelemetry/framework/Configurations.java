package dev.usagetelemetry.framework;

import dev.usagetelemetry.reflect.Members;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.reflect.Types;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Searches the configuration of Spring, Micronaut and MicroProfile applications for certain
 * property names, such as opt-outs. It reads each property source, since the frameworks differ in
 * spellings, empty values and precedence.
 *
 * <p>Profile expressions would load twice as many classes for this while a server starts
 * (contributing/decisions/0026).
 */
public final class Configurations {

  private enum Api {
    SPRING(
        "org.springframework.core.env.ConfigurableEnvironment",
        "getPropertySources",
        "getProperty"),
    MICRONAUT("io.micronaut.context.env.Environment", "getPropertySources", "get"),
    MICROPROFILE("org.eclipse.microprofile.config.Config", "getConfigSources", "getValue");

    final String type;

    /** The name of the method that lists a configuration's property sources. */
    final String sources;

    /**
     * The name of a property source's method that returns a raw value, with placeholders
     * unresolved.
     */
    final String value;

    Api(String type, String sources, String value) {
      this.type = type;
      this.sources = sources;
      this.value = value;
    }
  }

  /**
   * Spring's composite property source. It is searched part by part, since it refuses to list its
   * names if one of its parts cannot.
   */
  private static final String COMPOSITE = "org.springframework.core.env.CompositePropertySource";

  private final Members members;
  private final Predicate<String> isSought;
  private final List<String> usualNames;

  /**
   * Creates a search for configuration properties.
   *
   * @param isSought tests whether a property name is wanted
   * @param usualNames names to query directly, since some sources, such as JNDI, cannot list theirs
   * @param opener opens the package of a class for reflection
   */
  public Configurations(
      Predicate<String> isSought, List<String> usualNames, Consumer<Class<?>> opener) {
    this.members = new Members(opener);
    this.isSought = isSought;
    this.usualNames = usualNames;
  }

  /**
   * Returns each value that an application's configuration has for a wanted property name, even an
   * overridden one. Call it on a thread of its own: it sets the context class loader, by which a
   * servlet container selects the JNDI entries.
   *
   * @return empty if the application has ended
   * @throws ReadingFailed if the object is no configuration, or the framework fails
   */
  public Optional<List<Map.Entry<String, String>>> valuesIn(Object captured) {
    var configuration = SpringContexts.environmentOf(captured, members);
    if (configuration == null) {
      return Optional.empty();
    }
    Thread.currentThread().setContextClassLoader(configuration.getClass().getClassLoader());
    var api = apiOf(configuration);
    var sources = sourcesOf(configuration, api);
    var values = new ArrayList<Map.Entry<String, String>>(0);
    var names = new LinkedHashSet<String>();
    for (var source : sources) {
      for (var name : soughtIn(source)) {
        names.add(withoutProfile(name));
        // A YAML key without a value, as in "optout:", is listed but yields null. Count it as an
        // empty value.
        if (!name.startsWith("%") && members.call(source, api.value, name) == null) {
          values.add(Map.entry(name, ""));
        }
      }
    }
    // Add the standard spellings of the names after those found in the configuration, so that the
    // log quotes a property as the operator typed it.
    for (var name : usualNames) {
      addIfSought(name, names);
    }
    for (var name : names) {
      for (var value : valuesOf(name, configuration, sources, api)) {
        values.add(Map.entry(name, value));
      }
    }
    return Optional.of(values);
  }

  private static Api apiOf(Object configuration) {
    for (var api : Api.values()) {
      if (Types.isInstance(configuration, api.type)) {
        return api;
      }
    }
    throw ReadingFailed.wrongType(configuration, "a configuration");
  }

  private List<Object> sourcesOf(Object configuration, Api api) {
    if (!(members.call(configuration, api.sources) instanceof Iterable<?> listed)) {
      throw new ReadingFailed("does not list its sources");
    }
    var sources = new ArrayList<Object>();
    for (var source : listed) {
      if (Types.isInstance(source, COMPOSITE)) {
        sources.addAll(sourcesOf(source, api));
      } else {
        sources.add(source);
      }
    }
    if (api == Api.MICRONAUT) {
      sources.addAll(filesOfMicronaut(configuration));
    }
    return sources;
  }

  /**
   * Returns the property sources of Micronaut's configuration files. Its public list has only one
   * source for each name, and several files may be named "application".
   */
  private List<?> filesOfMicronaut(Object environment) {
    if (members.field(environment, "refreshablePropertySources") instanceof List<?> files) {
      return new ArrayList<>(files);
    }
    throw new ReadingFailed("does not list its files");
  }

  private Set<String> soughtIn(Object source) {
    var listed = source instanceof Iterable<?> ? source : members.call(source, "getPropertyNames");
    var sought = new LinkedHashSet<String>();
    if (listed instanceof Iterable<?> names) {
      for (var name : names) {
        addIfSought(name, sought);
      }
    } else if (listed instanceof Object[] names) {
      for (var name : names) {
        addIfSought(name, sought);
      }
    }
    return sought;
  }

  private void addIfSought(@Nullable Object name, Set<String> to) {
    ReadingFailed.throwIfCancelled();
    if (name instanceof String text && isSought.test(withoutProfile(text))) {
      to.add(text);
    }
  }

  /**
   * Strips the prefix of a MicroProfile configuration profile, turning {@code %prod.name} into
   * {@code name}.
   */
  private static String withoutProfile(String name) {
    return name.startsWith("%") ? name.substring(name.indexOf('.') + 1) : name;
  }

  private List<String> valuesOf(String name, Object configuration, List<Object> sources, Api api) {
    var values = new ArrayList<String>(0);
    var effective = effective(name, configuration, api);
    if (effective != null) {
      values.add(effective.toString());
    }
    for (var source : sources) {
      var written = members.call(source, api.value, name);
      if (written != null) {
        var text = written.toString();
        var resolved = text.contains("${") ? resolved(text, effective, configuration, api) : text;
        values.add(resolved == null ? text : resolved.toString());
      }
    }
    return values;
  }

  /**
   * Resolves the {@code ${...}} placeholders in a value through the framework. MicroProfile cannot
   * do that for a single source, so there it returns the property's effective value.
   */
  private @Nullable Object resolved(
      String text, @Nullable Object effective, Object configuration, Api api) {
    if (api == Api.MICROPROFILE) {
      return effective;
    }
    var resolver =
        api == Api.SPRING ? configuration : members.call(configuration, "getPlaceholderResolver");
    return resolver == null ? null : opened(members.call(resolver, "resolvePlaceholders", text));
  }

  private @Nullable Object effective(String name, Object configuration, Api api) {
    if (api == Api.MICROPROFILE) {
      // Use getConfigValue, since MicroProfile's other methods treat an empty value as missing.
      var found = members.call(configuration, "getConfigValue", name);
      if (found == null) {
        throw new ReadingFailed("is older than MicroProfile Config 2");
      }
      return members.call(found, "getValue");
    }
    return opened(members.call(configuration, "getProperty", name, String.class));
  }

  private static @Nullable Object opened(@Nullable Object found) {
    return found instanceof Optional<?> optional ? optional.orElse(null) : found;
  }
}
