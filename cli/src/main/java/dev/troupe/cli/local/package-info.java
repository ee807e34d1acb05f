/** A cluster on this machine: network namespaces, processes, and the files with their state. */
@NullMarked
package dev.troupe.cli.local;

import org.jspecify.annotations.NullMarked;
