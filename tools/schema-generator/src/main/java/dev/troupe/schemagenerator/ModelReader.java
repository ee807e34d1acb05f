package dev.troupe.schemagenerator;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import dev.troupe.schemagenerator.TypeModel.Embedded;
import dev.troupe.schemagenerator.TypeModel.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the model of all types from descriptors, comments and published fields. */
final class ModelReader {
    /** Types that are not in OpenAPI but have apiVersion and kind; this also applies to all {@code …Options}. */
    private static final Set<String> UNPUBLISHED_KINDS = Set.of(
            "List",
            "RangeAllocation",
            "SerializedReference",
            "PodStatusResult",
            "PartialObjectMetadata",
            "PartialObjectMetadataList");

    /** In the core group's protobuf file by mistake; all fields use meta's type of that name. */
    private static final Set<String> UNUSED = Set.of("io.k8s.api.core.v1.Preconditions");

    /** The defaults that comments specify with the name of a Go constant. */
    private static final Map<String, String> NAMED_DEFAULTS =
            Map.of("ref(AzureDataDiskCachingReadWrite)", "\"ReadWrite\"", "ref(AzureSharedBlobDisk)", "\"Shared\"");

    private final ProtoComments comments;
    private final GoFacts goFacts;
    private final Shapes shapes;
    private final Map<String, Descriptor> descriptors = new TreeMap<>();
    private final Map<String, TypeModel> models = new TreeMap<>();

    ModelReader(List<FileDescriptor> files, ProtoComments comments, GoFacts goFacts) {
        this.comments = comments;
        this.goFacts = goFacts;
        this.shapes = new Shapes(goFacts);
        for (FileDescriptor file : files) {
            for (Descriptor message : file.getMessageTypes()) {
                descriptors.put(TypeName.ofProto(message.getFullName()).full(), message);
            }
        }
    }

    /** All types, by full name. */
    Map<String, TypeModel> read() {
        for (String name : descriptors.keySet()) {
            if (!Shapes.isScalar(name) && !UNUSED.contains(name)) {
                model(name);
            }
        }
        return models;
    }

    private TypeModel model(String fullName) {
        TypeModel known = models.get(fullName);
        if (known != null) {
            return known;
        }
        Descriptor message = descriptors.get(fullName);
        if (message == null) {
            throw new IllegalStateException("no descriptor for " + fullName);
        }
        TypeName name = TypeName.ofProto(message.getFullName());
        PublishedFields.Fields published = PublishedFields.of(name);
        Map<String, Field> fields = new LinkedHashMap<>();
        List<Embedded> embedded = new ArrayList<>();
        boolean kind = isKind(message, name, published);
        if (kind) {
            typeMeta(fields);
        }
        for (FieldDescriptor field : message.getFields()) {
            TypeModel inner = embedded(field, published);
            if (inner != null) {
                embedded.add(new Embedded(field.getNumber(), inner.name().full()));
                Set<String> required = published == null ? Set.of() : published.required();
                inner.fields().forEach(f -> fields.put(f.name(), f.inEmbeddingType(required.contains(f.name()))));
            } else if (published == null || published.spelling(field.getName()) != null) {
                Field read = field(name, field, published);
                fields.put(read.name(), read);
            }
        }
        check(name, fields.keySet(), published);
        Comment comment = comments.ofType(message.getFullName());
        boolean atomic = comment.marker("structType").equals("atomic")
                || comment.marker("mapType").equals("atomic");
        TypeModel model = new TypeModel(
                name, comment.description(), kind, atomic, List.copyOf(fields.values()), List.copyOf(embedded));
        models.put(fullName, model);
        return model;
    }

    private static boolean isKind(Descriptor message, TypeName name, PublishedFields.@Nullable Fields published) {
        if (message.findFieldByName("kind") != null) {
            return false;
        }
        if (published != null) {
            return published.all().contains("kind") && published.all().contains("apiVersion");
        }
        return UNPUBLISHED_KINDS.contains(name.simple()) || name.simple().endsWith("Options");
    }

    /**
     * The embedded struct of a field, null if it is not embedded. If the field is not published either, because a later
     * version of Kubernetes added it, the inner fields do not belong to the owner.
     */
    private @Nullable TypeModel embedded(FieldDescriptor field, PublishedFields.@Nullable Fields published) {
        if (published == null
                || field.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                || field.isRepeated()
                || published.spelling(field.getName()) != null) {
            return null;
        }
        String name = TypeName.ofProto(field.getMessageType().getFullName()).full();
        if (Shapes.isScalar(name) || !descriptors.containsKey(name)) {
            return null;
        }
        TypeModel inner = model(name);
        boolean shown = inner.fields().stream().allMatch(f -> published.all().contains(f.name()));
        return shown && !inner.fields().isEmpty() ? inner : null;
    }

    private static void check(TypeName name, Set<String> fields, PublishedFields.@Nullable Fields published) {
        if (published == null) {
            return;
        }
        Set<String> missing = new LinkedHashSet<>(published.all());
        missing.removeAll(fields);
        if (!missing.isEmpty()) {
            throw new IllegalStateException(name.full() + " should have the fields " + missing);
        }
    }

    private static void typeMeta(Map<String, Field> fields) {
        Shape text = new Shape.Scalar("STRING", "", "string");
        fields.put("apiVersion", plain("apiVersion", text, Wording.API_VERSION));
        fields.put("kind", plain("kind", text, Wording.KIND));
    }

    private static Field plain(String name, Shape shape, String description) {
        return new Field(name, 0, shape, description, false, true, false, "", List.of(), "", Set.of(), "");
    }

    private Field field(TypeName owner, FieldDescriptor field, PublishedFields.@Nullable Fields published) {
        Comment comment = comments.ofField(field.getContainingType().getFullName(), field.getName());
        String spelling = published == null ? null : published.spelling(field.getName());
        String name = spelling == null ? field.getName() : spelling;
        boolean required = published != null && published.required().contains(name);
        Shape shape = shapes.of(owner, field);
        boolean empties = shape instanceof Shape.Collection || shape instanceof Shape.Scalar;
        return new Field(
                name,
                field.getNumber(),
                shape,
                comment.description(),
                required,
                empties ? !required && !goFacts.isPointer(owner, name) : goFacts.isPlainStruct(owner, name),
                comment.marker("mapType").equals("atomic")
                        || comment.marker("structType").equals("atomic"),
                comment.marker("listType"),
                comment.markers("listMapKey"),
                comment.marker("patchMergeKey"),
                new LinkedHashSet<>(Stream.of(comment.marker("patchStrategy").split(",", -1))
                        .filter(strategy -> !strategy.isEmpty())
                        .toList()),
                defaultOf(comment));
    }

    private static String defaultOf(Comment comment) {
        String value = comment.marker("default");
        return NAMED_DEFAULTS.getOrDefault(value, value);
    }
}
