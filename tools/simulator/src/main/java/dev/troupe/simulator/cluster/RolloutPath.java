package dev.troupe.simulator.cluster;

import java.util.Locale;

/** What only some runs of {@link RolloutSimulator} reach. */
enum RolloutPath {
    A_CRASHING_IMAGE_IS_UNDONE,
    FAILING_REQUESTS_ARE_UNDONE,
    A_CONFIG_MAP_IS_PUT_BACK,
    A_SECRET_IS_PUT_BACK,
    AN_UNDONE_CHANGE_IS_APPLIED_AGAIN,
    A_STATEFUL_SET_REPLACES_SEVERAL_PODS,
    A_CHANGE_IS_UNDONE_DURING_FAULTS;

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
