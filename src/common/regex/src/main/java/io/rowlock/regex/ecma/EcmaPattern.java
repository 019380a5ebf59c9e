package io.rowlock.regex.ecma;

import io.rowlock.regex.RejectedPatternException;
import java.util.function.LongConsumer;

/**
 * A regular expression that matches as in ECMA-262 with the flag {@code u}, so a character is a code point. As in a
 * browser, any punctuation may be escaped, and a brace that starts no count stands for itself. Thread-safe.
 *
 * <p>The patterns of JSON Schema need this matcher, which limits its steps. RE2 lacks their lookarounds and large
 * counts, and the JDK's matcher has no bound on its time or stack.
 */
public final class EcmaPattern {

    private final Program program;

    private EcmaPattern(Program program) {
        this.program = program;
    }

    /** @throws RejectedPatternException if the expression is invalid or exceeds a limit */
    public static EcmaPattern compile(String expression) {
        return new EcmaPattern(new Program(ExpressionParser.parse(expression)));
    }

    /**
     * Whether any part of the text matches.
     *
     * @param steps receives the work in portions while it is done. It limits the time by throwing an exception
     * @throws RejectedPatternException if a pattern with a backreference needs too much memory for this text
     */
    public boolean isFoundIn(String text, LongConsumer steps) {
        StepCounter counter = new StepCounter(steps);
        boolean found = program.hasBackreferences()
                ? new BacktrackingMatcher(program, text, counter).find()
                : new StateSetMatcher(program, text, counter).find();
        counter.report();
        return found;
    }

    /** The size of the compiled program. */
    public int states() {
        return program.size();
    }
}
