/** Tests on machines that have systemd and their own network, and can have power failures. */
@NullMarked
package dev.troupe.machine;

import org.jspecify.annotations.NullMarked;
