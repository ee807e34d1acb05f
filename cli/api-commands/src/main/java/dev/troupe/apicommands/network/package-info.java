/** {@code troupe network}. */
@NullMarked
package dev.troupe.apicommands.network;

import org.jspecify.annotations.NullMarked;
