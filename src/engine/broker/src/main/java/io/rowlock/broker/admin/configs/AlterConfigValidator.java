package io.rowlock.broker.admin.configs;

import io.rowlock.broker.admin.configs.ConfigAlteration.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Validates an alter-config request without reading the current settings. Uses Kafka's order of checks, errors and
 * messages.
 */
final class AlterConfigValidator {

    private record Resource(byte type, String name) {}

    private AlterConfigValidator() {}

    /** Returns the error for each alteration, or null for a valid one. */
    static List<@Nullable Outcome> validate(List<ConfigAlteration> alterations) {
        Map<Resource, Integer> times = new HashMap<>();
        alterations.forEach(
                alteration -> times.merge(new Resource(alteration.type(), alteration.name()), 1, Integer::sum));
        List<@Nullable Outcome> outcomes = new ArrayList<>(alterations.size());
        for (ConfigAlteration alteration : alterations) {
            boolean once = times.getOrDefault(new Resource(alteration.type(), alteration.name()), 0) == 1;
            outcomes.add(once ? check(alteration) : Outcome.invalidRequest("Each resource must appear at most once."));
        }
        return outcomes;
    }

    private static @Nullable Outcome check(ConfigAlteration alteration) {
        Set<String> names = new HashSet<>();
        if (!alteration.ops().stream().allMatch(op -> names.add(op.name()))) {
            return Outcome.invalidRequest("Error due to duplicate config keys");
        }
        String nulls = alteration.ops().stream()
                .filter(op -> op.operation() != ConfigOp.DELETE && op.value() == null)
                .map(ConfigOp::name)
                .collect(Collectors.joining(", "));
        if (!nulls.isEmpty()) {
            return Outcome.invalidRequest("Null value not supported for : " + nulls);
        }
        return switch (alteration.type()) {
            case ResourceTypes.TOPIC, ResourceTypes.BROKER, ResourceTypes.GROUP, ResourceTypes.CLIENT_METRICS ->
                unknownOperation(alteration);
            // Kafka's AlterConfigs does not support the BROKER_LOGGER resource.
            case ResourceTypes.BROKER_LOGGER -> alteration.replacesAll() ? unknownType(alteration) : null;
            default -> unknownType(alteration);
        };
    }

    private static Outcome unknownType(ConfigAlteration alteration) {
        return Outcome.invalidRequest("Unknown resource type " + alteration.type());
    }

    private static @Nullable Outcome unknownOperation(ConfigAlteration alteration) {
        return alteration.ops().stream()
                .filter(op -> !op.isKnown())
                .findFirst()
                .map(op -> Outcome.invalidRequest("Unknown operations type " + op.operation()))
                .orElse(null);
    }
}
