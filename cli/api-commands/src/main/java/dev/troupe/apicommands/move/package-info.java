/** {@code troupe plan --from}: what it takes to move namespaces of another cluster into this one. */
@NullMarked
package dev.troupe.apicommands.move;

import org.jspecify.annotations.NullMarked;
