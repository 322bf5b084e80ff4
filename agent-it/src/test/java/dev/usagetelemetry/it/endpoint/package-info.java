/** Endpoints and proxies on loopback that the agent sends to. */
package dev.usagetelemetry.it.endpoint;
