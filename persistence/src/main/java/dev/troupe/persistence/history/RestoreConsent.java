package dev.troupe.persistence.history;

import java.io.IOException;
import java.util.List;

/** Decides whether a restoration may give back access that was taken away later. It is asked before anything is committed. */
@FunctionalInterface
public interface RestoreConsent {
    /** For a database that no cluster will serve, such as that of a trial. */
    RestoreConsent GIVEN = _ -> {};

    /**
     * @param returning a line for each object that would give access again; never empty
     * @throws IOException if the restoration must not happen
     */
    void require(List<String> returning) throws IOException;
}
