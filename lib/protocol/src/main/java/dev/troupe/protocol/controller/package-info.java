/** Controllers for single objects: an actor beside each entity. */
@NullMarked
package dev.troupe.protocol.controller;

import org.jspecify.annotations.NullMarked;
