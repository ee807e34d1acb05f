@NullMarked
package dev.troupe.controller;

import org.jspecify.annotations.NullMarked;
