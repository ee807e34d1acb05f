/** Decides who is reached through the tunnel, and how. */
@NullMarked
package dev.troupe.vxlan.encryption.plan;

import org.jspecify.annotations.NullMarked;
