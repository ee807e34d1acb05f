/** A node's part of {@code troupe upgrade apply}: it takes a package, and starts the script that installs it. */
@NullMarked
package dev.troupe.node.upgrade;

import org.jspecify.annotations.NullMarked;
