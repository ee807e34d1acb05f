/** Tests of {@code troupe kube}. */
@NullMarked
package dev.troupe.cli.chaos.client;

import org.jspecify.annotations.NullMarked;
