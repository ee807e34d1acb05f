/** The log of failures that are retried or have no caller to return to. */
@NullMarked
package dev.troupe.protocol.log;

import org.jspecify.annotations.NullMarked;
