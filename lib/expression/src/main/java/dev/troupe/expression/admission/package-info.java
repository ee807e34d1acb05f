/** The expressions of admission webhooks and policies: variables, results, and validation of the configurations. */
@NullMarked
package dev.troupe.expression.admission;

import org.jspecify.annotations.NullMarked;
