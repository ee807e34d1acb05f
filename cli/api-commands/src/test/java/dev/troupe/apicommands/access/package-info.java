/** Tests of the commands' clients for a cluster's API. */
@NullMarked
package dev.troupe.apicommands.access;

import org.jspecify.annotations.NullMarked;
