/** Makes a machine a node, with {@code troupe init} or {@code troupe join}, and reverts that. */
@NullMarked
package dev.troupe.cli.join;

import org.jspecify.annotations.NullMarked;
