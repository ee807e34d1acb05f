/** Announces the addresses of load balancers to routers, and reports the state of the sessions. */
@NullMarked
package dev.troupe.service.bgp;

import org.jspecify.annotations.NullMarked;
