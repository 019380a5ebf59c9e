package io.rowlock.cli.declaration;

import io.rowlock.cli.yaml.Field;
import io.rowlock.ports.DidYouMean;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the resources of other tools. A doubtful one is not foreign, because skipping a misspelled KafkaUser would delete the user. */
final class ForeignKinds {

    private static final Pattern STRIMZI_KINDS =
            Pattern.compile("kafka(bridge|connect|connector|connects2i|mirrormaker2?|nodepool|rebalance)?(list)?");

    private ForeignKinds() {}

    /** @param ownKinds the kinds that Rowlock reads */
    static boolean isForeign(Field resource, Stream<String> ownKinds) {
        String kind = resource.get("kind").nameOr("").toLowerCase(Locale.ROOT);
        String api = resource.get("apiVersion").nameOr("").toLowerCase(Locale.ROOT);
        if (kind.isEmpty() || api.isEmpty() || api.startsWith("rowlock")) {
            return false;
        }
        if (api.startsWith("kafka.strimzi")) {
            return STRIMZI_KINDS.matcher(kind).matches();
        }
        // Operators of PostgreSQL have a kind Database too.
        boolean mayBeRowlocks =
                DidYouMean.nearest(api, List.of(Vocabulary.ROWLOCK_API)).isPresent();
        List<String> ofSimilarLength = ownKinds.filter(own -> mayBeRowlocks || !own.equals(Vocabulary.DATABASE))
                .filter(own -> Math.abs(own.length() - kind.length()) <= 1)
                .map(own -> own.toLowerCase(Locale.ROOT))
                .toList();
        return DidYouMean.nearest(kind, ofSimilarLength).isEmpty();
    }
}
