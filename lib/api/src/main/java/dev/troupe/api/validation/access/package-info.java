/** The rules for roles, bindings and certificate requests. */
@NullMarked
package dev.troupe.api.validation.access;

import org.jspecify.annotations.NullMarked;
