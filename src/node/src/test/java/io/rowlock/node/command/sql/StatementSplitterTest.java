package io.rowlock.node.command.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.node.command.sql.StatementSplitter.Sql;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatementSplitterTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT ';', 'it''s;', '\\'",
                "SELECT E'\\';', e'a''\\';', 'b'",
                "SELECT date'\\'",
                "SELECT 1 AS \"a;\"\"b\"",
                "SELECT 'one;\n\ntwo'",
                "SELECT 1 -- not here;\n+ 2",
                "SELECT /* a; /* b; */ c'; */ 1",
                "DO $$ BEGIN PERFORM 1;\nEND; $$",
                "SELECT $é$ ; $$ ; $é$, $1, a$b$",
                "CREATE RULE r AS ON INSERT TO t DO (SELECT 1; SELECT 2)",
                "CREATE FUNCTION f() RETURNS int BEGIN\nATOMIC SELECT CASE WHEN true THEN 1 END; SELECT 2; END",
                "BEGIN",
                "END"
            })
    void onlyASemicolonOutsideOfAllNestingEndsAStatement(String statement) {
        assertThat(split(statement + "; " + statement + ";")).map(Sql::text).containsExactly(statement, statement);
    }

    @Test
    void aStatementStartsAtItsFirstWordAndNeedsNoSemicolonAtTheEnd() {
        assertThat(split("-- first\n\n;; /* second\n*/ SELECT 1;\n  SELECT\n2"))
                .containsExactly(new Sql("SELECT 1", 4), new Sql("SELECT\n2\n", 5));
        assertThat(split("SELECT 1; -- done")).hasSize(1);
    }

    @Test
    void unclosedQuotesAndCommentsAreRejected() {
        assertThatThrownBy(() -> split("/* SELECT 1;")).hasMessageContaining("ends in a comment");
        assertThatThrownBy(() -> split("\nSELECT '" + ("x".repeat(1 << 20) + "\n").repeat(16)))
                .hasMessageContaining("line 2 is longer than 16 MiB");
    }

    private static List<Sql> split(String script) {
        StatementSplitter splitter = new StatementSplitter();
        List<Sql> statements = new ArrayList<>();
        script.lines().forEach(line -> statements.addAll(splitter.add(line)));
        statements.addAll(splitter.end());
        return statements;
    }
}
