package io.rowlock.broker.admin.configs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.admin.configs.ConfigAlteration.Outcome;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.store.ConfigChange.Decision.Reject;
import io.rowlock.broker.telemetry.Subscription;
import io.rowlock.broker.telemetry.Subscriptions;
import io.rowlock.protocol.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies the CLIENT_METRICS resources of one alter-config request in a metadata transaction. */
final class SubscriptionEdits {

    private SubscriptionEdits() {}

    /** Returns the error for a name that no subscription can have, or null. */
    static @Nullable Outcome checkName(String name) {
        boolean valid =
                !name.isEmpty() && name.indexOf(0) < 0 && name.getBytes(UTF_8).length <= Subscriptions.MAX_NAME_BYTES;
        return valid
                ? null
                : Outcome.invalidRequest("The name of a subscription must have 1 to " + Subscriptions.MAX_NAME_BYTES
                        + " bytes and no NUL character.");
    }

    /** Returns one outcome per alteration. Each names a different subscription. */
    static List<Outcome> apply(EntryEditor entries, List<ConfigAlteration> alterations, boolean validateOnly) {
        Subscriptions current = Subscriptions.in(entries);
        int count = current.names().size();
        List<Outcome> outcomes = new ArrayList<>();
        for (ConfigAlteration alteration : alterations) {
            Map<String, String> before = current.valuesOf(alteration.name());
            Map<String, String> next = alteration.replacesAll() ? new TreeMap<>() : new TreeMap<>(before);
            Reject rejection = ConfigEdits.applyAll(alteration, Subscription::setting, next);
            int added = Integer.signum(next.size()) - Integer.signum(before.size());
            Outcome outcome = rejection != null
                    ? new Outcome(rejection.error(), rejection.message())
                    : decide(next, count + added);
            outcomes.add(outcome);
            if (outcome.error() == ErrorCode.NONE) {
                count += added;
                if (!validateOnly && !next.equals(before)) {
                    Subscriptions.replace(entries, alteration.name(), next);
                }
            }
        }
        return outcomes;
    }

    private static Outcome decide(Map<String, String> values, int count) {
        if (count > Subscriptions.MAX_COUNT) {
            return new Outcome(
                    ErrorCode.POLICY_VIOLATION,
                    "A cluster can have at most " + Subscriptions.MAX_COUNT + " client metrics subscriptions.");
        }
        try {
            Subscription.of(values);
        } catch (Subscription.InvalidException e) {
            return new Outcome(e.error(), e.getMessage());
        }
        return Outcome.DONE;
    }
}
