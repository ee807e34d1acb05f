package dev.troupe.api.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.api.LoneSurrogates;
import dev.troupe.api.apply.ConfigCheck;
import dev.troupe.api.schema.Schemas;
import dev.troupe.api.schema.TypeSchema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decodes request bodies as kube-apiserver does. Thread-safe and without state. */
public final class ObjectDecoder {
    private static final String UNRECOGNISED = "couldn't get version/kind; json parse error: ";

    private final Schemas schemas;

    /** A decoder for the built-in types. */
    public ObjectDecoder() {
        this(Schemas.builtIn());
    }

    public ObjectDecoder(Schemas schemas) {
        this.schemas = schemas;
    }

    /**
     * A decoded body.
     *
     * @param object the tree, with only the fields in its schema, without nulls, and with normalized values; it always
     *     has apiVersion and kind
     * @param warnings texts for {@code Warning} headers, as {@code unknown field "spec.x"}
     */
    public record Decoded(ObjectNode object, List<String> warnings) {}

    /** Opens a parser on the document; may be called repeatedly. */
    @FunctionalInterface
    private interface Source {
        JsonParser open() throws IOException;
    }

    /** Options for a document, and errors found before. */
    private record Reading(DecodingErrors problems, boolean keepZeros) {
        static Reading plain() {
            return new Reading(new DecodingErrors(), false);
        }
    }

    /**
     * Reads one object.
     *
     * @param contentType the {@code Content-Type} header, null for JSON; in {@code application/apply-patch+yaml} zeros
     *     and the nulls of scalars stay, because the manager owns these fields
     * @param schemaName the expected type, {@code io.k8s.api.core.v1.Pod}
     * @throws ApiException 400 or 415, in Kubernetes' wording
     * @throws IllegalArgumentException if there is no such type
     */
    public Decoded decode(byte[] body, @Nullable String contentType, String schemaName, FieldValidation validation) {
        return decode(body, contentType, type(schemaName), validation);
    }

    /** As {@link #decode(byte[], String, String, FieldValidation)}, for a type that is not one of the decoder's own. */
    public Decoded decode(byte[] body, @Nullable String contentType, TypeSchema type, FieldValidation validation) {
        return switch (MediaType.of(contentType)) {
            case JSON -> json(body, type, validation);
            case YAML -> yaml(body, type, validation, false);
            case APPLY_YAML -> yaml(body, type, validation, true);
            case PROTOBUF -> ProtobufBody.decode(body, type, schemas);
        };
    }

    /**
     * Checks a tree as {@link #decode} checks a body, for trees after a patch.
     *
     * @return a new tree
     */
    public Decoded check(ObjectNode tree, String schemaName, FieldValidation validation) {
        return check(tree, type(schemaName), validation);
    }

    /** As {@link #check(ObjectNode, String, FieldValidation)}, for a type that is not one of the decoder's own. */
    public Decoded check(ObjectNode tree, TypeSchema type, FieldValidation validation) {
        return typed(tree::traverse, type, validation, Reading.plain(), new byte[0]);
    }

    private TypeSchema type(String schemaName) {
        TypeSchema type = schemas.findType(schemaName);
        if (type == null) {
            throw new IllegalArgumentException("no such type: " + schemaName);
        }
        return type;
    }

    private Decoded json(byte[] body, TypeSchema type, FieldValidation validation) {
        if (!startsAsObject(body)) {
            throw unrecognised(type, syntax(body), body);
        }
        byte[] text = LoneSurrogates.replaced(body);
        return typed(() -> Json.requestParser(text), type, validation, Reading.plain(), body);
    }

    /** Whether Jackson would decode the text as Go does: Jackson also accepts UTF-16 and byte order marks. */
    private static boolean startsAsObject(byte[] body) {
        for (int i = 0; i < body.length; i++) {
            switch (body[i]) {
                case ' ', '\t', '\r', '\n' -> {}
                case '{' -> {
                    return i + 1 < body.length && body[i + 1] != 0;
                }
                default -> {
                    return false;
                }
            }
        }
        return false;
    }

    private Decoded yaml(byte[] body, TypeSchema type, FieldValidation validation, boolean keepZeros) {
        YamlTree.Document document;
        try {
            document = YamlTree.read(body);
        } catch (DecodingException e) {
            if (startsAsObject(body) && JsonSyntax.explain(body) == null) {
                // Go's YAML parser accepts JSON that is indented with tabs.
                ValueCount.check(ValueCount.of(body));
                byte[] text = LoneSurrogates.replaced(body);
                return typed(
                        () -> Json.requestParser(text),
                        type,
                        validation,
                        new Reading(new DecodingErrors(), keepZeros),
                        body);
            }
            String exact = YamlDocuments.cause(e, new String(body, StandardCharsets.UTF_8));
            throw badRequest(
                    unrecognised(type, "error converting YAML to JSON: " + e.text(), body)
                            .text(),
                    List.of(new ApiException.Cause("FieldValueInvalid", exact, "")));
        }
        DecodingErrors problems = new DecodingErrors();
        if (!document.duplicates().isEmpty()) {
            problems.addDuplicateKeys(document.duplicates());
        }
        JsonNode root = document.root();
        if (!root.isObject()) {
            root = root.isNull() || root.isMissingNode() ? Json.object() : root;
        }
        return typed(root::traverse, type, validation, new Reading(problems, keepZeros), body);
    }

    private Decoded typed(Source source, TypeSchema type, FieldValidation validation, Reading reading, byte[] body) {
        DecodingErrors problems = reading.problems();
        ObjectNode object;
        try (JsonParser in = source.open()) {
            in.setCodec(Json.mapper());
            object = new TypedReader(in, problems, reading.keepZeros()).read(type);
            if (in.nextToken() != null) {
                throw unrecognised(type, syntax(body), body);
            }
        } catch (DecodingException e) {
            TypeMeta meta = metaOf(source, type, body);
            if (!meta.fits(type)) {
                throw ApiException.badRequest(meta.misfit(type, schemas));
            }
            throw badRequest(meta.handled(type) + e.text(), e.causes());
        } catch (IOException e) {
            throw unrecognised(type, syntax(e, body), body);
        }
        if (reading.keepZeros()) {
            checkApplied(object, type, problems);
        }
        TypeMeta meta = TypeMeta.of(object).orElse(TypeMeta.of(type));
        if (!meta.fits(type)) {
            throw misfit(meta, type, body);
        }
        List<String> strict = problems.strict();
        if (!strict.isEmpty() && validation == FieldValidation.STRICT) {
            throw ApiException.badRequest(meta.handled(type) + "strict decoding error: " + String.join(", ", strict));
        }
        List<String> warnings = validation == FieldValidation.WARN ? problems.warnings() : List.of();
        return new Decoded(stamped(object, type), warnings);
    }

    /** A configuration must name its type. Nobody could own unknown fields, so these are always refused. */
    private static void checkApplied(ObjectNode config, TypeSchema type, DecodingErrors problems) {
        TypeMeta meta = TypeMeta.of(config);
        if (meta.apiVersion().isEmpty() || meta.kind().isEmpty()) {
            String groupVersion = meta.apiVersion().contains("/") ? meta.apiVersion() : '/' + meta.apiVersion();
            throw ApiException.badRequest("invalid object type: " + groupVersion + ", Kind=" + meta.kind());
        }
        // The format of a custom kind reports them together with those that only it can find.
        if (!problems.unknown().isEmpty() && !type.isOpen() && meta.fits(type)) {
            throw ConfigCheck.undeclared(config, problems.unknown());
        }
    }

    /** The same object with the type's apiVersion and kind as first fields. */
    private static ObjectNode stamped(ObjectNode object, TypeSchema type) {
        if (!type.carriesTypeMeta()
                || Json.text(object, "apiVersion").equals(type.apiVersion()) && object.has("kind")) {
            return object;
        }
        ObjectNode result = Json.object();
        result.put("apiVersion", type.apiVersion()).put("kind", type.simpleName());
        object.remove(List.of("apiVersion", "kind"));
        result.setAll(object);
        return result;
    }

    /** The type in the document. Only read if the whole document could not be read. */
    private TypeMeta metaOf(Source source, TypeSchema type, byte[] body) {
        try (JsonParser in = source.open()) {
            TypeMeta meta = TypeMeta.scan(in).orElse(TypeMeta.of(type));
            if (!meta.isWellFormed()) {
                throw misfit(meta, type, body);
            }
            return meta;
        } catch (DecodingException e) {
            throw unrecognised(type, UNRECOGNISED + e.text(), body);
        } catch (IOException e) {
            throw unrecognised(type, syntax(e, body), body);
        }
    }

    private ApiException misfit(TypeMeta meta, TypeSchema type, byte[] body) {
        return meta.isWellFormed()
                ? ApiException.badRequest(meta.misfit(type, schemas))
                : unrecognised(type, "unexpected GroupVersion string: " + meta.apiVersion(), body);
    }

    private static String syntax(IOException e, byte[] body) {
        return e instanceof StreamConstraintsException ? UNRECOGNISED + "exceeded max depth" : syntax(body);
    }

    private static String syntax(byte[] body) {
        String problem = JsonSyntax.explain(body);
        if (problem != null) {
            return UNRECOGNISED + problem;
        }
        try (JsonParser in = Json.requestParser(body)) {
            TypeMeta.scan(in);
            return UNRECOGNISED + "the text is not UTF-8";
        } catch (DecodingException e) {
            return UNRECOGNISED + e.text();
        } catch (IOException e) {
            return UNRECOGNISED + "the text is not UTF-8";
        }
    }

    /** The message is that of Kubernetes. The causes add the line or the field, for clients that show them to people. */
    private static ApiException badRequest(String message, List<ApiException.Cause> causes) {
        return new ApiException(400, "BadRequest", message, "", "", "", causes, 0);
    }

    static ApiException unrecognised(TypeSchema type, String why, byte[] body) {
        return ApiException.badRequest("the object provided is unrecognized (must be of type " + type.simpleName()
                + "): " + why + " (" + BodySummary.of(body) + ")");
    }
}
