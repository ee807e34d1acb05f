/**
 * The API server's default values, one class per family of types. Defaults are set in place, never replace existing
 * values, and are applied before validation, which relies on them.
 */
@NullMarked
package dev.troupe.api.defaults;

import org.jspecify.annotations.NullMarked;
