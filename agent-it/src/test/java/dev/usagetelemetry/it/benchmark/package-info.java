/**
 * Compares what agents cost the JVM that they are attached to: {@code mvn verify
 * -Dmeasure=benchmark}. Start reading at {@link dev.usagetelemetry.it.benchmark.Benchmark}.
 */
package dev.usagetelemetry.it.benchmark;
