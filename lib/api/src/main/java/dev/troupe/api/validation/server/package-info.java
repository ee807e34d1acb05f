/** The rules for objects that configure the API server: admission, aggregated APIs and flow control. */
@NullMarked
package dev.troupe.api.validation.server;

import org.jspecify.annotations.NullMarked;
