/** The nodes of JSON trees. They are Jackson's, but need less memory and are faster to copy. */
@NullMarked
package dev.troupe.api.tree;

import org.jspecify.annotations.NullMarked;
