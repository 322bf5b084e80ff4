package dev.usagetelemetry.bytecode;

import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the methods that javac, ecj, Kotlin, Scala and Groovy generate only to forward to
 * another method.
 */
final class Forwarders {

  private static final String DEFAULTS_SUFFIX = "$default";

  /**
   * No compiler generates a longer chain of forwarding methods, but a class file may have a cycle.
   */
  private static final int MAX_CHAIN_LENGTH = 8;

  private final ClassCode code;

  Forwarders(ClassCode code) {
    this.code = code;
  }

  /**
   * Returns the method at the end of a chain of compiler-generated forwarding methods; null if the
   * given method is no such forwarder.
   */
  @Nullable MethodName targetOf(MethodCode method) {
    var target = next(method);
    for (var step = 0; target != null && step < MAX_CHAIN_LENGTH; step++) {
      var own = code.find(target);
      var further = own == null ? null : next(own);
      if (further == null) {
        break;
      }
      target = further;
    }
    return target;
  }

  /**
   * Returns whether a compiler-generated instance method only passes its parameters on to a method
   * of another class, such as one inherited from a non-public class or a trait. A hook in such a
   * forwarder sees each call on an object of its class.
   */
  boolean inherits(MethodCode forwarder, MethodName target) {
    var own = forwarder.name();
    var hasSameParameters =
        target.descriptor().equals(own.descriptor())
            || (target.descriptor().startsWith("(L")
                && target.descriptor().endsWith(";" + own.descriptor().substring(1)));
    return !forwarder.is(Opcodes.ACC_STATIC)
        && !target.owner().equals(own.owner())
        && hasSameParameters;
  }

  private @Nullable MethodName next(MethodCode method) {
    var own = method.name();
    var name = own.name();
    if (own.isConstructor()) {
      var isAdded =
          method.is(Opcodes.ACC_SYNTHETIC)
              || isMarkedAsAdded(method)
              || (code.isKotlin() && !method.hasLines());
      return isAdded && method.delegates() ? lastCall(method, name) : null;
    } else if (method.is(Opcodes.ACC_BRIDGE)) {
      return first(lastCall(method, name), lastCall(method, ""));
    } else if (method.is(Opcodes.ACC_SYNTHETIC) && name.endsWith(DEFAULTS_SUFFIX)) {
      return lastCall(method, name.substring(0, name.length() - DEFAULTS_SUFFIX.length()));
    } else if (method.is(Opcodes.ACC_SYNTHETIC) && name.startsWith("access$")) {
      return lastCall(method, "");
    } else if (code.isKotlin()) {
      return first(ofKotlin(method), toCompanion(method));
    } else if (code.isScala()) {
      return first(ofScala(method), toCompanion(method));
    }
    return isMarkedAsAdded(method) ? lastCall(method, name) : null;
  }

  /**
   * Returns whether a Groovy or Kotlin annotation marks the method as generated. Kotlin puts {@code
   * JvmOverloads} on the original method too, which is excluded because a {@code $default} method
   * calls it.
   */
  private boolean isMarkedAsAdded(MethodCode method) {
    return method.annotations().contains("groovy.transform.Generated")
        || (method.annotations().contains("kotlin.jvm.JvmOverloads") && !hasDefaults(method));
  }

  private boolean hasDefaults(MethodCode method) {
    var own = method.name();
    var name = own.isConstructor() ? own.name() : own.name() + DEFAULTS_SUFFIX;
    for (var each : code.methods()) {
      var isForDefaults = each.is(Opcodes.ACC_SYNTHETIC) && each.name().name().equals(name);
      var call = isForDefaults ? lastCall(each, own.name()) : null;
      if (call != null && call.descriptor().equals(own.descriptor())) {
        return true;
      }
    }
    return false;
  }

  private @Nullable MethodName ofKotlin(MethodCode method) {
    var own = method.name();
    var toInterface = lastCall(method, "access$" + own.name() + "$jd");
    if (toInterface != null) {
      var afterThis = own.descriptor().substring(own.descriptor().indexOf(';') + 1);
      return new MethodName(toInterface.owner(), own.name(), "(" + afterThis);
    }
    return isMarkedAsAdded(method) ? lastCall(method, own.name() + DEFAULTS_SUFFIX) : null;
  }

  private static @Nullable MethodName ofScala(MethodCode method) {
    var own = method.name();
    if (method.is(Opcodes.ACC_VARARGS)) {
      return lastCall(method, own.name());
    }
    var ofValueClass = lastCall(method, own.name() + "$extension");
    return ofValueClass != null && ofValueClass.owner().equals(own.owner() + "$")
        ? ofValueClass
        : null;
  }

  /**
   * Returns the companion object's method that a static method forwards to, or null. Kotlin and
   * Scala generate such static methods for Java callers, and call the object directly themselves.
   */
  private static @Nullable MethodName toCompanion(MethodCode method) {
    var own = method.name();
    var call = method.calls().size() == 1 ? lastCall(method, own.name()) : null;
    return call != null
            && method.is(Opcodes.ACC_STATIC)
            && call.owner().startsWith(own.owner() + "$")
        ? call
        : null;
  }

  static @Nullable MethodName lastCall(MethodCode method, String name) {
    var calls = method.calls();
    for (var i = calls.size() - 1; i >= 0; i--) {
      if (name.isEmpty() || calls.get(i).name().equals(name)) {
        return calls.get(i);
      }
    }
    return null;
  }

  private static @Nullable MethodName first(@Nullable MethodName one, @Nullable MethodName other) {
    return one == null ? other : one;
  }
}
