package dev.usagetelemetry.collector.schema;

import java.util.List;

/**
 * Facts about a product that the agent recognizes, extracted from its profile (description) at
 * build time, even if it has no schema.
 *
 * @param packages the product's package URLs (purls)
 * @param parts the ids of the products that it may contain
 * @param isPlatform whether it is a framework or a container
 */
public record BuiltInProfile(List<String> packages, List<String> parts, boolean isPlatform) {}
