package dev.usagetelemetry.it.shop;

/** How an application runs. */
public enum Shape {
  /** With the web server of its framework. */
  WEB,
  /** Without one and without ever counting as started. A vendor's jar reports its engine. */
  WORKER,
  /** As a web archive in a Tomcat, which reports. */
  DEPLOYED
}
