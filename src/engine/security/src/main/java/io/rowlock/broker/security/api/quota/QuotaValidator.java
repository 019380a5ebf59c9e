package io.rowlock.broker.security.api.quota;

import io.rowlock.broker.access.quota.ClientQuotas;
import io.rowlock.broker.access.quota.QuotaEntity;
import io.rowlock.broker.access.quota.QuotaKey;
import io.rowlock.protocol.message.AlterClientQuotasRequest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the entities and values of quota requests, as Kafka does. */
public final class QuotaValidator {

    static final Set<String> TYPES = Set.of(QuotaEntity.USER, QuotaEntity.CLIENT_ID, QuotaEntity.IP);

    /** Two names fit into the key of an entry. */
    static final int MAX_NAME_BYTES = 900;

    private QuotaValidator() {}

    public static ClientQuotas.Alteration alteration(AlterClientQuotasRequest.EntryData entry)
            throws InvalidQuotaException {
        Map<String, String> parts = new HashMap<>();
        for (var part : entry.entity()) {
            addPart(parts, part.entityType(), part.entityName());
        }
        if (parts.isEmpty()) {
            throw new InvalidQuotaException("A quota needs a user, a client id or an IP address.");
        }
        Map<QuotaKey, Double> values = new EnumMap<>(QuotaKey.class);
        Set<QuotaKey> removed = EnumSet.noneOf(QuotaKey.class);
        for (var op : entry.ops()) {
            QuotaKey key = key(op.key(), parts.containsKey(QuotaEntity.IP));
            if (values.containsKey(key) || removed.contains(key)) {
                throw new InvalidQuotaException("Quota " + key.keyName() + " is listed twice.");
            }
            if (op.remove()) {
                removed.add(key);
            } else {
                values.put(key, value(key, op.value()));
            }
        }
        // Release 1.0.0 has stored quotas with an empty name, so a removal is valid.
        if (parts.containsValue(QuotaEntity.part("")) && (removed.isEmpty() || !values.isEmpty())) {
            throw new InvalidQuotaException(
                    "The user or client id of a quota cannot be empty. Write a name, or set the default quota.");
        }
        return new ClientQuotas.Alteration(QuotaEntity.of(parts), values, removed);
    }

    /** @param name null for the default */
    static void addPart(Map<String, String> parts, String type, @Nullable String name) throws InvalidQuotaException {
        if (!TYPES.contains(type)) {
            throw new InvalidQuotaException("The entity type of a quota must be user, client-id or ip.");
        }
        if (parts.put(type, QuotaEntity.part(name == null ? null : name(type, name))) != null) {
            throw new InvalidQuotaException("The entity type " + type + " is listed twice.");
        }
        if (parts.size() > 1 && parts.containsKey(QuotaEntity.IP)) {
            throw new InvalidQuotaException("An IP address cannot be combined with a user or a client id.");
        }
    }

    private static String name(String type, String name) throws InvalidQuotaException {
        if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES || name.indexOf('\0') >= 0) {
            throw new InvalidQuotaException(
                    "The name of a " + type + " must have at most " + MAX_NAME_BYTES + " bytes, and no NUL character.");
        }
        String canonical = type.equals(QuotaEntity.IP) ? QuotaEntity.canonicalIp(name) : name;
        if (canonical == null) {
            throw new InvalidQuotaException(name + " is not an IP address. Host names are not resolved.");
        }
        return canonical;
    }

    private static QuotaKey key(String name, boolean forIp) throws InvalidQuotaException {
        List<QuotaKey> allowed = Arrays.stream(QuotaKey.values())
                .filter(key -> forIp == (key == QuotaKey.CONNECTION_CREATION_RATE))
                .toList();
        return QuotaKey.named(name)
                .filter(allowed::contains)
                .orElseThrow(() -> new InvalidQuotaException("Invalid quota key. This entity can have "
                        + allowed.stream().map(QuotaKey::keyName).toList() + "."));
    }

    private static double value(QuotaKey key, double value) throws InvalidQuotaException {
        if (!(value > 0 && value <= (double) Long.MAX_VALUE)) {
            throw new InvalidQuotaException(
                    "Quota " + key.keyName() + " must be greater than 0 and below 2^63, but is " + value + ".");
        }
        if (key == QuotaKey.CONNECTION_CREATION_RATE && value > Integer.MAX_VALUE) {
            throw new InvalidQuotaException("Quota " + key.keyName() + " must be below 2^31, but is " + value + ".");
        }
        if (key.isIntegral() && value != Math.rint(value)) {
            throw new InvalidQuotaException(
                    "Quota " + key.keyName() + " must be a whole number, but is " + value + ".");
        }
        return value;
    }
}
