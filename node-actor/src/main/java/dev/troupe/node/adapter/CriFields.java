package dev.troupe.node.adapter;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import dev.troupe.node.port.SeLinuxLabel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * CRI fields that cri.proto does not declare; a runtime that is too old for one ignores it.
 * The numbers are those of github.com/kubernetes/cri-api.
 */
final class CriFields {
    private static final int MOUNT_RECURSIVE_READ_ONLY = 8;
    private static final int CONTAINER_SELINUX = 4;
    private static final int CONTAINER_GROUPS_POLICY = 17;
    private static final int SANDBOX_SELINUX = 2;
    private static final int SANDBOX_GROUPS_POLICY = 11;
    private static final long STRICT = 1;

    private CriFields() {}

    /** The field of a mount that makes the mounts below it read-only too. */
    static UnknownFieldSet recursiveReadOnly() {
        return UnknownFieldSet.newBuilder()
                .addField(MOUNT_RECURSIVE_READ_ONLY, number(1))
                .build();
    }

    static UnknownFieldSet ofContainer(boolean strictGroups, @Nullable SeLinuxLabel label) {
        return security(CONTAINER_GROUPS_POLICY, strictGroups, CONTAINER_SELINUX, label);
    }

    static UnknownFieldSet ofSandbox(boolean strictGroups, @Nullable SeLinuxLabel label) {
        return security(SANDBOX_GROUPS_POLICY, strictGroups, SANDBOX_SELINUX, label);
    }

    private static UnknownFieldSet security(
            int groupsField, boolean strictGroups, int labelField, @Nullable SeLinuxLabel label) {
        UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();
        if (strictGroups) {
            fields.addField(groupsField, number(STRICT));
        }
        if (label != null) {
            UnknownFieldSet.Builder parts = UnknownFieldSet.newBuilder();
            List<String> inOrder = List.of(label.user(), label.role(), label.type(), label.level());
            for (int i = 0; i < inOrder.size(); i++) {
                if (!inOrder.get(i).isEmpty()) {
                    parts.addField(i + 1, bytes(ByteString.copyFromUtf8(inOrder.get(i))));
                }
            }
            fields.addField(labelField, bytes(parts.build().toByteString()));
        }
        return fields.build();
    }

    private static Field number(long value) {
        return Field.newBuilder().addVarint(value).build();
    }

    private static Field bytes(ByteString value) {
        return Field.newBuilder().addLengthDelimited(value).build();
    }
}
