package io.rowlock.broker.link.control;

import static io.rowlock.broker.cluster.image.FieldType.TEXT;

import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.image.EntryKind;
import io.rowlock.broker.cluster.image.Layout;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a link could not copy when it last reached its source. It is stored, because a failover may follow a restart of the coordinator. Thread-safe. */
final class LastingFindings {
    private static final Layout<LinkFinding> FINDING = Layout.of(f -> Findings.note(
            f.field("subject", TEXT, LinkFinding::subject), f.field("message", TEXT, LinkFinding::message)));
    private static final Layout<List<LinkFinding>> VALUE = Layout.of(f -> f.pairs(FINDING, all -> all));

    /** By the name of the link. */
    private static final EntryKind<Map<List<String>, List<String>>> STORED =
            new EntryKind<>("link-findings", rows -> rows);

    private static final int FINDINGS_MAX = 20;

    private final LinkEnvironment node;
    private final String link;
    private volatile @Nullable List<LinkFinding> previous;

    LastingFindings(LinkEnvironment node, String link) {
        this.node = node;
        this.link = link;
    }

    static void forget(EntryEditor entries, String link) {
        entries.update(STORED, Map.of(), Set.of(List.of(link)));
    }

    /** Stores the findings once two passes in a row have the same ones, so that a brief failure causes no write. */
    CompletionStage<Void> onPass(List<LinkFinding> all) {
        List<LinkFinding> found = all.stream()
                .filter(each -> each.blocking() || Findings.isAboutHiddenGroups(each))
                .sorted(Comparator.comparing(Findings::text))
                .limit(FINDINGS_MAX)
                .toList();
        List<String> row = VALUE.encode(found).stream()
                .map(text -> text.replace('\0', ' '))
                .toList();
        boolean lasting = found.equals(previous);
        previous = found;
        if (!lasting || row.equals(stored())) {
            return CompletableFuture.completedFuture(null);
        }
        return node.metadata().updateEntries(entries -> {
            if (entries.get(LinkDefinition.STORED).containsKey(link)) {
                entries.update(STORED, Map.of(List.of(link), row), Set.of());
            }
        });
    }

    List<LinkFinding> list() {
        return Stream.concat(
                        VALUE.decode(stored()).stream(),
                        Stream.ofNullable(previous).flatMap(List::stream))
                .map(each -> Findings.blocking(each.subject(), each.message()))
                .distinct()
                .toList();
    }

    private List<String> stored() {
        return node.image().entries().get(STORED).getOrDefault(List.of(link), List.of());
    }
}
