package dev.troupe.apiserver.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Tables of roles, their bindings, certificate requests and trust bundles. */
final class AccessPrinters {
    private AccessPrinters() {}

    /** CREATED AT. */
    static TablePrinter role() {
        return new CellPrinter(
                List.of(TableColumn.objectName(), TableColumn.createdAt()),
                (cells, role) ->
                        cells.add(PrinterFields.name(role)).add(Json.text(role.path("metadata"), "creationTimestamp")));
    }

    /** ROLE, AGE; wide: USERS, GROUPS, SERVICEACCOUNTS. */
    static TablePrinter binding() {
        return new CellPrinter(
                List.of(
                        TableColumn.objectName(),
                        TableColumn.text("Role", "The role that the binding grants."),
                        TableColumn.age(),
                        TableColumn.wide("Users", "Users with the role."),
                        TableColumn.wide("Groups", "Groups with the role."),
                        TableColumn.wide("ServiceAccounts", "Service accounts with the role.")),
                (cells, binding) -> {
                    JsonNode role = binding.path("roleRef");
                    cells.add(PrinterFields.name(binding)).add(Json.text(role, "kind") + '/' + Json.text(role, "name"));
                    for (String kind : new String[] {"User", "Group", "ServiceAccount"}) {
                        cells.add(subjects(binding, kind));
                    }
                });
    }

    private static String subjects(JsonNode binding, String kind) {
        List<String> names = new ArrayList<>();
        for (JsonNode subject : binding.path("subjects")) {
            if (Json.text(subject, "kind").equals(kind)) {
                String namespace = Json.text(subject, "namespace");
                names.add((kind.equals("ServiceAccount") ? namespace + '/' : "") + Json.text(subject, "name"));
            }
        }
        return String.join(", ", names);
    }

    /** AGE, SIGNERNAME, REQUESTOR, REQUESTEDDURATION, CONDITION. */
    static TablePrinter certificateRequest() {
        return new CellPrinter(
                List.of(
                        TableColumn.objectName(),
                        TableColumn.age(),
                        TableColumn.text("SignerName", "The signer that the request is for."),
                        TableColumn.text("Requestor", "The user who created the request."),
                        TableColumn.text("RequestedDuration", "The requested lifetime of the certificate."),
                        TableColumn.text("Condition", "Whether the request is approved, denied or signed.")),
                AccessPrinters::certificateRequest);
    }

    private static void certificateRequest(ArrayNode cells, JsonNode request) {
        JsonNode spec = request.path("spec");
        JsonNode seconds = spec.path("expirationSeconds");
        cells.add(PrinterFields.name(request))
                .add(Json.text(spec, "signerName"))
                .add(Json.text(spec, "username"))
                .add(seconds.isNumber() ? Age.shortened(Duration.ofSeconds(seconds.asLong())) : PrinterFields.NONE)
                .add(condition(request));
    }

    /** SIGNERNAME. */
    static TablePrinter trustBundle() {
        return new CellPrinter(
                List.of(TableColumn.objectName(), TableColumn.text("SignerName", "The signer of these CAs.")),
                (cells, bundle) -> cells.add(PrinterFields.name(bundle))
                        .add(PrinterFields.orElse(bundle.path("spec").path("signerName"), PrinterFields.NONE)));
    }

    /** PODNAME, SERVICEACCOUNTNAME, NODENAME, SIGNERNAME, STATE; wide: UNVERIFIEDUSERANNOTATIONS. */
    static TablePrinter podCertificateRequest() {
        return new CellPrinter(
                List.of(
                        TableColumn.objectName(),
                        TableColumn.text("PodName", "The pod that gets the certificate."),
                        TableColumn.text("ServiceAccountName", "The pod's service account."),
                        TableColumn.text("NodeName", "The pod's node."),
                        TableColumn.text("SignerName", "The signer that the request is for."),
                        TableColumn.text("State", "Pending, Issued, Denied or Failed."),
                        TableColumn.wide("UnverifiedUserAnnotations", "What the pod's author tells the signer.")),
                AccessPrinters::podCertificateRequest);
    }

    private static void podCertificateRequest(ArrayNode cells, JsonNode request) {
        JsonNode spec = request.path("spec");
        String annotations = spec.path("unverifiedUserAnnotations")
                .propertyStream()
                .map(annotation ->
                        annotation.getKey() + '=' + annotation.getValue().asText())
                .sorted()
                .collect(Collectors.joining(","));
        cells.add(PrinterFields.name(request))
                .add(Json.text(spec, "podName"))
                .add(Json.text(spec, "serviceAccountName"))
                .add(Json.text(spec, "nodeName"))
                .add(Json.text(spec, "signerName"))
                .add(PrinterFields.orElse(request.at("/status/conditions/0/type"), "Pending"))
                .add(annotations.isEmpty() ? PrinterFields.NONE : annotations);
    }

    private static String condition(JsonNode request) {
        List<String> parts = new ArrayList<>();
        for (String type : new String[] {"Approved", "Denied", "Failed"}) {
            if (Conditions.isTrue(request, type)) {
                parts.add(type);
            }
        }
        if (parts.isEmpty()) {
            parts.add("Pending");
        }
        if (request.path("status").has("certificate")) {
            parts.add("Issued");
        }
        return String.join(",", parts);
    }
}
