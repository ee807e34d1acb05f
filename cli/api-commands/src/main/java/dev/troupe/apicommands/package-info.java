/** The command line of the client, which the full program extends. */
@NullMarked
package dev.troupe.apicommands;

import org.jspecify.annotations.NullMarked;
