package dev.usagetelemetry.collector.schema;

import java.util.Map;

/**
 * What a collector knows without being told. Its build makes this from the agent's profiles, so the
 * core takes it as an argument.
 *
 * @param schemas their texts, by the id of their product
 * @param components the names, by id, of the profiles that report only inside another product
 * @param profiles all of them, by id
 */
public record BuiltIns(
    Map<String, String> schemas,
    Map<String, String> components,
    Map<String, BuiltInProfile> profiles) {}
