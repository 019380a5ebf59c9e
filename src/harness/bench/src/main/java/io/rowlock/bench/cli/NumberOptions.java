package io.rowlock.bench.cli;

import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Parses command-line options of the form {@code --name number}, where all numbers are positive. */
public final class NumberOptions {
    private final Map<String, Double> values;

    private NumberOptions(Map<String, Double> values) {
        this.values = values;
    }

    /**
     * Parses the options.
     *
     * @param defaults every known option, with its default
     */
    public static NumberOptions parse(Map<String, Double> defaults, String... arguments) {
        Map<String, Double> values = new HashMap<>(defaults);
        for (int i = 0; i < arguments.length; i += 2) {
            if (!defaults.containsKey(arguments[i])) {
                throw new UsageException("unknown option " + arguments[i]);
            }
            if (i + 1 == arguments.length) {
                throw new UsageException(arguments[i] + " needs a value");
            }
            values.put(arguments[i], positive(arguments[i], arguments[i + 1]));
        }
        return new NumberOptions(values);
    }

    public static double positive(String option, String text) {
        try {
            double value = Double.parseDouble(text);
            if (value > 0) {
                return value;
            }
        } catch (NumberFormatException e) {
            throw new UsageException(option + " must be a number, not " + text);
        }
        throw new UsageException(option + " must be positive, not " + text);
    }

    /** The next word of a command line, which is an option's value. */
    public static String value(String option, Deque<String> left) {
        if (left.isEmpty()) {
            throw new UsageException(option + " needs a value");
        }
        return left.pop();
    }

    /** As {@link #value}: a whole number, or 0 for nothing of it. */
    public static int count(String option, Deque<String> left) {
        String text = value(option, left);
        return text.equals("0") ? 0 : (int) Math.ceil(positive(option, text));
    }

    public double number(String option) {
        Double value = values.get(option);
        if (value == null) {
            throw new IllegalStateException("there is no option " + option);
        }
        return value;
    }

    /** The value, rounded up. */
    public int integer(String option) {
        return (int) Math.ceil(number(option));
    }
}
