package dev.troupe.history;

import dev.troupe.apiserver.HistoryApi;
import dev.troupe.protocol.simulation.Planner;

/** Gives each {@code ServerFixture} of this module the history's routes. */
public final class FixtureHistory implements HistoryApi.Factory {
    @Override
    public HistoryApi create(HistoryApi.ServerParts server) {
        return new HistoryRoutes(Planner.NONE).create(server);
    }
}
