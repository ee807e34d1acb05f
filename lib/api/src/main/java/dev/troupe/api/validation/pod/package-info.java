/** The rules and warnings for pods and pod templates. */
@NullMarked
package dev.troupe.api.validation.pod;

import org.jspecify.annotations.NullMarked;
