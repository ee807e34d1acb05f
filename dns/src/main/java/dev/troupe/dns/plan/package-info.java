/** Stub domains, fixed hosts and rewrites in CoreDNS's syntax: how they are read, and what they make of a name. */
@NullMarked
package dev.troupe.dns.plan;

import org.jspecify.annotations.NullMarked;
