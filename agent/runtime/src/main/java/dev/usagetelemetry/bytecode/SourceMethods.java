package dev.usagetelemetry.bytecode;

import dev.usagetelemetry.bytecode.Placement.At;
import dev.usagetelemetry.bytecode.Placement.Refused;
import dev.usagetelemetry.bytecode.Placement.Site;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Taken;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Decides which compiled methods get a hook, so that it can fire once for each call of the method
 * that the author wrote (contributing/decisions/0031).
 *
 * <p>It has no lambdas, since it runs while the JVM loads a class of the server.
 */
public final class SourceMethods {

  private final ClassCode code;
  private final Forwarders forwarders;

  public SourceMethods(ClassCode code) {
    this.code = code;
    this.forwarders = new Forwarders(code);
  }

  /**
   * Returns the methods that get a hook, or why the hook is refused. A hook that counts, or is in a
   * Kotlin coroutine, goes where it fires once for each call. Any other hook goes into each method
   * that it names: firing twice does no harm, and a server may start through a generated forwarder
   * such as Scala's {@code main}.
   *
   * <p>If a value that the hook reads is unknown in one overload, no overload gets the hook, since
   * the others alone would give a count that is too low.
   */
  public Placement placementOf(Hook hook) {
    var placement = methodsFor(hook);
    if (!(placement instanceof At at)) {
      return placement;
    }
    var sites = new ArrayList<Site>();
    for (var site : at.sites()) {
      var parameters = HookedParameters.read(code.classFile(), hook, site);
      for (var parameter : parameters) {
        if (parameter.isUnknown()) {
          return new Refused(Obstacle.REUSED_SLOT, null);
        }
      }
      sites.add(new Site(site.declared(), site.body(), parameters));
    }
    return new At(sites);
  }

  private Placement methodsFor(Hook hook) {
    var named = namedBy(hook);
    if (!hook.counts() && !named.isEmpty() && code.isBeforeJava5()) {
      return new Refused(Obstacle.BEFORE_JAVA_5, null);
    }
    var sites = new ArrayList<Site>();
    for (var method : named) {
      if (hook.counts() || method.isSuspend() || resumes(method)) {
        return onceForEachCall(hook);
      }
      sites.add(new Site(method, method));
    }
    return new At(sites);
  }

  /**
   * Returns the methods in which a hook fires exactly once for each call in the source code, or why
   * there are none.
   */
  public Placement onceForEachCall(Hook hook) {
    if (code.isKotlin() && hook.parameters().isEmpty() && hasMangledOverload(hook)) {
      return new Refused(Obstacle.VALUE_CLASS, null);
    }
    var written = new ArrayList<MethodCode>();
    var inherited = new ArrayList<MethodCode>();
    @Nullable MethodName missed = null;
    for (var method : namedBy(hook)) {
      var target = forwarders.targetOf(method);
      if (target == null) {
        // If a hook names all constructors, skip those that delegate with this(...), so that it
        // fires once for each "new".
        if (!(hook.parameters().isEmpty() && method.delegates())) {
          written.add(method);
        }
      } else if (forwarders.inherits(method, target)) {
        inherited.add(method);
      } else if (!target.isNamedBy(hook) || code.find(target) == null) {
        missed = target;
      }
    }
    if (written.isEmpty() && missed != null) {
      return new Refused(Obstacle.FORWARDER, missed);
    }
    var sites = new ArrayList<Site>();
    for (var method : written.isEmpty() ? inherited : written) {
      var site = new Site(method, bodyOf(method));
      var obstacle = obstacleAt(site, hook);
      if (obstacle != null) {
        return new Refused(obstacle, null);
      }
      sites.add(site);
    }
    return new At(sites);
  }

  /**
   * Returns whether a hook counts calls and would miss an overload of its method, because Kotlin
   * adds a hash to the name of a function that takes a value class.
   */
  private boolean hasMangledOverload(Hook hook) {
    for (var method : code.methods()) {
      if (hook.counts() && method.name().name().startsWith(hook.method() + "-")) {
        return true;
      }
    }
    return false;
  }

  private List<MethodCode> namedBy(Hook hook) {
    var named = new ArrayList<MethodCode>();
    for (var method : code.methods()) {
      if (method.hasBody() && hook.matches(method.name().name(), method.name().descriptor())) {
        named.add(method);
      }
    }
    return named;
  }

  /**
   * Returns the method that holds a method's code. Kotlin moves the code of an open suspend
   * function into {@code name$suspendImpl}, so that a resumption does not reach an override.
   */
  private MethodCode bodyOf(MethodCode method) {
    var body = twin(method, "$suspendImpl");
    var own = method.name();
    // An optimizer may have removed a parameter of the static twin, which moves the other slots.
    var expected = "(L" + own.owner() + ";" + own.descriptor().substring(1);
    return body != null && body.name().descriptor().equals(expected) ? body : method;
  }

  private @Nullable MethodCode twin(MethodCode method, String suffix) {
    var call = Forwarders.lastCall(method, method.name().name() + suffix);
    return call == null ? null : code.find(call);
  }

  private @Nullable Obstacle obstacleAt(Site site, Hook hook) {
    var body = site.body();
    if (resumes(body)) {
      return Obstacle.RESUMPTION;
    } else if (code.isKotlin() && twin(body, "-impl") != null) {
      return Obstacle.VALUE_CLASS;
    } else if (code.isScala() && isSpecialized(body)) {
      return Obstacle.SPECIALIZED;
    } else if (body.isInline()) {
      return Obstacle.INLINE;
    } else if (hook.counts() && body.isTailRecursive(code.isKotlin() || code.isScala())) {
      return Obstacle.TAIL_RECURSION;
    } else if (!body.isSuspend() || hook.point() == Hook.Point.ENTRY) {
      return null;
    } else if (body.stateMachine() == null) {
      return body.readsLastParameter() ? Obstacle.HANDED_OVER : null;
    }
    return needsLostValue(hook, site) ? Obstacle.LOST_ARGUMENTS : null;
  }

  private boolean resumes(MethodCode method) {
    return code.isKotlin() && method.name().name().equals("invokeSuspend");
  }

  /**
   * Returns whether Scala has generated specialized copies of the method. Methods with such a name
   * that only call a trait, as in a function type's implementation, do not count.
   */
  private boolean isSpecialized(MethodCode method) {
    for (var each : code.methods()) {
      var name = each.name().name();
      if (name.startsWith(method.name().name() + "$m")
          && name.endsWith("$sp")
          && Forwarders.lastCall(each, name + "$") == null) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a hook at the exit of a suspend function needs a value that is gone by then. A
   * resumption passes zeros as arguments, and restores only what the function still needs.
   */
  private static boolean needsLostValue(Hook hook, Site site) {
    var losesThis = site.body().is(Opcodes.ACC_STATIC) && site.body().assignsFirstVariable();
    var condition = hook.condition();
    // If a resumed Kotlin coroutine no longer has "this", a hook that captures it merely gets
    // nothing, but a hook that counts by it would count wrongly.
    return (hook.takesValue() && isLost(hook.valueToCapture(), losesThis && hook.counts()))
        || (condition != null && isLost(condition.tested(), losesThis));
  }

  private static boolean isLost(Taken value, boolean losesThis) {
    return value.argument() == Taken.THIS ? losesThis : !value.isReturn();
  }
}
