/** The expressions with which claims and classes select devices. */
@NullMarked
package dev.troupe.expression.device;

import org.jspecify.annotations.NullMarked;
