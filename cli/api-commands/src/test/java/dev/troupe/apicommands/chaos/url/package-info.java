/** Tests of the URLs of a scenario. */
@NullMarked
package dev.troupe.apicommands.chaos.url;

import org.jspecify.annotations.NullMarked;
