/** The pod resources API, by which monitoring agents learn what each container holds. */
@NullMarked
package dev.troupe.node.podresources;

import org.jspecify.annotations.NullMarked;
