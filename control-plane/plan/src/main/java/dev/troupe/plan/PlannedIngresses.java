package dev.troupe.plan;

import dev.troupe.plan.report.FindingSubject;
import dev.troupe.plan.report.PlanReporter;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.simulation.FindingType;
import dev.troupe.routes.ingress.IngressProblems;
import java.util.ArrayList;
import java.util.List;

/** Tells what Troupe would serve of a plan's Ingresses, once all objects are applied: their Services may come after them. */
final class PlannedIngresses {
    private final List<Planned> all = new ArrayList<>();

    /** @param position its place among the report's objects */
    private record Planned(StoredObject ingress, FindingSubject subject, int position) {}

    /** Returns the warnings of admission that {@link #report} replaces. */
    List<String> add(StoredObject ingress, FindingSubject subject, int position, ChangeFeed feed) {
        all.add(new Planned(ingress, subject, position));
        return problems(ingress, feed).stream()
                .map(IngressProblems.Problem::message)
                .toList();
    }

    private static List<IngressProblems.Problem> problems(StoredObject ingress, ChangeFeed feed) {
        return IngressProblems.of(ingress.view(), ingress.key().namespace(), feed);
    }

    void report(ChangeFeed feed, PlanReporter report) {
        for (Planned each : all) {
            String served = "in full";
            for (IngressProblems.Problem problem :
                    problems(each.ingress(), feed).reversed()) {
                boolean closed = problem.reason().equals(IngressProblems.CLOSED);
                boolean refused = closed || problem.reason().equals(IngressProblems.INVALID_PATH);
                report.add(refused ? FindingType.NOT_SERVED : FindingType.WARNING, each.subject(), problem.message());
                served = closed ? "to nobody" : "in part";
            }
            if (IngressClasses.isOurs(each.ingress().view(), feed)) {
                report.served(each.position(), served);
            }
        }
    }
}
