/** Compares a copy before and after a change, and says what the caller may know about it. */
@NullMarked
package dev.troupe.plan.report;

import org.jspecify.annotations.NullMarked;
