/** WireGuard, its routes and its keys on Linux. */
@NullMarked
package dev.troupe.vxlan.encryption.adapter;

import org.jspecify.annotations.NullMarked;
