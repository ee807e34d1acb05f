/** The rules for persistent volumes, claims, storage classes and the objects of CSI drivers. */
@NullMarked
package dev.troupe.api.validation.storage;

import org.jspecify.annotations.NullMarked;
