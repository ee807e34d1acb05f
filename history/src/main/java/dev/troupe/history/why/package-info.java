/** Gives the chain of causes of an object. */
@NullMarked
package dev.troupe.history.why;

import org.jspecify.annotations.NullMarked;
