/** Simulates failures in a cluster while clients work, and checks what they saw. */
@NullMarked
package dev.troupe.consistency;

import org.jspecify.annotations.NullMarked;
