/** Finds or downloads kubectl, the command-line client. */
@NullMarked
package dev.troupe.kubectl;

import org.jspecify.annotations.NullMarked;
