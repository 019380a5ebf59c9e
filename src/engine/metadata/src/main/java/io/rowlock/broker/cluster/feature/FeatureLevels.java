package io.rowlock.broker.cluster.feature;

import static io.rowlock.broker.cluster.image.FieldType.INT;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A level for each feature, by name: either the cluster's finalized levels, or the highest that a node supports. */
public record FeatureLevels(Map<String, Integer> byName) {

    public static final FeatureLevels NONE = new FeatureLevels(Map.of());

    /** The highest levels of this release. */
    public static final FeatureLevels SUPPORTED = new FeatureLevels(
            Arrays.stream(Feature.values()).collect(Collectors.toMap(Feature::featureName, Feature::maxLevel)));

    /** The levels of release {@value #FLOOR_RELEASE}. No node of this release serves below them. */
    public static final FeatureLevels FLOOR = new FeatureLevels(Arrays.stream(Feature.values())
            .filter(feature -> feature.floor() > 0)
            .collect(Collectors.toMap(Feature::featureName, Feature::floor)));

    /** The oldest release whose nodes can run beside those of this one. */
    public static final String FLOOR_RELEASE = "1.2.0";

    static final Layout<String> KEY = Layout.of("feature", TEXT);
    static final Layout<Integer> VALUE = Layout.of("level", INT);

    /** The cluster's levels. A feature at level 0 has no entry. */
    public static final EntryKind<FeatureLevels> FINALIZED =
            new EntryKind<>("feature", rows -> new FeatureLevels(VALUE.decodeAll(KEY, rows)));

    public FeatureLevels {
        byName = Collections.unmodifiableMap(new TreeMap<>(byName));
    }

    public static FeatureLevels finalizedIn(MetadataImage image) {
        return image.entries().get(FINALIZED);
    }

    public int level(String name) {
        return byName.getOrDefault(name, 0);
    }

    public boolean isEnabled(Feature feature) {
        return level(feature.featureName()) > 0;
    }

    /** Whether no level is lower than in {@code other}. */
    public boolean includes(FeatureLevels other) {
        return other.above(this).byName.isEmpty();
    }

    /** The levels that are higher than in {@code other}. */
    public FeatureLevels above(FeatureLevels other) {
        Map<String, Integer> higher = new HashMap<>(byName);
        higher.entrySet().removeIf(feature -> feature.getValue() <= other.level(feature.getKey()));
        return new FeatureLevels(higher);
    }

    /** The lower of both levels for each feature. */
    FeatureLevels limitTo(FeatureLevels other) {
        Map<String, Integer> lower = new HashMap<>(byName);
        lower.replaceAll((name, level) -> Math.min(level, other.level(name)));
        return new FeatureLevels(lower);
    }
}
