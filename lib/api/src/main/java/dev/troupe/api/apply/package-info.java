/** Field management: the owners of an object's fields (managedFields), and server-side apply. */
@NullMarked
package dev.troupe.api.apply;

import org.jspecify.annotations.NullMarked;
