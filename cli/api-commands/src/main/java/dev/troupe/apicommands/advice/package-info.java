/** {@code troupe advise}: compares requests and limits with the recorded usage. */
@NullMarked
package dev.troupe.apicommands.advice;

import org.jspecify.annotations.NullMarked;
