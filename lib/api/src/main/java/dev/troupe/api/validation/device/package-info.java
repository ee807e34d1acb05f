/** The rules for the API group {@code resource.k8s.io}: devices and claims for them. */
@NullMarked
package dev.troupe.api.validation.device;

import org.jspecify.annotations.NullMarked;
