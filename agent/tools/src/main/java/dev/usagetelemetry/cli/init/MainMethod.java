package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.bytecode.MethodName;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.LifeCycle;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the {@code main} of a class calls, to find the server of a program whose main class has no
 * other method that starts it.
 *
 * @param started classes of which it calls a method that starts something, each with that method
 * @param used all classes whose methods it calls, in its order
 */
record MainMethod(Map<String, String> started, List<String> used) {

  /** Reads it; empty if the class has none. */
  static MainMethod of(String className, ClassFiles classes) {
    var calls = classes.callsIn(className, "main");
    var started = new LinkedHashMap<String, String>();
    calls.stream()
        .filter(call -> LifeCycle.STARTS.contains(call.name()))
        .forEach(call -> started.putIfAbsent(call.className(), call.name()));
    return new MainMethod(started, calls.stream().map(MethodName::className).distinct().toList());
  }
}
