/** Says who set each field of an object. */
@NullMarked
package dev.troupe.history.blame;

import org.jspecify.annotations.NullMarked;
