/**
 * Read-only typed views of pods, nodes and the metadata of all kinds, with the field names of Kubernetes.
 *
 * <p>A view wraps a parsed tree and reads a field when it is asked. As in Go, an absent field is its type's zero value,
 * unless the method is {@code @Nullable}. No view hands out its tree: methods named {@code copy…} return a copy for a
 * patch. A view keeps its tree in memory, so a controller that remembers many objects keeps records of what it needs.
 */
@NullMarked
package dev.troupe.api.view;

import org.jspecify.annotations.NullMarked;
