/** What encryption needs from its host. */
@NullMarked
package dev.troupe.vxlan.encryption.port;

import org.jspecify.annotations.NullMarked;
