/** Notices the HotSpot JVMs in containers, reads their counters, and takes their dumps. All that a container can write is read with limits. */
@NullMarked
package dev.troupe.containerjvm;

import org.jspecify.annotations.NullMarked;
