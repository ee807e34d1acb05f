/** The past of usage, from the files of the nodes: charts, {@code kubectl top} in the past, and the memory before a kill. */
@NullMarked
package dev.troupe.history.usage;

import org.jspecify.annotations.NullMarked;
