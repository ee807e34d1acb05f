/** Moves local volumes, replaces their content, and keeps their standby copies (ADR 102). */
@NullMarked
package dev.troupe.storage.operation;

import org.jspecify.annotations.NullMarked;
