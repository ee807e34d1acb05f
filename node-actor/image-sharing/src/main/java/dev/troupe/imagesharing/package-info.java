/** Nodes take images from each other: what a node offers, how it finds an offer, and how it pulls with one. */
@NullMarked
package dev.troupe.imagesharing;

import org.jspecify.annotations.NullMarked;
