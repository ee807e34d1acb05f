/** The commands' clients for a cluster's API. */
@NullMarked
package dev.troupe.cli.client;

import org.jspecify.annotations.NullMarked;
