package io.rowlock.broker.security.api.quota;

import io.rowlock.broker.access.AuditLog;
import io.rowlock.broker.access.quota.ClientQuotas;
import io.rowlock.broker.access.quota.QuotaEntity;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterClientQuotasRequest;
import io.rowlock.protocol.message.AlterClientQuotasResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** AlterClientQuotas, versions 0 and 1. An invalid entry does not affect the others. */
final class AlterClientQuotasHandler implements ApiHandler<AlterClientQuotasRequest, AlterClientQuotasResponse> {

    private final MetadataStore store;
    private final MetadataUpdates updates;

    AlterClientQuotasHandler(MetadataStore store, MetadataUpdates updates) {
        this.store = store;
        this.updates = updates;
    }

    @Override
    public void handle(
            RequestContext context, AlterClientQuotasRequest request, Consumer<AlterClientQuotasResponse> reply) {
        Map<Integer, String> invalid = new HashMap<>();
        Map<QuotaEntity, ClientQuotas.Alteration> valid = new LinkedHashMap<>();
        for (int i = 0; i < request.entries().size(); i++) {
            try {
                ClientQuotas.Alteration alteration =
                        QuotaValidator.alteration(request.entries().get(i));
                if (valid.putIfAbsent(alteration.entity(), alteration) != null) {
                    invalid.put(i, "The entity is listed twice. Only its first entry is applied.");
                }
            } catch (InvalidQuotaException e) {
                invalid.put(i, String.valueOf(e.getMessage()));
            }
        }
        List<ClientQuotas.Alteration> alterations = List.copyOf(valid.values());
        boolean validateOnly = request.validateOnly();
        var transaction = store.updateEntries(entries -> ClientQuotas.alter(entries, alterations, validateOnly))
                .whenComplete((done, failure) -> {
                    if (failure == null && done.result() && !validateOnly) {
                        alterations.forEach(change -> AuditLog.changed(
                                context.principal(),
                                context.clientAddress(),
                                "AlterClientQuotas",
                                "quotas of " + change.entity().parts() + ": set " + change.values() + ", removed "
                                        + change.removed()));
                    }
                });
        updates.respond(
                        context,
                        MetadataUpdates.DEFAULT_TIMEOUT,
                        transaction,
                        fits -> fits
                                ? response(request, invalid, ErrorCode.NONE, null)
                                : response(
                                        request,
                                        invalid,
                                        ErrorCode.POLICY_VIOLATION,
                                        "A cluster can have at most " + ClientQuotas.MAX_QUOTAS + " quotas."),
                        (error, message) -> response(request, invalid, error, message))
                .thenAccept(reply);
    }

    static AlterClientQuotasResponse denied(AlterClientQuotasRequest request, ErrorCode error) {
        return response(request, Map.of(), error, error.defaultMessage());
    }

    /** @param invalid messages by entry index; all other entries get {@code error} */
    private static AlterClientQuotasResponse response(
            AlterClientQuotasRequest request, Map<Integer, String> invalid, ErrorCode error, @Nullable String message) {
        List<AlterClientQuotasResponse.EntryData> results = new ArrayList<>();
        for (var entry : request.entries()) {
            String problem = invalid.get(results.size());
            results.add(new AlterClientQuotasResponse.EntryData()
                    .setErrorCode((problem == null ? error : ErrorCode.INVALID_REQUEST).code())
                    .setErrorMessage(problem == null ? message : problem)
                    .setEntity(entry.entity().stream()
                            .map(part -> new AlterClientQuotasResponse.EntityData()
                                    .setEntityType(part.entityType())
                                    .setEntityName(part.entityName()))
                            .toList()));
        }
        return new AlterClientQuotasResponse().setEntries(results);
    }
}
