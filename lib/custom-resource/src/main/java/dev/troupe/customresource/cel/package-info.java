/** Compiles and runs the CEL rules of a schema ({@code x-kubernetes-validations}). */
@NullMarked
package dev.troupe.customresource.cel;

import org.jspecify.annotations.NullMarked;
