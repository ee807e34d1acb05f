/** What clients did and saw, and the rules for it. Independent of any cluster. */
@NullMarked
package dev.troupe.consistencytests.history;

import org.jspecify.annotations.NullMarked;
