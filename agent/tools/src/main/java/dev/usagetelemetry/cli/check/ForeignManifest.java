package dev.usagetelemetry.cli.check;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.resolve.Finding;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import java.util.List;
import java.util.Optional;

/**
 * Warns if a product that a framework starts uses {@code manifest('...')} without naming a class.
 * That call reads the framework's manifest, whose version is easily mistaken for the product's.
 */
final class ForeignManifest {

  private ForeignManifest() {}

  static Optional<Finding> note(
      String where, Expr expression, Profile profile, List<ClassFiles> versions) {
    if (!(expression instanceof Expr.Manifest manifest) || manifest.of() != null) {
      return Optional.empty();
    }
    for (var start : profile.hooks()) {
      for (var own : profile.hooks()) {
        if (start.meaning() == Hook.Meaning.STARTED
            && start.requiredSlot().equals(own.slot())
            && versions.stream().anyMatch(classes -> areInTwoJars(start, own, classes))) {
          var what = "reads the manifest of %s; for your own, write manifest(class(%s), '%s')";
          return Optional.of(
              Finding.note(
                  where, what.formatted(start.className(), own.className(), manifest.key())));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean areInTwoJars(Hook one, Hook other, ClassFiles classes) {
    var path = classes.path();
    return classes.has(one.className())
        && classes.has(other.className())
        && !path.jarOf(one.className()).equals(path.jarOf(other.className()));
  }
}
