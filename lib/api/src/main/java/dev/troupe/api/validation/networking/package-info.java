/** The rules for Services, endpoints, Ingresses, network policies and addresses. */
@NullMarked
package dev.troupe.api.validation.networking;

import org.jspecify.annotations.NullMarked;
