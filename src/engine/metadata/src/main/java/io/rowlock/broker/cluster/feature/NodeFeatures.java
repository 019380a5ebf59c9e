package io.rowlock.broker.cluster.feature;

import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.FieldType;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataEntries;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.image.NodeInfo;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The features that a node declares when it registers. */
public record NodeFeatures(FeatureLevels supported, FeatureUpgrade upgrade) {

    /** This release with its default setting. */
    public static final NodeFeatures DEFAULT = new NodeFeatures(FeatureLevels.SUPPORTED, FeatureUpgrade.AUTO);

    /** Stands for a registration that declared nothing, as those of release 0.0.1. */
    private static final NodeFeatures UNDECLARED = new NodeFeatures(FeatureLevels.NONE, FeatureUpgrade.AUTO);

    /** An entry's value. Its texts are parsed only if the broker epoch is current. */
    private record Declaration(long brokerEpoch, String upgrade, List<String> features) {}

    private static final FieldType<Map.Entry<String, Integer>> FEATURE =
            FieldType.joined('=', Layout.pair("name", TEXT, "level", INT));

    private static final Layout<Declaration> VALUE = Layout.of(f -> new Declaration(
            f.field("brokerEpoch", LONG, Declaration::brokerEpoch),
            f.field("upgrade", TEXT, Declaration::upgrade),
            f.rest("feature", TEXT, Declaration::features)));

    /** By node id. The trigger on {@code rowlock.node} and the view {@code v_node_features} read it too. */
    public static final EntryKind<Map<List<String>, List<String>>> DECLARED =
            new EntryKind<>("node-features", rows -> rows);

    /** A declaration holds only for its broker epoch: the node may have registered again with an older release. */
    public static NodeFeatures of(NodeInfo node, EntryEditor entries) {
        return decode(node.id(), node.brokerEpoch(), entries.get(DECLARED));
    }

    public static NodeFeatures of(NodeInfo node, MetadataImage image) {
        return of(node.id(), node.brokerEpoch(), image.entries());
    }

    public static NodeFeatures of(int nodeId, long brokerEpoch, MetadataEntries entries) {
        return decode(nodeId, brokerEpoch, entries.get(DECLARED));
    }

    private static NodeFeatures decode(int nodeId, long brokerEpoch, Map<List<String>, List<String>> declared) {
        Declaration value = VALUE.find(declared, NodeInfo.KEY.encode(nodeId)).orElse(null);
        if (value == null || value.brokerEpoch != brokerEpoch) {
            return UNDECLARED;
        }
        Map<String, Integer> levels = value.features.stream()
                .map(FEATURE::parse)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        return new NodeFeatures(new FeatureLevels(levels), FeatureUpgrade.valueOf(value.upgrade));
    }

    /** Whether {@code entries} has a registration that was made after those in {@code other}, or of a node that it lacks. */
    public static boolean hasLaterRegistration(MetadataEntries entries, MetadataEntries other) {
        return entries.get(DECLARED).entrySet().stream().anyMatch(row -> {
            List<String> known = other.get(DECLARED).get(row.getKey());
            return known == null || VALUE.decode(known).brokerEpoch < VALUE.decode(row.getValue()).brokerEpoch;
        });
    }

    List<String> encode(long brokerEpoch) {
        List<String> features =
                supported.byName().entrySet().stream().map(FEATURE::format).toList();
        return VALUE.encode(new Declaration(brokerEpoch, upgrade.name(), features));
    }
}
