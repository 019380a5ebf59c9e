package io.rowlock.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.protocol.message.DescribeProblemsResponse.DescribedProblem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemGroupTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lease-lost@1 lease-lost@2 task-failing@2 data-loss@-1    | lease-lost@1[lease-lost@2, task-failing@2] data-loss@-1[]
        under-min-isr@1 scrub-overdue@1 node-down@2 node-down@3  | node-down@2[under-min-isr@1] scrub-overdue@1[] node-down@3[]
        disk-full@1 node-demoted@1 node-demoted@2 task-failing@3 | disk-full@1[node-demoted@1] node-demoted@2[] task-failing@3[]
        wrong-address@2 wrong-address@3 connection-limit@2       | connection-limit@2[wrong-address@2] wrong-address@3[]
        outbox-failing@1 outbox-failing@2                        | outbox-failing@1[outbox-failing@2]
        """)
    void consequencesAreListedBelowTheirCause(String problems, String listing) {
        List<DescribedProblem> all = Stream.of(problems.split(" "))
                .map(each -> each.split("@"))
                .map(each -> new DescribedProblem().setKind(each[0]).setNode(Integer.parseInt(each[1])))
                .toList();

        assertThat(ProblemGroup.of(all).stream()
                        .map(group -> name(group.cause())
                                + group.consequences().stream()
                                        .map(ProblemGroupTest::name)
                                        .toList())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(listing);
    }

    private static String name(DescribedProblem problem) {
        return problem.kind() + "@" + problem.node();
    }
}
