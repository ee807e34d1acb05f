/** Gives the chain of causes of an object. */
@NullMarked
package dev.troupe.apiserver.why;

import org.jspecify.annotations.NullMarked;
