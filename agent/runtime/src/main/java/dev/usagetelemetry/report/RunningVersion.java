package dev.usagetelemetry.report;

/**
 * The exact version of a component, even if messages are coarse.
 *
 * @param id of its profile
 * @param name as its profile has it
 */
public record RunningVersion(String id, String name, String version) {}
