/** Machines for tests and benchmarks: containers with systemd, a disk and a network of their own. */
@NullMarked
package dev.troupe.consistencytests.machine;

import org.jspecify.annotations.NullMarked;
