package dev.usagetelemetry.collector.schema;

import java.util.List;

/**
 * Facts about a product that the agent recognizes, taken from the agent at build time.
 *
 * @param packages the product's package URLs (purls)
 * @param parts the ids of the products that it may contain
 * @param isPlatform whether it is a framework or a container
 */
public record BuiltInProfile(List<String> packages, List<String> parts, boolean isPlatform) {}
