/** Tests of the checks of a scenario. */
@NullMarked
package dev.troupe.apicommands.chaos.check;

import org.jspecify.annotations.NullMarked;
