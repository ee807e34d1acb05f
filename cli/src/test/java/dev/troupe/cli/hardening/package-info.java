@NullMarked
package dev.troupe.cli.hardening;

import org.jspecify.annotations.NullMarked;
