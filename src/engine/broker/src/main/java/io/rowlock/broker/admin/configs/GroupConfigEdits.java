package io.rowlock.broker.admin.configs;

import io.rowlock.broker.admin.configs.ConfigAlteration.Outcome;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.GroupOverrides;
import io.rowlock.broker.cluster.store.ConfigChange.Decision;
import io.rowlock.protocol.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Applies the GROUP resources of one alter-config request in a metadata transaction. */
final class GroupConfigEdits {

    private GroupConfigEdits() {}

    /** Returns the error for a group id that cannot have settings, or null. */
    static @Nullable Outcome checkName(String groupId) {
        if (groupId.isEmpty()) {
            return Outcome.invalidRequest("Default group resources are not allowed.");
        }
        if (groupId.indexOf('\0') >= 0
                || groupId.getBytes(StandardCharsets.UTF_8).length > GroupOverrides.MAX_GROUP_ID_BYTES) {
            return Outcome.invalidRequest("The id of a group with settings must have at most "
                    + GroupOverrides.MAX_GROUP_ID_BYTES + " bytes and no NUL character.");
        }
        return null;
    }

    /** Returns one outcome per alteration. Each names a different group. */
    static List<Outcome> apply(
            EntryEditor entries, ConfigEdits edits, List<ConfigAlteration> alterations, boolean validateOnly) {
        GroupOverrides current = GroupOverrides.of(entries);
        int valueCount = current.valueCount();
        Map<String, Map<String, String>> changed = new HashMap<>();
        List<Outcome> outcomes = new ArrayList<>();
        for (ConfigAlteration alteration : alterations) {
            Map<String, String> before = current.valuesOf(alteration.name());
            Decision decision = edits.ofGroup(alteration, before);
            if (decision instanceof Decision.Reject rejection) {
                outcomes.add(new Outcome(rejection.error(), rejection.message()));
                continue;
            }
            Map<String, String> after = ((Decision.Replace) decision).configs();
            int added = after.size() - before.size();
            if (valueCount + added > GroupOverrides.MAX_VALUES) {
                outcomes.add(new Outcome(
                        ErrorCode.POLICY_VIOLATION,
                        "All groups together can have at most " + GroupOverrides.MAX_VALUES + " settings."));
            } else {
                valueCount += added;
                changed.put(alteration.name(), after);
                outcomes.add(Outcome.DONE);
            }
        }
        if (!validateOnly) {
            GroupOverrides.replace(entries, changed);
        }
        return outcomes;
    }
}
