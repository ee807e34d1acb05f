/** One class for each command of the client. */
@NullMarked
package dev.troupe.apicommands.command;

import org.jspecify.annotations.NullMarked;
