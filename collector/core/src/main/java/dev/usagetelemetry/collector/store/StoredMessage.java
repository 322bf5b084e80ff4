package dev.usagetelemetry.collector.store;

import java.util.UUID;

/**
 * The part of a message that is kept until its day is over.
 *
 * @param product the id of the product
 * @param node the name under which a day keeps one message: the node's pseudonym, if it has one
 * @param body the known fields as compact JSON
 */
public record StoredMessage(String product, UUID node, String body) {}
