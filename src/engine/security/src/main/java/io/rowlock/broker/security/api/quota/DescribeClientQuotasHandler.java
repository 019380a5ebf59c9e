package io.rowlock.broker.security.api.quota;

import io.rowlock.broker.access.quota.ClientQuotas;
import io.rowlock.broker.access.quota.QuotaEntity;
import io.rowlock.broker.access.quota.QuotaKey;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeClientQuotasRequest;
import io.rowlock.protocol.message.DescribeClientQuotasResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** DescribeClientQuotas, versions 0 and 1: the quotas of the entities that match a filter. */
final class DescribeClientQuotasHandler
        implements ApiHandler<DescribeClientQuotasRequest, DescribeClientQuotasResponse> {

    private static final byte MATCH_EXACT = 0;
    private static final byte MATCH_DEFAULT = 1;
    private static final byte MATCH_ANY = 2;

    private final Supplier<MetadataImage> image;

    DescribeClientQuotasHandler(Supplier<MetadataImage> image) {
        this.image = image;
    }

    @Override
    public void handle(
            RequestContext context, DescribeClientQuotasRequest request, Consumer<DescribeClientQuotasResponse> reply) {
        Predicate<Map<String, String>> filter;
        try {
            filter = filter(request);
        } catch (InvalidQuotaException e) {
            // Kafka takes an unknown entity type for one of a later version.
            boolean isUnknown = request.components().stream()
                    .map(each -> each.entityType())
                    .anyMatch(type -> !type.isEmpty() && !QuotaValidator.TYPES.contains(type));
            reply.accept(error(
                    isUnknown ? ErrorCode.UNSUPPORTED_VERSION : ErrorCode.INVALID_REQUEST,
                    String.valueOf(e.getMessage())));
            return;
        }
        reply.accept(new DescribeClientQuotasResponse()
                .setErrorMessage(null)
                .setEntries(ClientQuotas.of(image.get()).byEntity().entrySet().stream()
                        .filter(quota -> filter.test(quota.getKey().parts()))
                        .map(quota -> entry(quota.getKey(), quota.getValue()))
                        .toList()));
    }

    private static Predicate<Map<String, String>> filter(DescribeClientQuotasRequest request)
            throws InvalidQuotaException {
        Map<String, String> wanted = new HashMap<>();
        Set<String> anyName = new HashSet<>();
        for (var component : request.components()) {
            byte match = component.matchType();
            if (component.match() == null ? match != MATCH_DEFAULT && match != MATCH_ANY : match != MATCH_EXACT) {
                throw new InvalidQuotaException(
                        "A filter needs match type 0 with a name, or match type 1 or 2 without one.");
            }
            QuotaValidator.addPart(wanted, component.entityType(), component.match());
            if (match == MATCH_ANY) {
                anyName.add(component.entityType());
            }
        }
        return parts -> (!request.strict() || parts.size() == wanted.size())
                && wanted.keySet().stream()
                        .allMatch(type -> anyName.contains(type)
                                ? parts.containsKey(type)
                                : Objects.equals(parts.get(type), wanted.get(type)));
    }

    private static DescribeClientQuotasResponse.EntryData entry(QuotaEntity entity, Map<QuotaKey, Double> values) {
        return new DescribeClientQuotasResponse.EntryData()
                .setEntity(entity.parts().entrySet().stream()
                        .map(part -> new DescribeClientQuotasResponse.EntityData()
                                .setEntityType(part.getKey())
                                .setEntityName(QuotaEntity.name(part.getValue())))
                        .toList())
                .setValues(values.entrySet().stream()
                        .map(value -> new DescribeClientQuotasResponse.ValueData()
                                .setKey(value.getKey().keyName())
                                .setValue(value.getValue()))
                        .toList());
    }

    static DescribeClientQuotasResponse error(ErrorCode error, String message) {
        return new DescribeClientQuotasResponse()
                .setErrorCode(error.code())
                .setErrorMessage(message)
                .setEntries(null);
    }
}
