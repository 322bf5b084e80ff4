package dev.usagetelemetry.collector.schema;

import java.util.Map;

/**
 * The products that the collector knows without {@code --schema}. The build generates this data
 * from the agent, so the core module receives it as an argument.
 *
 * @param schemas the text of each JSON Schema, by product id
 * @param components the display names, by id, of software that reports only as part of another
 *     product
 * @param profiles further facts about all of them, by id
 */
public record BuiltIns(
    Map<String, String> schemas,
    Map<String, String> components,
    Map<String, BuiltInProfile> profiles) {}
