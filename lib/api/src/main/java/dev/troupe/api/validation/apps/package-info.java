/** The rules for replicated workloads, their autoscalers and their disruption budgets. */
@NullMarked
package dev.troupe.api.validation.apps;

import org.jspecify.annotations.NullMarked;
