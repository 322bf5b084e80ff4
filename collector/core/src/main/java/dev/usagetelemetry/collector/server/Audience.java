package dev.usagetelemetry.collector.server;

/** Who may use a route, which decides what credentials a request needs. */
enum Audience {
  ANYBODY,
  READERS,
  SENDERS
}
