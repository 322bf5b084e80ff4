package dev.usagetelemetry.cli.message;

import dev.usagetelemetry.ledger.DeliveryStatus;

/**
 * An attempt of {@code ledger send} to send one message.
 *
 * @param time empty if it is not recorded, as by releases up to 1.6.1
 * @param endpoint empty if it is not recorded
 */
record Attempt(String time, String endpoint, String outcome, DeliveryStatus status) {}
