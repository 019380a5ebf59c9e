package io.rowlock.node.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.cluster.state.ClusterEvent;
import io.rowlock.broker.cluster.state.Effect;
import io.rowlock.broker.cluster.state.EntryPolicy;
import io.rowlock.broker.cluster.state.StateKind;
import io.rowlock.protocol.declaration.ObjectKind;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StateTableTest {
    private static final Pattern DECLARATION = Pattern.compile("new EntryKind<>\\(\\s*([^,]+),");

    @Test
    void everyEntryKindBelongsToOneKindOfState() throws IOException {
        List<String> declared = new ArrayList<>();
        for (Path source : sources()) {
            DECLARATION
                    .matcher(Files.readString(source))
                    .results()
                    .forEach(found -> declared.add(found.group(1).replace("\"", "")));
        }
        assertThat(declared.remove("owned- + kind.label()")).isTrue();
        Stream.of(ObjectKind.values())
                .filter(kind -> kind != ObjectKind.DATABASE)
                .forEach(kind -> declared.add("owned-" + kind.label()));

        assertThat(Stream.of(StateKind.values()).flatMap(kind -> kind.entries().keySet().stream()))
                .as("the entry kinds in StateKind")
                .containsExactlyInAnyOrderElementsOf(declared);
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path root : ProjectLayout.mainSources()) {
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(Files::isRegularFile).forEach(sources::add);
            }
        }
        return sources;
    }

    @Test
    void anUnknownKindCountsAsRights() {
        assertThat(EntryPolicy.of("of-a-later-release")).isEqualTo(EntryPolicy.RIGHTS);
    }

    @Test
    void theManualHasTheEffectOfEveryEventOnEveryKind() {
        GeneratedParts page = new GeneratedParts(ProjectLayout.root().resolve("docs/reference/guarantees.md"));
        String expected = page.with("events", table());
        if (Boolean.getBoolean("rowlock.docs.write")) {
            page.write(expected);
        } else {
            assertThat(page.text())
                    .as("regenerate it with -Drowlock.docs.write=true")
                    .isEqualTo(expected);
        }
    }

    /** Has a row for each effect with details, in the order of their first events. */
    private static String table() {
        MarkdownTable table = new MarkdownTable("state", "event", "outcome", "details");
        for (StateKind kind : StateKind.values()) {
            List<Effect> described = Stream.of(ClusterEvent.values())
                    .map(kind::after)
                    .distinct()
                    .filter(effect -> !effect.details().isEmpty())
                    .toList();
            String state = "**" + kind.title() + "**";
            for (Effect effect : described) {
                String events = effect.events().stream()
                        .sorted()
                        .map(ClusterEvent::title)
                        .collect(Collectors.joining(", "));
                table.row(state, events, effect.outcome().name().toLowerCase(Locale.ROOT), effect.details());
                state = "";
            }
        }
        return table.toString();
    }
}
