/** The node's part of dynamic resource allocation: its drivers, and the claims that they have prepared for pods. */
@NullMarked
package dev.troupe.node.dra;

import org.jspecify.annotations.NullMarked;
