package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.ConstantPool;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.model.Expr;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Warns of names in a profile that class files cannot confirm, where a typo would silently leave a
 * field out: MBeans, and map keys or string arguments that no class has as a literal.
 */
final class UncheckedNames {

  private static final String ADVICE = "; \"preview\" shows whether the server has it";

  private record Key(String where, String text) {}

  private final Set<Finding> beans = new LinkedHashSet<>();
  private final Set<Key> keys = new LinkedHashSet<>();

  void collect(String where, Expr expression) {
    if (expression instanceof Expr.MBean bean) {
      var name = "the attribute %s of the MBean %s".formatted(bean.attribute(), bean.objectName());
      beans.add(Finding.note(where, "not checked: " + name + ADVICE));
    } else if (expression instanceof Expr.At at) {
      addKey(where, at.key());
    } else if (expression instanceof Expr.Call call && !call.method().equals("split")) {
      // The argument of split is a separator, and no name that the server has.
      call.arguments().forEach(argument -> addKey(where, argument));
    }
    expression.operands().forEach(operand -> collect(where, operand));
  }

  private void addKey(String where, Expr key) {
    if (key instanceof Expr.Literal literal && literal.value() instanceof String text) {
      keys.add(new Key(where, text));
    }
  }

  List<Finding> notes(List<ClassFiles> versions) {
    var unknown = new HashSet<>(keys.stream().map(Key::text).toList());
    for (var classes : versions) {
      for (var names = classes.names().iterator(); names.hasNext() && !unknown.isEmpty(); ) {
        ConstantPool.stringsIn(classes.classFile(names.next()).orElseThrow())
            .forEach(unknown::remove);
      }
    }
    var notes = new ArrayList<>(beans);
    for (var key : keys) {
      if (unknown.contains(key.text())) {
        var what = "not checked: '%s' is no constant of any class".formatted(key.text());
        notes.add(Finding.note(key.where(), what + ADVICE));
      }
    }
    return notes;
  }
}
