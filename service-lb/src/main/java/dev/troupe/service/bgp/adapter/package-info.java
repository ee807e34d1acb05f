/** BIRD as a process that outlives the node's JVM. */
@NullMarked
package dev.troupe.service.bgp.adapter;

import org.jspecify.annotations.NullMarked;
