/** Kubernetes objects as JSON trees described by schemas; keys, kinds, and errors. */
@NullMarked
package dev.troupe.api;

import org.jspecify.annotations.NullMarked;
