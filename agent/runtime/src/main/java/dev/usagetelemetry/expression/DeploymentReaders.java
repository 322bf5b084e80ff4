package dev.usagetelemetry.expression;

import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.profile.CaptureNames;
import dev.usagetelemetry.reflect.EndedLoaders;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides who reads a field. The version and the fields of settled captures come from each
 * deployment that counts. Other fields come from the captures of the whole JVM, unless these have
 * the object of a deployment that has ended.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class DeploymentReaders {
  private final Purpose.Message message;
  private final Readings ofJvm;
  private final List<Readings> deployments;

  /** The deployments that have a server's class, without which there is no version. */
  final List<Readings> servers;

  DeploymentReaders(Purpose.Message message, Readings ofJvm) {
    var views = message.deployments();
    this.message = message;
    this.ofJvm = ofJvm;
    this.deployments = views.stream().map(view -> ofJvm.ofDeployment(view.withAllSets())).toList();
    this.servers =
        views.stream()
            .map(ofJvm::ofDeployment)
            .filter(deployment -> deployment == ofJvm || deployment.captured.hostClass() != null)
            .toList();
  }

  /** Returns whether the JVM's capture has an object that no deployment which counts has. */
  private boolean isOfEndedDeployment(String name) {
    var object = ofJvm.captured.peek(name);
    return message.skipsEndedWars()
        && (object != null || ofJvm.captured.isGone(name))
        && deployments.stream()
            .noneMatch(deployment ->
                !deployment.captured.hasEnded(name) && deployment.captured.peek(name) == object);
  }

  List<Readings> of(Field field) {
    var names = CaptureNames.in(field.source().expressions(), message.profile().lets());
    var all = ofJvm.captured;
    if (field.equals(message.profile().message().get("version"))) {
      return servers;
    } else if (names.stream()
        .allMatch(name -> all.settled(name) == null && !isOfEndedDeployment(name))) {
      // A field of classes and files moves on once its loader has ended.
      var moves =
          names.isEmpty()
              && (all.isHostClassGone() || EndedLoaders.includes(all.loader()))
              && !servers.isEmpty();
      return moves ? servers : List.of(ofJvm);
    }
    // Read shared objects only once, since their values may change between two readings.
    var distinct = new ArrayList<Readings>();
    for (var deployment : deployments) {
      if (distinct.stream()
          .noneMatch(other ->
              names.stream()
                  .allMatch(name -> deployment.captured.peek(name) == other.captured.peek(name)))) {
        distinct.add(deployment);
      }
    }
    return distinct;
  }
}
