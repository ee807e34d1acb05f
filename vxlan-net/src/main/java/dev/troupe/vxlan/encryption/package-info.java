/** Encrypts packets between nodes with WireGuard. */
@NullMarked
package dev.troupe.vxlan.encryption;

import org.jspecify.annotations.NullMarked;
