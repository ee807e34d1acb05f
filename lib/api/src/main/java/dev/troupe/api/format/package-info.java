/** How the objects of each kind are read, completed and validated. */
@NullMarked
package dev.troupe.api.format;

import org.jspecify.annotations.NullMarked;
