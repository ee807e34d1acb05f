/** Decides the next write about a snapshot, its content, its copy or its claim. */
@NullMarked
package dev.troupe.storage.snapshot.plan;

import org.jspecify.annotations.NullMarked;
