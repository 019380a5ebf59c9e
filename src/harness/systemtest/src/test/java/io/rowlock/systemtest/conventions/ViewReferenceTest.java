package io.rowlock.systemtest.conventions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rowlock.systemtest.SharedBroker;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.docs.GeneratedParts;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that {@code docs/reference/sql-views.md} has the SQL comments of every public view and of its columns. To update
 * the page, run this test with {@code -Drowlock.docs.write=true}. A new view first needs a heading there, followed by an
 * empty generated part with the view's name.
 */
@ExtendWith(SharedBroker.class)
class ViewReferenceTest {
    /** The names of public views start with {@code v_}. */
    private static final String COLUMNS = """
            SELECT relname, coalesce(obj_description(attrelid, 'pg_class'), ''), attname,
                replace(format_type(atttypid, NULL), 'timestamp with time zone', 'timestamptz'),
                coalesce(col_description(attrelid, attnum), '')
            FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid
            WHERE relnamespace = 'rowlock'::regnamespace AND relkind = 'v' AND starts_with(relname, 'v_')
            ORDER BY relname, attnum""";

    private record Column(String view, String viewComment, String name, String type, String comment) {}

    @Test
    void everyViewAndColumnHasAComment(ServerProcess server) throws SQLException {
        assertThat(columns(server))
                .isNotEmpty()
                .filteredOn(column ->
                        column.viewComment().isEmpty() || column.comment().isEmpty())
                .as("add the missing comments to a file in io/rowlock/sql/comments")
                .isEmpty();
    }

    @Test
    void thePageHasTheCommentsOfEveryView(ServerProcess server) throws SQLException {
        Map<String, String> parts = new HashMap<>();
        columns(server).stream()
                .collect(Collectors.groupingBy(Column::view))
                .forEach((view, columns) -> parts.put(view, describe(columns)));

        GeneratedParts page = new GeneratedParts(ProjectLayout.root().resolve("docs/reference/sql-views.md"));
        String expected = page.with(parts);
        if (Boolean.getBoolean("rowlock.docs.write")) {
            page.write(expected);
        } else {
            assertThat(page.text())
                    .as("regenerate the page with -Dtest=ViewReferenceTest -Drowlock.docs.write=true")
                    .isEqualTo(expected);
        }
    }

    private static String describe(List<Column> columns) {
        MarkdownTable table = new MarkdownTable("column", "type", "meaning");
        columns.forEach(column -> table.row("`" + column.name() + "`", column.type(), column.comment()));
        return columns.get(0).viewComment() + "\n\n" + table;
    }

    private static List<Column> columns(ServerProcess server) throws SQLException {
        assumeTrue(server instanceof RowlockProcess, "Kafka has no database");
        List<Column> columns = new ArrayList<>();
        try (Connection connection = ((RowlockProcess) server).postgres().connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(COLUMNS)) {
            while (rows.next()) {
                columns.add(new Column(
                        rows.getString(1), rows.getString(2), rows.getString(3), rows.getString(4), rows.getString(5)));
            }
        }
        return columns;
    }
}
