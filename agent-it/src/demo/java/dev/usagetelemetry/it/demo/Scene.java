package dev.usagetelemetry.it.demo;

/**
 * What a part of the demo has seen.
 *
 * @param story the steps, with the output of each
 * @param summary a few lines for the end
 */
record Scene(String story, String summary) {}
