/** Tests of {@code troupe kube}. */
@NullMarked
package dev.troupe.apicommands.chaos;

import org.jspecify.annotations.NullMarked;
