package io.rowlock.bench.latency;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws each second's longest latency of both brokers as an SVG line chart, on a logarithmic scale. */
final class LatencyPlot {
    private static final String GREY = "#7d848c";
    private static final String BLUE = "#2f81f7";
    private static final String ORANGE = "#d9792b";

    private static final int WIDTH = 720;
    private static final int HEIGHT = 260;
    private static final int LEFT = 64;
    private static final int RIGHT = 700;
    private static final int BOTTOM = 236;
    private static final int DECADES = 3;
    private static final int DECADE_HEIGHT = 66;
    private static final int SECONDS_PER_TICK = 60;

    private final StringBuilder elements = new StringBuilder();
    private final int seconds;

    private LatencyPlot(int seconds) {
        this.seconds = seconds;
    }

    static String svg(LatencyCase each, LatencyRun rowlock, LatencyRun kafka) {
        String title = "The longest latency in each second, at " + each.title();
        LatencyPlot plot = new LatencyPlot(Math.max(rowlock.seconds(), kafka.seconds()));
        plot.text(LEFT, 20, "start", GREY, title);
        plot.text(RIGHT - 100, 20, "end", BLUE, "Rowlock");
        plot.text(RIGHT, 20, "end", ORANGE, "Apache Kafka");
        plot.axes();
        plot.line(kafka, ORANGE);
        plot.line(rowlock, BLUE);
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="12" fill="none">
                <title>%s</title>
                %s</svg>
                """.formatted(WIDTH, HEIGHT, title, plot.elements);
    }

    private void axes() {
        for (int decade = 0; decade <= DECADES; decade++) {
            double millis = Math.pow(10, decade);
            element("<path d='M%d %.1fH%d' stroke='%s' stroke-opacity='0.4'/>", LEFT, y(millis), RIGHT, GREY);
            text(LEFT - 6, y(millis) + 4, "end", GREY, String.format(Locale.ROOT, "%,.0f ms", millis));
        }
        for (int second = 0; second <= seconds; second += SECONDS_PER_TICK) {
            text(x(second), BOTTOM + 16, "middle", GREY, second + " s");
        }
    }

    private void line(LatencyRun run, String colour) {
        String points = IntStream.range(0, run.seconds())
                .mapToObj(second -> String.format(Locale.ROOT, "%.1f,%.1f", x(second), y(run.longestIn(second))))
                .collect(Collectors.joining(" "));
        element("<polyline points='%s' stroke='%s' stroke-width='1.5' stroke-linejoin='round'/>", points, colour);
    }

    private double x(int second) {
        return LEFT + (double) (RIGHT - LEFT) * second / seconds;
    }

    private static double y(double millis) {
        return BOTTOM - DECADE_HEIGHT * Math.log10(Math.max(1, millis));
    }

    private void text(double x, double y, String anchor, String colour, String text) {
        element("<text x='%.1f' y='%.1f' text-anchor='%s' fill='%s'>%s</text>", x, y, anchor, colour, text);
    }

    private void element(String pattern, Object... values) {
        elements.append(String.format(Locale.ROOT, pattern, values)).append('\n');
    }
}
