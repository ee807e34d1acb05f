/** Tests of {@code troupe kube}. */
@NullMarked
package dev.troupe.cli.kube;

import org.jspecify.annotations.NullMarked;
