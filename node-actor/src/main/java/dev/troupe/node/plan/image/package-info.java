/** Decisions about images: names, pull credentials, image volumes and garbage collection. */
@NullMarked
package dev.troupe.node.plan.image;

import org.jspecify.annotations.NullMarked;
