/** Tests of {@code troupe kube}. */
@NullMarked
package dev.troupe.apicommands.chaos.load;

import org.jspecify.annotations.NullMarked;
