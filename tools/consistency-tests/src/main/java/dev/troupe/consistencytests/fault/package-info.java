/** The faults for a cluster. */
@NullMarked
package dev.troupe.consistencytests.fault;

import org.jspecify.annotations.NullMarked;
