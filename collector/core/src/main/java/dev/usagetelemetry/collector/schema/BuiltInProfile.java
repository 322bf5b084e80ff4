package dev.usagetelemetry.collector.schema;

import java.util.List;

/**
 * What the build has taken from a built-in profile, also from one that has no schema.
 *
 * @param packages their URLs
 * @param parts the ids of the products that it says it may contain
 * @param isPlatform whether it is a framework or a container
 */
public record BuiltInProfile(List<String> packages, List<String> parts, boolean isPlatform) {}
