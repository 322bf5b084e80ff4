/** Reads the manifests and properties files in a server's jars. */
@NullMarked
package dev.usagetelemetry.classpath;

import org.jspecify.annotations.NullMarked;
