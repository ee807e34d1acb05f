/** Gateway API: the controller that writes status and Services, and each node's proxy. */
@NullMarked
package dev.troupe.ingresscontrollers.gateway;

import org.jspecify.annotations.NullMarked;
