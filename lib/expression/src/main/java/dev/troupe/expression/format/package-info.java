/** The formats of texts that Kubernetes checks in schemas and expressions. */
@NullMarked
package dev.troupe.expression.format;

import org.jspecify.annotations.NullMarked;
