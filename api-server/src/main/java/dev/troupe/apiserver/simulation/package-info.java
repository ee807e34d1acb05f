/** Says what would follow from a change. */
@NullMarked
package dev.troupe.apiserver.simulation;

import org.jspecify.annotations.NullMarked;
