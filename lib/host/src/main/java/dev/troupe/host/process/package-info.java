/** Host processes that nodes and the command line start and stop. */
@NullMarked
package dev.troupe.host.process;

import org.jspecify.annotations.NullMarked;
