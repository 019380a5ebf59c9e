package io.rowlock.node.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.util.logging.Level;
import org.jboss.logmanager.LogContext;
import org.jboss.logmanager.Logger;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.jboss.logmanager.handlers.WriterHandler;
import org.junit.jupiter.api.Test;

class LogEscapingTest {

    private static final String FORGED = "id\nINFO [audit] event=changed\r\u001b[2J\u2028";
    private static final String ESCAPED = "id\\nINFO [audit] event=changed\\r\\u001b[2J\\u2028";

    private final LogContext context = LogContext.create(true);

    private StringWriter output(String category) {
        StringWriter output = new StringWriter();
        WriterHandler handler = new WriterHandler();
        handler.setWriter(output);
        handler.setFormatter(new PatternFormatter("%p %s%e%n"));
        handler.setFilter(record -> !record.getMessage().equals("filtered"));
        context.getLogger(category).addHandler(handler);
        return output;
    }

    @Test
    void noTextStartsALine() {
        StringWriter root = output("");
        StringWriter own = output("some.category");
        LogEscaping.install(context);
        Logger logger = context.getLogger("some.category");
        Exception cause = new IOException(FORGED);
        Exception failure = new IllegalStateException(FORGED, cause);
        failure.addSuppressed(new IOException(FORGED));
        cause.addSuppressed(failure);

        logger.info("filtered");
        logger.info(FORGED);
        logger.log(Level.INFO, "It''s {0} and {1}", new Object[] {FORGED, "{0}"});
        logger.log(Level.INFO, "Failed", failure);

        assertThat(own.toString()).isEqualTo(root.toString());
        assertThat(root.toString().lines().filter(line -> !line.isEmpty() && !line.startsWith("\t")))
                .containsExactly(
                        "INFO " + ESCAPED,
                        "INFO It's " + ESCAPED + " and {0}",
                        "INFO Failed: java.lang.IllegalStateException: " + ESCAPED,
                        "Caused by: java.io.IOException: " + ESCAPED);
        assertThat(root.toString())
                .contains(
                        "\tSuppressed: java.io.IOException: " + ESCAPED,
                        "\tat " + getClass().getName());
    }
}
