package dev.troupe.jvmclients;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The same work for each client library. Each step prints what it has seen, for the test to compare. */
interface ClientTour {
    /** The longest wait for one thing to happen. */
    int TIMEOUT_SECONDS = 60;

    String POD = "target";
    String IMAGE = "busybox:1.37";

    /** Writes a second line to its log once {@link #EXEC_SCRIPT} has run. */
    String POD_SCRIPT = "echo first; until [ -e /tmp/go ]; do sleep 0.1; done; echo second; exec sleep 3600";

    String EXEC_SCRIPT = "read line; echo \"got $line\"; echo complaint >&2; touch /tmp/go; exit 3";

    /** Creates, changes and deletes a ConfigMap while an informer runs. */
    void inform() throws Exception;

    /** Creates the pod, and watches it until it runs. */
    void startPod() throws Exception;

    /** Follows the pod's log, runs {@link #EXEC_SCRIPT} meanwhile, and then reads the whole log. */
    void execAndReadLogs() throws Exception;

    /** Lists the scheduler's event about the pod, in both groups of the API. */
    void listEvents() throws Exception;

    /** Lets one candidate lead, and a second one take over when the first has stopped. */
    void elect() throws Exception;

    /** Runs all steps and ends the JVM, which the threads of the libraries would keep alive. */
    default void runAndExit() {
        try {
            inform();
            startPod();
            execAndReadLogs();
            listEvents();
            elect();
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    /** Waits for the next report of a callback, and prints it. */
    static void printNext(BlockingQueue<String> reports) throws InterruptedException, TimeoutException {
        String report = reports.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (report == null) {
            throw new TimeoutException("no callback was called within " + TIMEOUT_SECONDS + " s");
        }
        System.out.println(report);
    }
}
