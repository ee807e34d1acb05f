/** A seeded generator of valid but extreme objects, and the checks that everybody can read what a cluster has accepted. */
@NullMarked
package dev.troupe.multijvm.extremes;

import org.jspecify.annotations.NullMarked;
