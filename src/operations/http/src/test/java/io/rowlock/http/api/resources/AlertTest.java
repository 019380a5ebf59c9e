package io.rowlock.http.api.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.alert.AlertKind;
import io.rowlock.testkit.project.ProjectLayout;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlertTest {
    @ParameterizedTest
    @ValueSource(strings = {"docs/manage/troubleshooting.md", "src/operations/http/src/main/resources/openapi.yaml"})
    void everyKindOfProblemIsDocumented(String file) {
        assertThat(ProjectLayout.root().resolve(file))
                .content()
                .contains(Stream.of(AlertKind.values())
                        .filter(kind -> kind.severity() != AlertKind.Severity.RISK)
                        .map(AlertKind::label)
                        .toList());
    }
}
