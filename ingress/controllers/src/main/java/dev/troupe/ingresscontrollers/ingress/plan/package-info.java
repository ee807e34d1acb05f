/** Decisions about the status of Ingresses. */
@NullMarked
package dev.troupe.ingresscontrollers.ingress.plan;

import org.jspecify.annotations.NullMarked;
