/** The host's network: its name and address, nftables, the resolver's file and HTTP proxies. */
@NullMarked
package dev.troupe.host.network;

import org.jspecify.annotations.NullMarked;
