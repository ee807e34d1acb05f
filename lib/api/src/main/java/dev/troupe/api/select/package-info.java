/** Label and field selectors, which select objects for lists, watches and controllers. */
@NullMarked
package dev.troupe.api.select;

import org.jspecify.annotations.NullMarked;
