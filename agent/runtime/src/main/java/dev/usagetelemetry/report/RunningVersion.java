package dev.usagetelemetry.report;

/**
 * The exact version of a component, even if messages are coarse.
 *
 * @param id of its profile
 * @param name as its profile has it
 * @param version empty if it could not be read
 */
public record RunningVersion(String id, String name, String version) {}
