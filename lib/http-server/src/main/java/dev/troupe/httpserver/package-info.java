/** HTTP requests and responses: query, body, headers and content negotiation. */
@NullMarked
package dev.troupe.httpserver;

import org.jspecify.annotations.NullMarked;
