/** Logs that outlive their pods: how a node compresses, limits, searches and erases them (ADR 109). */
@NullMarked
package dev.troupe.logarchive;

import org.jspecify.annotations.NullMarked;
