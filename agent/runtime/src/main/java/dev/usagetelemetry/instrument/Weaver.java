package dev.usagetelemetry.instrument;

import dev.usagetelemetry.bytecode.ClassCode;
import dev.usagetelemetry.bytecode.Frame;
import dev.usagetelemetry.bytecode.HookedParameters;
import dev.usagetelemetry.bytecode.ParameterSlot;
import dev.usagetelemetry.bytecode.Placement;
import dev.usagetelemetry.bytecode.Placement.Site;
import dev.usagetelemetry.bytecode.SourceMethods;
import dev.usagetelemetry.bytecode.StateMachine;
import dev.usagetelemetry.model.Hook;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;

/**
 * Inserts the calls for hooks into a class's methods. The members stay unchanged, so that this also
 * works when a loaded class is retransformed.
 *
 * <p>It uses Byte Buddy's ASM layer directly, which costs a cold JVM 26 classes and about 20 ms,
 * compared with 680 classes and 220 ms for {@code decorate} and {@code Advice}
 * (contributing/decisions/0002).
 */
final class Weaver {

  /**
   * The newest class file version that ASM reads. Newer class files rarely contain anything new, so
   * they are read as this version.
   */
  private static final byte NEWEST_CLASS_FILE = Opcodes.V27;

  /** Index of the low byte of a class file's major version: JVMS 4.1. */
  private static final int VERSION = 7;

  private final String dispatcher;
  private final Function<Hook, Integer> numbers;
  private final SignalReceiver receiver;

  /**
   * Creates a weaver, which inserts hooks into class files.
   *
   * @param dispatcher the internal name of the class that the inserted code calls
   * @param numbers assigns a number to each hook
   */
  Weaver(String dispatcher, Function<Hook, Integer> numbers, SignalReceiver receiver) {
    this.dispatcher = dispatcher;
    this.numbers = numbers;
    this.receiver = receiver;
  }

  /**
   * Inserts hooks into a class file, and tells the receiver which were placed.
   *
   * @return the changed class file; null if no hook was placed
   */
  byte @Nullable [] weave(byte[] classFile, List<Hook> hooks) {
    var version = classFile[VERSION];
    if (version <= NEWEST_CLASS_FILE) {
      return weaveKnown(classFile, hooks);
    }
    var readable = classFile.clone();
    readable[VERSION] = NEWEST_CLASS_FILE;
    var woven = weaveKnown(readable, hooks);
    if (woven != null) {
      woven[VERSION] = version;
    }
    return woven;
  }

  private byte @Nullable [] weaveKnown(byte[] classFile, List<Hook> hooks) {
    var reader = new ClassReader(classFile);
    var writer = new ClassWriter(reader, 0);
    var sites = needsReading(classFile, reader, hooks) ? sites(reader, hooks) : null;
    var hooked = new HookedClass(writer, hooks, sites);
    reader.accept(hooked, hooked.copiesParameters() ? ClassReader.EXPAND_FRAMES : 0);
    // Write the class before reporting the hooks as placed: a method that has grown too long fails
    // only here.
    var woven = hooked.placed.isEmpty() ? null : writer.toByteArray();
    var unavailable = new ArrayList<Hook>();
    for (var hook : hooks) {
      if (!hook.isIn(hooked.placed)) {
        unavailable.add(hook);
      }
    }
    receiver.woven(hooked.placed, unavailable);
    return woven;
  }

  /**
   * Returns whether the class needs the analysis by {@link SourceMethods}, which may move or refuse
   * a hook. Only counting hooks, class files older than Java 5, Kotlin coroutines and methods that
   * lose a parameter do, so most server starts need not load it.
   */
  @SuppressWarnings("deprecation") // The String constructor with a charset loads more classes.
  private static boolean needsReading(byte[] classFile, ClassReader reader, List<Hook> hooks) {
    for (var hook : hooks) {
      if (hook.counts() || !HookedParameters.areInTheirSlots(reader, hook)) {
        return true;
      }
    }
    return classFile[VERSION] < Opcodes.V1_5
        || new String(classFile, 0, 0, classFile.length).contains("kotlin/coroutines/");
  }

  private List<List<Site>> sites(ClassReader classFile, List<Hook> hooks) {
    var source = new SourceMethods(ClassCode.read(classFile));
    var sites = new ArrayList<List<Site>>();
    for (var hook : hooks) {
      var placement = source.placementOf(hook);
      // Test only for the usual result, a placed hook, since each instanceof loads a class while
      // the server is starting.
      if (placement instanceof Placement.At at) {
        sites.add(at.sites());
      } else {
        receiver.refused(hook, (Placement.Refused) placement);
        sites.add(List.of());
      }
    }
    return sites;
  }

  private final class HookedClass extends ClassVisitor {
    private final List<Hook> hooks;
    private final List<Hook> placed = new ArrayList<>();

    /**
     * For each hook, in order, the methods that get it; null if each hook simply goes into the
     * methods that it names.
     */
    private final @Nullable List<List<Site>> sites;

    HookedClass(ClassVisitor next, List<Hook> hooks, @Nullable List<List<Site>> sites) {
      super(Opcodes.ASM9, next);
      this.hooks = hooks;
      this.sites = sites;
    }

    boolean copiesParameters() {
      return !lostParameters(null, "").isEmpty();
    }

    /** Returns the parameters that hooks need a copy of in one method, or with null in any. */
    private List<ParameterSlot> lostParameters(@Nullable String method, String descriptor) {
      var lost = new ArrayList<ParameterSlot>(0);
      for (var i = 0; sites != null && i < sites.size(); i++) {
        for (var site : sites.get(i)) {
          for (var parameter : site.parameters()) {
            if (parameter.isLost() && (method == null || site.isIn(method, descriptor))) {
              lost.add(parameter);
            }
          }
        }
      }
      return lost;
    }

    @Override
    public MethodVisitor visitMethod(
        int access,
        String method,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      var next = super.visitMethod(access, method, descriptor, signature, exceptions);
      if ((access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) != 0) {
        return next;
      }
      var lost = lostParameters(method, descriptor);
      if (!lost.isEmpty()) {
        next = ParameterCopies.visitor(next, lost);
      }
      for (var i = 0; i < hooks.size(); i++) {
        var hook = hooks.get(i);
        if (sites != null) {
          for (var site : sites.get(i)) {
            if (site.isIn(method, descriptor)) {
              next = hooked(next, hook, site.frame(), site.body().stateMachine());
            }
          }
        } else if (hook.matches(method, descriptor)) {
          next = hooked(next, hook, new Frame(access, method, descriptor, List.of()), null);
        }
      }
      return next;
    }

    private MethodVisitor hooked(
        MethodVisitor method, Hook hook, Frame frame, @Nullable StateMachine coroutine) {
      if (!frame.hasValuesFor(hook)) {
        return method;
      }
      if (!hook.isIn(placed)) {
        placed.add(hook);
      }
      return new HookedMethod(method, dispatcher, frame, hook, numbers.apply(hook), coroutine);
    }
  }
}
