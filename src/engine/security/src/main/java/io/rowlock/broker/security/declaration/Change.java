package io.rowlock.broker.security.declaration;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.access.quota.QuotaEntity;
import io.rowlock.protocol.declaration.ChangeAction;
import io.rowlock.protocol.declaration.ObjectKind;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One line of a plan, and of the audit log. It has no secret. */
public record Change(ChangeAction action, ObjectKind kind, String name, String detail) {

    static final Comparator<Change> ORDER =
            Comparator.comparing(Change::kind).thenComparing(Change::name).thenComparing(Change::detail);

    static Change of(ChangeAction action, Acl acl) {
        return new Change(
                action,
                ObjectKind.ACL,
                acl.principal(),
                acl.permission() + " " + acl.operation() + " on " + acl.patternType() + " "
                        + acl.resourceType().describe(acl.resourceName()) + " from " + acl.host());
    }

    static Change of(ChangeAction action, Declared.Quota quota, @Nullable Double value) {
        String entity = quota.entity().parts().entrySet().stream()
                .map(part -> part.getKey() + "="
                        + Objects.requireNonNullElse(QuotaEntity.name(part.getValue()), "<default>"))
                .collect(Collectors.joining(","));
        String limit = value == null
                ? ""
                : "=" + BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
        return new Change(action, ObjectKind.QUOTA, entity, quota.key().keyName() + limit);
    }

    /** Names the object, as in {@code topic orders}. */
    String object() {
        return kind.label() + " " + name + (detail.isEmpty() ? "" : " (" + detail + ")");
    }

    @Override
    public String toString() {
        return action.label() + " " + object();
    }
}
