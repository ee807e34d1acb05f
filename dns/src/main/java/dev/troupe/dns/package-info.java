/** The cluster's DNS: a server in each node. */
@NullMarked
package dev.troupe.dns;

import org.jspecify.annotations.NullMarked;
