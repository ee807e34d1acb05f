/** The linter and the checker of null values for Java. */
@NullMarked
package dev.troupe.lint;

import org.jspecify.annotations.NullMarked;
