package dev.troupe.api.validation.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Validates PriorityLevelConfigurations: the limit of concurrent requests, and the handling of further ones. */
public final class PriorityLevelValidation implements KindValidation {
    private static final String EXEMPT = "exempt";
    private static final String CATCH_ALL = "catch-all";
    private static final JsonNode CATCH_ALL_SPEC =
            Json.read("{\"type\":\"Limited\",\"limited\":{\"nominalConcurrencyShares\":5,"
                    + "\"limitResponse\":{\"type\":\"Reject\"},\"lendablePercent\":0}}");

    private static final int MAX_QUEUES = 10_000_000;
    /** The number of hash bits available to select queues. */
    private static final int MAX_HASH_BITS = 60;

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode level, Errors errors) {
        JsonNode spec = Fields.object(level, "spec");
        String name = Fields.text(Fields.object(level, "metadata"), "name");
        String type = Fields.text(spec, "type");
        if (name.equals(EXEMPT) != type.equals("Exempt")) {
            errors.invalid(Path.SPEC.child("type"), type, "must be 'Exempt' if and only if `name` is 'exempt'");
        }
        Path limited = Path.SPEC.child("limited");
        Path exempt = Path.SPEC.child(EXEMPT);
        switch (type) {
            case "Exempt" -> {
                if (Fields.has(spec, "limited")) {
                    errors.forbidden(limited, "must be nil if the type is not Limited");
                }
                shares(Fields.object(spec, EXEMPT), exempt, errors);
            }
            case "Limited" -> {
                if (Fields.has(spec, EXEMPT)) {
                    errors.forbidden(exempt, "must be nil if the type is Limited");
                }
                if (Fields.has(spec, "limited")) {
                    limited(Fields.object(spec, "limited"), limited, errors);
                } else {
                    errors.required(limited, "must not be empty when type is Limited");
                }
            }
            default -> errors.notSupported(Path.SPEC.child("type"), type, List.of("Exempt", "Limited"));
        }
        if (name.equals(CATCH_ALL) && !CATCH_ALL_SPEC.equals(spec)) {
            errors.invalid(Path.SPEC, spec, "spec of 'catch-all' must equal the fixed value");
        }
    }

    private static void shares(JsonNode level, Path path, Errors errors) {
        long shares = Fields.number(level, "nominalConcurrencyShares");
        if (shares < 0) {
            errors.invalid(path.child("nominalConcurrencyShares"), shares, "must be a non-negative integer");
        }
        errors.inRange(path.child("lendablePercent"), Fields.number(level, "lendablePercent"), 0, 100);
    }

    private static void limited(JsonNode level, Path path, Errors errors) {
        shares(level, path, errors);
        JsonNode response = Fields.object(level, "limitResponse");
        Path at = path.child("limitResponse");
        String type = Fields.text(response, "type");
        boolean queues = Fields.has(response, "queuing");
        switch (type) {
            case "Reject" -> {
                if (queues) {
                    errors.forbidden(at.child("queuing"), "must be nil if limited.limitResponse.type is not Limited");
                }
            }
            case "Queue" -> {
                if (queues) {
                    queuing(Fields.object(response, "queuing"), at.child("queuing"), errors);
                } else {
                    errors.required(at.child("queuing"), "must not be empty if limited.limitResponse.type is Limited");
                }
            }
            default -> errors.notSupported(at.child("type"), type, List.of("Queue", "Reject"));
        }
        long borrowing = Fields.number(level, "borrowingLimitPercent");
        if (borrowing < 0) {
            errors.invalid(
                    path.child("borrowingLimitPercent"), borrowing, "if specified, must be a non-negative integer");
        }
    }

    private static void queuing(JsonNode queuing, Path path, Errors errors) {
        long length = Fields.number(queuing, "queueLengthLimit");
        if (length <= 0) {
            errors.invalid(path.child("queueLengthLimit"), length, "must be positive");
        }
        long queues = Fields.number(queuing, "queues");
        if (queues <= 0) {
            errors.invalid(path.child("queues"), queues, "must be positive");
        } else if (queues > MAX_QUEUES) {
            errors.invalid(path.child("queues"), queues, "must not be greater than " + MAX_QUEUES);
        }
        long hand = Fields.number(queuing, "handSize");
        Path handPath = path.child("handSize");
        if (hand <= 0) {
            errors.invalid(handPath, hand, "must be positive");
        } else if (hand > queues) {
            errors.invalid(handPath, hand, "should not be greater than queues (" + queues + ")");
        } else if (Math.ceil(Math.log(queues) / Math.log(2) * hand) > MAX_HASH_BITS) {
            errors.invalid(
                    handPath,
                    hand,
                    "required entropy bits of deckSize " + queues + " and handSize " + hand
                            + " should not be greater than " + MAX_HASH_BITS);
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        FlowRules.conditions(Fields.object(next, "status"), errors);
    }
}
