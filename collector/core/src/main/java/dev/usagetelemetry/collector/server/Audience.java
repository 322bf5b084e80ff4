package dev.usagetelemetry.collector.server;

/** Whom a route is for. */
enum Audience {
  ANYBODY,
  READERS,
  SENDERS
}
