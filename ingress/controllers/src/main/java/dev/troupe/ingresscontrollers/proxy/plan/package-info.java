/** Decides what goes into the proxy's file of routes, within each namespace's budget. */
@NullMarked
package dev.troupe.ingresscontrollers.proxy.plan;

import org.jspecify.annotations.NullMarked;
