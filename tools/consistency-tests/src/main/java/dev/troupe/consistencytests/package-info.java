/** Simulates failures in a cluster while clients work, and checks what they saw. */
@NullMarked
package dev.troupe.consistencytests;

import org.jspecify.annotations.NullMarked;
