package io.rowlock.node.boot;

import io.quarkus.runtime.StartupEvent;
import io.rowlock.cli.terminal.Escapes;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.LogContext;
import org.jspecify.annotations.Nullable;

/** Escapes control characters in all log messages and exceptions, so that a client's text cannot start a line of the log. */
@Singleton
class LogEscaping {

    static void start(@Observes @Priority(1) StartupEvent event) {
        install(LogContext.getLogContext());
    }

    /** Covers the handlers of single categories too, such as a file for the audit log. */
    static void install(LogContext context) {
        protect(context.getLogger("").getHandlers());
        for (String name : Collections.list(context.getLoggerNames())) {
            protect(context.getLogger(name).getHandlers());
        }
    }

    private static void protect(Handler[] handlers) {
        for (Handler handler : handlers) {
            if (!(handler.getFilter() instanceof EscapingFilter)) {
                handler.setFilter(new EscapingFilter(handler.getFilter()));
            }
        }
    }

    private record EscapingFilter(@Nullable Filter first) implements Filter {

        @Override
        @SuppressWarnings("deprecation") // Its successor is a method of formatters.
        public boolean isLoggable(LogRecord record) {
            if (first != null && !first.isLoggable(record)) {
                return false;
            }
            String message = ExtLogRecord.wrap(record).getFormattedMessage();
            if (message != null && !Escapes.visible(message).equals(message)) {
                record.setMessage(Escapes.visible(message));
                record.setParameters(null);
            }
            if (record.getThrown() != null) {
                record.setThrown(EscapedException.of(record.getThrown(), new IdentityHashMap<>()));
            }
            return true;
        }
    }

    /** Prints like the exception that it replaces. */
    private static final class EscapedException extends Exception {

        private static final long serialVersionUID = 1L;

        private EscapedException(Throwable original) {
            super(Escapes.visible(original.toString()));
            setStackTrace(original.getStackTrace());
        }

        /** @param copies ends a cycle of causes */
        static Throwable of(Throwable original, IdentityHashMap<Throwable, Throwable> copies) {
            Throwable known = original instanceof EscapedException ? original : copies.get(original);
            if (known != null) {
                return known;
            }
            Throwable copy = new EscapedException(original);
            copies.put(original, copy);
            if (original.getCause() != null) {
                copy.initCause(of(original.getCause(), copies));
            }
            List.of(original.getSuppressed()).forEach(suppressed -> copy.addSuppressed(of(suppressed, copies)));
            return copy;
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // The message has the original's class name.
        public String toString() {
            return String.valueOf(getMessage());
        }
    }
}
