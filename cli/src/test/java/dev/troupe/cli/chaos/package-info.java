/** Tests of {@code troupe kube}. */
@NullMarked
package dev.troupe.cli.chaos;

import org.jspecify.annotations.NullMarked;
