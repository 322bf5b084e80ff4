package dev.usagetelemetry.collector.schema;

import java.util.List;

/**
 * Facts about one of the agent's built-in profiles, extracted at build time. They exist even for a
 * profile that has no schema.
 *
 * @param packages the product's package URLs (purls)
 * @param parts the ids of the products that the profile says this product may contain
 * @param isPlatform whether the product is a framework or a container
 */
public record BuiltInProfile(List<String> packages, List<String> parts, boolean isPlatform) {}
