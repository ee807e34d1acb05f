/** What a node announces by BGP, BIRD's configuration, and the causes of failed sessions. */
@NullMarked
package dev.troupe.service.bgp.plan;

import org.jspecify.annotations.NullMarked;
