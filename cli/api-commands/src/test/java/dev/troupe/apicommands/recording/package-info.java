/** Tests of writing recordings. */
@NullMarked
package dev.troupe.apicommands.recording;

import org.jspecify.annotations.NullMarked;
