package io.rowlock.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.connector.config.AttributeCheck;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks that {@code docs/reference/connector-attributes.md} lists the current attributes and contract cases.
 * Regenerate the page with {@code -Dtest=AttributesPageTest -Drowlock.docs.write=true}.
 */
class AttributesPageTest {

    private static String table(Direction direction) {
        MarkdownTable table = new MarkdownTable("attribute", "default", "meaning");
        AttributeCheck.ATTRIBUTES.stream()
                .filter(each -> each.direction() == direction)
                .forEach(each -> table.row("`" + each.name() + "`", defaultOf(each), each.description()));
        return table.toString();
    }

    private static String defaultOf(ConnectorAttribute attribute) {
        String value = attribute.defaultValue();
        return value.equals(ConnectorAttribute.NO_VALUE) || value.isEmpty() ? "" : "`" + value + "`";
    }

    @Test
    void thePageListsAttributesAndCases() {
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("attributes", table(Direction.INCOMING_AND_OUTGOING));
        parts.put("outgoing-attributes", table(Direction.OUTGOING));
        parts.put("incoming-attributes", table(Direction.INCOMING));
        parts.put("contract-cases", ContractCases.list());
        GeneratedParts page =
                new GeneratedParts(ProjectLayout.root().resolve("docs/reference/connector-attributes.md"));
        String expected = page.with(parts);
        if (Boolean.getBoolean("rowlock.docs.write")) {
            page.write(expected);
        } else {
            assertThat(page.text())
                    .as("regenerate the page with -Dtest=AttributesPageTest -Drowlock.docs.write=true")
                    .isEqualTo(expected);
        }
    }
}
