/** File operations that several modules use. */
@NullMarked
package dev.troupe.host.file;

import org.jspecify.annotations.NullMarked;
