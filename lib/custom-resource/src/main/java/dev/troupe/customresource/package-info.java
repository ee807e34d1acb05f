/** The schemas and rules of custom resources, as their CustomResourceDefinitions describe them. */
@NullMarked
package dev.troupe.customresource;

import org.jspecify.annotations.NullMarked;
