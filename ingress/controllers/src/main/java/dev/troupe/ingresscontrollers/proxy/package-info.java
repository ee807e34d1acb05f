/** The node's side of the proxy for Ingresses and Gateways: it collects the routes, and supervises the process. */
@NullMarked
package dev.troupe.ingresscontrollers.proxy;

import org.jspecify.annotations.NullMarked;
