/** Writes recordings: the history, logs and usage of a period, in one file. */
@NullMarked
package dev.troupe.apicommands.recording;

import org.jspecify.annotations.NullMarked;
