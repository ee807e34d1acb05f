/** User namespaces for pods with {@code hostUsers: false}: their ranges of ids, and what the runtime needs for them. */
@NullMarked
package dev.troupe.node.userns;

import org.jspecify.annotations.NullMarked;
