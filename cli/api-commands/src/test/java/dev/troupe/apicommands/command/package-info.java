/** Tests of the commands. */
@NullMarked
package dev.troupe.apicommands.command;

import org.jspecify.annotations.NullMarked;
