/** The past of usage: what nodes record, its format, and how it is asked for (docs/history/usage.md). */
@NullMarked
package dev.troupe.protocol.usage;

import org.jspecify.annotations.NullMarked;
