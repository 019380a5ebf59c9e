package io.rowlock.broker.cluster.link;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A link to another cluster. Its topics carry their own state, as {@link LinkedTopic}.
 *
 * @param sourceClusterId the cluster that the source's addresses led to when the link was created
 * @param settings by the names of {@code LinkSettingNames}. They include credentials
 */
public record LinkDefinition(String name, Mode mode, String sourceClusterId, Map<String, String> settings) {

    private static final Layout<String> KEY = Layout.of("link", TEXT);

    private static final Layout<LinkDefinition> VALUE = Layout.of(f -> new LinkDefinition(
            f.key(KEY, LinkDefinition::name),
            f.field("mode", FieldType.label(Mode.class), LinkDefinition::mode),
            f.field("sourceClusterId", TEXT, LinkDefinition::sourceClusterId),
            f.map(Layout.pair("setting", TEXT, "value", TEXT), LinkDefinition::settings)));

    /** By name. */
    public static final EntryKind<SortedMap<String, LinkDefinition>> STORED =
            new EntryKind<>("link", rows -> VALUE.decodeSorted(KEY, rows));

    /** What the link does as a whole. */
    public enum Mode {
        RUNNING,
        PAUSED,
        /** Takes no new topics, ACLs or schemas. Group offsets still follow, for consumers that move late. */
        PROMOTED,
        /** Never contacts the source. */
        FAILED_OVER;

        public String label() {
            return FieldType.labelOf(this);
        }

        /** Whether the source still decides which topics, ACLs and schemas exist. */
        public boolean followsSource() {
            return this == RUNNING || this == PAUSED;
        }
    }

    public LinkDefinition {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    public static SortedMap<String, LinkDefinition> in(MetadataImage image) {
        return image.entries().get(STORED);
    }

    /** Returns the entries with links that have neither an address nor credentials, and so cannot reach their sources. */
    public static MetadataEntries withoutSettings(MetadataEntries entries) {
        List<LinkDefinition> links = entries.get(STORED).values().stream()
                .map(each -> new LinkDefinition(each.name, each.mode, each.sourceClusterId, Map.of()))
                .toList();
        return entries.update(STORED.name(), VALUE.encodeAll(links), Set.of());
    }

    public LinkDefinition with(Mode next) {
        return new LinkDefinition(name, next, sourceClusterId, settings);
    }

    /** Adds this link, or replaces the one with its name. */
    public void storeIn(EntryEditor entries) {
        entries.update(STORED, VALUE.encodeAll(List.of(this)), Set.of());
    }

    /** Shows no setting. */
    @Override
    public String toString() {
        return "link " + name;
    }
}
