package io.rowlock.admin.result;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.rowlock.admin.AclBinding;
import io.rowlock.admin.Acls;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.io.IOException;

/** An ACL, also in requests. */
@Schema(name = "Acl", value = "Responses have every field.")
public record AclEntry(
        @Schema("Such as User:alice or User:*.") @Input(required = true, notEmpty = true)
        String principal,

        @Input(required = true) @JsonSerialize(using = AclEntry.LabelSerializer.class)
        ResourceType resourceType,

        @Schema("A name, a prefix, or * for all. The cluster is named kafka-cluster.")
        @Input(required = true, notEmpty = true)
        String resourceName,

        @Input(defaultValue = "literal") @JsonSerialize(using = AclEntry.LabelSerializer.class)
        PatternType patternType,

        @Input(required = true) @JsonSerialize(using = AclEntry.LabelSerializer.class)
        AclOperation operation,

        @Input(defaultValue = "allow") @JsonSerialize(using = AclEntry.LabelSerializer.class)
        Permission permission,

        @Input(defaultValue = "*") String host)
        implements Result {

    /** Writes a constant as requests name it: in lower case with hyphens. */
    public static final class LabelSerializer extends JsonSerializer<Enum<?>> {

        @Override
        public void serialize(Enum<?> constant, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString(Acls.label(constant));
        }
    }

    public static AclEntry of(AclBinding acl) {
        return new AclEntry(
                acl.principal(),
                acl.resourceType(),
                acl.resourceName(),
                acl.patternType(),
                acl.operation(),
                acl.permission(),
                acl.host());
    }
}
