/** Checks a CustomResourceDefinition: its names, versions, scale and conversion. */
@NullMarked
package dev.troupe.customresource.definition;

import org.jspecify.annotations.NullMarked;
