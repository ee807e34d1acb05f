/** Device plugins: their registration, their devices, and which pod holds which. */
@NullMarked
package dev.troupe.node.device;

import org.jspecify.annotations.NullMarked;
