/** The tokens with which machines join a cluster. */
@NullMarked
package dev.troupe.apicommands.token;

import org.jspecify.annotations.NullMarked;
