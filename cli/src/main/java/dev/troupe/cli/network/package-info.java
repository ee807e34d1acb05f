/** {@code troupe network}. */
@NullMarked
package dev.troupe.cli.network;

import org.jspecify.annotations.NullMarked;
