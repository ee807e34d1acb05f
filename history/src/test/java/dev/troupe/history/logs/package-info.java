/** Tests of the search for logs across nodes. */
@NullMarked
package dev.troupe.history.logs;

import org.jspecify.annotations.NullMarked;
