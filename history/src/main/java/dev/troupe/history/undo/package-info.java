/** {@code troupe undo}: reads the history, tries a plan, and writes it through the API. */
@NullMarked
package dev.troupe.history.undo;

import org.jspecify.annotations.NullMarked;
