package dev.usagetelemetry.expression;

import dev.usagetelemetry.model.Expr;
import org.jspecify.annotations.Nullable;

/**
 * The element for which an expression is evaluated, which a profile calls {@code it}.
 *
 * @param container the expression that the element comes from, whose declaration gives its type
 * @param outer the element for which {@code container} was evaluated
 */
public record Element(Object value, @Nullable Expr container, @Nullable Element outer) {}
