/** The basis of all controllers: they follow the change feed, queue the changed keys, and reconcile each. */
@NullMarked
package dev.troupe.controller;

import org.jspecify.annotations.NullMarked;
