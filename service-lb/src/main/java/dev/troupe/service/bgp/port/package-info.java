/** The BGP daemon, as the speaker needs it. */
@NullMarked
package dev.troupe.service.bgp.port;

import org.jspecify.annotations.NullMarked;
