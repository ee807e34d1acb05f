package dev.troupe.httpserver;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Translates the names that loggers had up to 0.3.0, which users may have in their scripts. */
final class FormerLoggerNames {
    private static final String OWN = "dev.troupe.";

    /** Each former package with its present name, both below {@code dev.troupe}. */
    private static final Map<String, String> PACKAGES = Map.ofEntries(
            Map.entry("client", "apicommands"),
            Map.entry("node.archive", "logarchive"),
            Map.entry("node.jvm", "containerjvm"),
            Map.entry("node.peer", "imagesharing"),
            Map.entry("node.usage.history", "usagehistory"),
            Map.entry("scheduler.plan", "placement"),
            Map.entry("server", "nodeprocess"),
            Map.entry("service.certificate", "ingresscertificates"),
            Map.entry("service.dns", "dns"),
            Map.entry("service.gateway", "ingresscontrollers.gateway"),
            Map.entry("service.ingress", "ingresscontrollers.ingress"),
            Map.entry("service.proxy", "ingresscontrollers.proxy"),
            Map.entry("simulation", "plan"),
            Map.entry("undo", "undoplanner"));

    private FormerLoggerNames() {}

    /**
     * Returns the loggers that a whole name stands for. The name of a class or package that has moved gives its present
     * name. Any other name gives itself, and the packages that have moved out of it.
     */
    static List<String> translate(String name) {
        List<String> loggers = new ArrayList<>(List.of(name));
        for (Map.Entry<String, String> moved : PACKAGES.entrySet()) {
            String former = OWN + moved.getKey();
            String present = OWN + moved.getValue();
            if (isWithin(name, former)) {
                return List.of(present + name.substring(former.length()));
            }
            if (isWithin(former, name)) {
                loggers.add(present);
            }
        }
        return loggers;
    }

    private static boolean isWithin(String name, String parent) {
        return name.equals(parent) || name.startsWith(parent + '.');
    }
}
