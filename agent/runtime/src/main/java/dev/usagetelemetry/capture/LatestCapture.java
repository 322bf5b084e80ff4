package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;

/** {@code "keep": "latest"}: each object replaces the last, whether or not the server runs. */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class LatestCapture extends Capture {

  @Override
  boolean keep(Hook hook, Class<?> woven, Object object) {
    if (peek() != object) {
      kept = new CapturedObject(object);
    }
    return true;
  }
}
