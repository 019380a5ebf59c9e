package io.rowlock.broker.backup.upload;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.backup.format.PartitionIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row gives the conditions that hold, and those that make no difference. It is tested with every subset of the latter. */
class UploadStateTest {

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            ''         | false
            requested  | true
            outdated   | true
            rewriting  | true
            repairable | true
            chunk      | true
            """)
    void anyWorkStartsATask(String condition, boolean due) {
        Set<String> is = Set.of(condition);

        assertThat(UploadState.isDue(
                        progress(is), is.contains("requested"), is.contains("repairable"), is.contains("chunk")))
                .isEqualTo(due);
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            diverged   | check outdated repairable rewriting | TRIM
            check      | outdated repairable rewriting       | CHECK
            outdated   | repairable rewriting                | REWRITE
            repairable | rewriting                           | REPAIR
            ''         | rewriting                           | TRIM
            """)
    void damageComesBeforeTheTrimUnlessTheLogHasDiverged(String holds, String irrelevant, UploadStep step) {
        assertThat(combinations(holds, irrelevant)).allSatisfy(is -> {
            UploadState state = new UploadState.Started(
                    progress(is), !is.contains("diverged"), is.contains("check"), is.contains("repairable"));
            assertThat(state.next()).isEqualTo(step);
        });
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            outdated | chunk rewriting | NONE
            chunk    | rewriting       | EXTEND
            ''       | rewriting       | NONE
            """)
    void aRepairedIndexIsExtendedUnlessItIsOutdated(String holds, String irrelevant, UploadStep step) {
        assertThat(combinations(holds, irrelevant)).allSatisfy(is -> {
            UploadState state = new UploadState.Repaired(progress(is), is.contains("chunk"));
            assertThat(state.next()).isEqualTo(step);
        });
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            firstChunk | chunk rewriting rewriteDue outdated | TRIM_FIRST_CHUNK
            chunk      | rewriting rewriteDue outdated       | EXTEND
            rewriting  | rewriteDue outdated                 | REWRITE
            rewriteDue | outdated                            | REWRITE
            ''         | outdated                            | NONE
            """)
    void newRecordsComeAfterTheFirstChunkAndBeforeARewrite(String holds, String irrelevant, UploadStep step) {
        assertThat(combinations(holds, irrelevant)).allSatisfy(is -> {
            UploadState state = new UploadState.Trimmed(
                    progress(is), is.contains("firstChunk"), is.contains("chunk"), is.contains("rewriteDue"));
            assertThat(state.next()).isEqualTo(step);
        });
    }

    private static UploadProgress progress(Set<String> is) {
        UploadProgress progress = UploadProgress.of(PartitionIndex.EMPTY, true)
                .withRewrite(is.contains("rewriting") ? PartitionIndex.EMPTY : null);
        return is.contains("outdated") ? progress.outdated(10) : progress;
    }

    private static List<Set<String>> combinations(String holds, String irrelevant) {
        List<Set<String>> all = new ArrayList<>(List.of(Set.of(holds)));
        for (String condition : irrelevant.split(" ", -1)) {
            for (Set<String> without : List.copyOf(all)) {
                List<String> with = new ArrayList<>(without);
                with.add(condition);
                all.add(Set.copyOf(with));
            }
        }
        return all;
    }
}
