/** Tests of Gateway API. */
@NullMarked
package dev.troupe.ingresscontrollers.gateway;

import org.jspecify.annotations.NullMarked;
