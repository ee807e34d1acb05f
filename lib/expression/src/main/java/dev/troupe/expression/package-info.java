/** Kubernetes' functions for the Common Expression Language (CEL). */
@NullMarked
package dev.troupe.expression;

import org.jspecify.annotations.NullMarked;
