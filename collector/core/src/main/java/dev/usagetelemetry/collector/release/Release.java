package dev.usagetelemetry.collector.release;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * A version that a vendor has released.
 *
 * @param date its first day
 * @param supportEnds the first day without support
 */
public record Release(String version, @Nullable LocalDate date, @Nullable LocalDate supportEnds) {}
