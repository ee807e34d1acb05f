package dev.troupe.api.format;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.KindDefinition;
import java.util.List;

/** The versions of a kind that a CustomResourceDefinition describes. */
public interface CustomVersions {
    /** The names of the served versions, the preferred one first. */
    List<String> served();

    /** The kind with the subresources, columns and selectable fields of a served version. */
    KindDefinition in(String version);

    /** What the definition says about a version; missing if there is none of that name. */
    JsonNode version(String name);

    /** The warning for each request in a version; empty if it is not deprecated. */
    String deprecation(String version);

    /** Whether a webhook converts objects between versions. */
    boolean hasWebhook();

    /** The CustomResourceDefinition. */
    JsonNode definition();

    /** The revision of the CustomResourceDefinition. Objects with a lower one may lack defaults, or have another version. */
    long revision();
}
