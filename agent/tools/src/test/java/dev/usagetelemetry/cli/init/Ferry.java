package dev.usagetelemetry.cli.init;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** A server with another system's version and an iterator, which a first profile may misread. */
@SuppressWarnings({"unused", "UnusedVariable"})
final class Ferry {

  static final String FERRY_VERSION = "2.0";
  static final String PIER_COMPATIBLE_VERSION = "12.3";

  private final Iterator<String> route = Collections.emptyIterator();

  private final List<String> cars = List.of();

  private int asked;

  void start() {}

  String getVersion() {
    asked++;
    return FERRY_VERSION;
  }
}
