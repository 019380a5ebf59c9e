package io.rowlock.broker.link.control;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.GroupOverrides;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.config.InvalidSettingException;
import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.SourceGroupSettings;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One comparison of the settings of a link's groups with the source's. It copies what has changed in the source since the last one, so a value that an operator sets here stays until then.
 */
final class GroupSettingsSync {
    private record Key(String link, String group) {}

    private static final Layout<Key> KEY =
            Layout.of(f -> new Key(f.field("link", TEXT, Key::link), f.field("groupId", TEXT, Key::group)));

    /** As {@code name=value}. The value may be empty, or contain the separator. */
    private static final FieldType<Map.Entry<String, String>> SETTING = new FieldType<>(
            text -> Map.entry(text.substring(0, text.indexOf('=')), text.substring(text.indexOf('=') + 1)),
            setting -> setting.getKey() + "=" + setting.getValue());

    private static final Layout<Map<String, String>> VALUE =
            Layout.of(f -> f.map(Layout.of("setting", SETTING), all -> all));

    /** The source's values at the last comparison. */
    private static final EntryKind<Map<List<String>, List<String>>> SEEN =
            new EntryKind<>("link-group-config", rows -> rows);

    private final LinkEnvironment node;
    private final LinkClient client;
    private final Set<String> shareGroups;
    private final String link;
    private final List<LinkFinding> findings = new ArrayList<>();

    GroupSettingsSync(LinkEnvironment node, LinkClient client, Set<String> shareGroups) {
        this.node = node;
        this.client = client;
        this.shareGroups = shareGroups;
        this.link = client.definition().name();
    }

    static void forget(EntryEditor entries, String link) {
        entries.update(
                SEEN,
                Map.of(),
                entries.get(SEEN).keySet().stream()
                        .filter(key -> KEY.decode(key).link.equals(link))
                        .collect(Collectors.toSet()));
    }

    /** @param dryRun whether to report only, without a change */
    CompletionStage<List<LinkFinding>> run(boolean dryRun) {
        if (!client.definition().mode().followsSource()) {
            return CompletableFuture.completedFuture(List.of());
        }
        Set<String> known = new HashSet<>(shareGroups);
        node.image().entries().get(SEEN).keySet().stream()
                .filter(key -> KEY.decode(key).link.equals(link))
                .forEach(key -> known.add(KEY.decode(key).group));
        return SourceGroupSettings.read(client, known)
                .thenCompose(source -> {
                    Map<String, Map<String, String>> changed = compare(source);
                    return dryRun || changed.isEmpty()
                            ? CompletableFuture.<Void>completedFuture(null)
                            : node.metadata().updateEntries(entries -> store(entries, changed));
                })
                .thenApply(done -> findings);
    }

    /** Returns the source's values of the groups that need a change. */
    private Map<String, Map<String, String>> compare(SourceGroupSettings source) {
        if (source.listDenied() && !client.settings().groups().isLiteral()) {
            findings.add(
                    Findings.note(
                            Findings.HIDDEN_GROUPS,
                            "only the settings of named groups and of active share groups are copied. For all, grant the link's user DescribeConfigs on the cluster and on the groups"));
        }
        // Other groups' settings do not decide which records they get.
        source.failed()
                .forEach((group, cause) ->
                        findings.add(Findings.note(Findings.group(group), "its settings are not copied: " + cause)
                                .setBlocking(shareGroups.contains(group))));
        Map<String, Map<String, String>> changed = new TreeMap<>();
        Map<String, Map<String, String>> all = new TreeMap<>(source.values());
        GroupOverrides.of(node.image()).groupIds().stream()
                .filter(client.settings().groups())
                .filter(group -> !source.listDenied() && !source.failed().containsKey(group))
                .forEach(group -> all.putIfAbsent(group, Map.of()));
        all.forEach((group, values) -> {
            Map<String, String> usable = usable(group, values);
            if (!usable.equals(seen(node.image().entries().get(SEEN), group))) {
                changed.put(group, usable);
            } else if (!GroupOverrides.of(node.image()).valuesOf(group).equals(usable)) {
                findings.add(Findings.note(Findings.group(group), "its settings here differ from the source's"));
            }
        });
        if (GroupOverrides.of(node.image()).valueCount()
                        + changed.values().stream().mapToInt(Map::size).sum()
                > GroupOverrides.MAX_VALUES) {
            throw LinkException.invalid("all groups together can have at most " + GroupOverrides.MAX_VALUES
                    + " settings. Select fewer groups");
        }
        return changed;
    }

    private Map<String, String> usable(String group, Map<String, String> values) {
        Map<String, String> rest = new TreeMap<>(values);
        if (!rest.isEmpty()
                && (group.indexOf(0) >= 0 || group.getBytes(UTF_8).length > GroupOverrides.MAX_GROUP_ID_BYTES)) {
            findings.add(Findings.uncopied(Findings.group(group), "a group with this name cannot have settings here"));
            rest.clear();
        }
        while (!rest.isEmpty()) {
            try {
                return node.settings().get().groupDefaults().accept(rest);
            } catch (InvalidSettingException e) {
                boolean alone = rest.remove(e.settingName()) != null;
                findings.add(Findings.uncopied(
                        Findings.group(group),
                        (alone ? "a setting is" : "its settings are") + " not copied: " + e.getMessage()));
                if (!alone) {
                    rest.clear();
                }
            }
        }
        return rest;
    }

    private Map<String, String> seen(Map<List<String>, List<String>> rows, String group) {
        return VALUE.find(rows, key(group)).orElse(Map.of());
    }

    private List<String> key(String group) {
        return KEY.encode(new Key(link, group));
    }

    private void store(EntryEditor entries, Map<String, Map<String, String>> changed) {
        LinkDefinition stored = entries.get(LinkDefinition.STORED).get(link);
        if (stored == null || !stored.mode().followsSource()) {
            return;
        }
        Map<String, Map<String, String>> merged = new HashMap<>();
        Map<List<String>, List<String>> put = new HashMap<>();
        Set<List<String>> removed = new HashSet<>();
        changed.forEach((group, values) -> {
            Map<String, String> before = seen(entries.get(SEEN), group);
            Map<String, String> local = new HashMap<>(GroupOverrides.of(entries).valuesOf(group));
            Stream.concat(before.keySet().stream(), values.keySet().stream())
                    .filter(name -> !Objects.equals(before.get(name), values.get(name)))
                    .forEach(name -> local.compute(name, (same, value) -> values.get(name)));
            merged.put(group, local);
            if (values.isEmpty()) {
                removed.add(key(group));
            } else {
                put.put(key(group), VALUE.encode(values));
            }
        });
        GroupOverrides.replace(entries, merged);
        entries.update(SEEN, put, removed);
    }
}
