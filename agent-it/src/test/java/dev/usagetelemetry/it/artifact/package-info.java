/** Finds what the build has made, and fetches the servers in their tested versions. */
package dev.usagetelemetry.it.artifact;
