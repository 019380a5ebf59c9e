package io.rowlock.broker.link.acl;

import static io.rowlock.broker.cluster.image.FieldType.LONG;
import static io.rowlock.broker.cluster.image.FieldType.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The DENY rules for topics that a link's source has removed lately. An operator may delete a topic's ACLs before the topic. The copy keeps the records, and so needs these rules again.
 */
public record RemovedDenies(String link, long nowMillis) {
    private record Removal(long atMillis, List<String> aclKey) {}

    private static final Layout<Map.Entry<String, String>> KEY = Layout.pair("link", TEXT, "aclId", TEXT);

    private static final Layout<Removal> VALUE = Layout.of(
            f -> new Removal(f.field("removedAt", LONG, Removal::atMillis), f.rest("aclKey", TEXT, Removal::aclKey)));

    private static final EntryKind<Map<List<String>, List<String>>> STORED =
            new EntryKind<>("link-removed-deny", rows -> rows);

    private static final long KEPT_MILLIS = Duration.ofDays(1).toMillis();

    public static void forget(EntryEditor entries, String link) {
        new RemovedDenies(link, Long.MAX_VALUE).add(entries, List.of());
    }

    /** The rules for exactly these topics. A prefix would also cover topics for which the source has lifted it. */
    Stream<Acl> protecting(MetadataImage image, Set<String> topics) {
        return own(image.entries().get(STORED))
                .filter(row -> !hasExpired(row.getValue()))
                .map(row -> Acl.fromKey(VALUE.decode(row.getValue()).aclKey))
                .flatMap(acl -> topics.stream()
                        .filter(acl::covers)
                        .map(topic -> new Acl(
                                ResourceType.TOPIC,
                                PatternType.LITERAL,
                                topic,
                                acl.principal(),
                                acl.host(),
                                acl.operation(),
                                Permission.DENY)))
                .filter(acl -> acl.problem() == null);
    }

    /** Also drops the expired ones. */
    void add(EntryEditor entries, List<Acl> removed) {
        Map<List<String>, List<String>> rows = new HashMap<>();
        for (Acl acl : removed) {
            if (acl.permission() == Permission.DENY && acl.resourceType() == ResourceType.TOPIC) {
                String id = UUID.nameUUIDFromBytes(String.join("\0", acl.key()).getBytes(UTF_8))
                        .toString();
                rows.put(KEY.encode(Map.entry(link, id)), VALUE.encode(new Removal(nowMillis, acl.key())));
            }
        }
        entries.update(
                STORED,
                rows,
                own(entries.get(STORED))
                        .filter(row -> hasExpired(row.getValue()))
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()));
    }

    private Stream<Map.Entry<List<String>, List<String>>> own(Map<List<String>, List<String>> rows) {
        return rows.entrySet().stream()
                .filter(row -> KEY.decode(row.getKey()).getKey().equals(link));
    }

    private boolean hasExpired(List<String> value) {
        return nowMillis - VALUE.decode(value).atMillis > KEPT_MILLIS;
    }
}
