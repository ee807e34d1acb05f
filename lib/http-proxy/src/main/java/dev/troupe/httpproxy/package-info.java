/** Forwards HTTP requests to other servers: bodies are streamed, and upgraded connections forwarded byte for byte. */
@NullMarked
package dev.troupe.httpproxy;

import org.jspecify.annotations.NullMarked;
