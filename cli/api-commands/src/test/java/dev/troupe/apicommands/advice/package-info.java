/** Tests of the advice on requests and limits. */
@NullMarked
package dev.troupe.apicommands.advice;

import org.jspecify.annotations.NullMarked;
