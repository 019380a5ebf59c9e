package io.rowlock.bench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws both sides as an SVG line chart with logarithmic axes. Each point shows the median, with a bar from the minimum
 * to the maximum. The colours work on light and dark pages.
 */
final class Plot {
    /**
     * The results of both sides at one x value.
     *
     * @param label the label on the x axis
     */
    record Point(double x, String label, Spread left, Spread right) {}

    private static final int[] STEPS = {1, 2, 5};
    private static final int WIDTH = 640;
    private static final int HEIGHT = 320;
    private static final int LEFT = 60;
    private static final int RIGHT = 620;
    private static final int TOP = 40;
    private static final int BOTTOM = 270;
    static final String GREY = "#7d848c";
    static final String BLUE = "#2f81f7";
    static final String ORANGE = "#d9792b";

    private final List<Point> points;
    private final List<String> elements = new ArrayList<>();
    private final double leastX;
    private final double mostX;
    private final double leastY;
    private final double mostY;

    private Plot(List<Point> points) {
        this.points = points;
        this.leastX = points.get(0).x();
        this.mostX = points.get(points.size() - 1).x();
        // A CPU time may be below the kernel's resolution, and so be 0.
        double least =
                values().mapToDouble(Spread::min).filter(y -> y > 0).min().orElse(1);
        this.leastY = tick(tickBelow(least));
        this.mostY = Math.max(values().mapToDouble(Spread::max).max().orElse(1), leastY * 2);
    }

    private Stream<Spread> values() {
        return points.stream()
                .flatMap(point -> Stream.of(point.left(), point.right()))
                .filter(spread -> !Double.isNaN(spread.median()));
    }

    /**
     * Returns the SVG document.
     *
     * @param points at least 2, from left to right
     */
    static String svg(String xTitle, String yTitle, List<Point> points) {
        Plot plot = new Plot(points);
        plot.axes(xTitle, yTitle);
        plot.side(BLUE, points.stream().map(Point::left).toList());
        plot.side(ORANGE, points.stream().map(Point::right).toList());
        plot.text(RIGHT - 100, TOP - 20, "end", BLUE, "Rowlock");
        plot.text(RIGHT, TOP - 20, "end", ORANGE, "Apache Kafka");
        return document(WIDTH, HEIGHT, yTitle + " by " + xTitle, String.join("\n", plot.elements));
    }

    static String document(int width, int height, String title, String elements) {
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="12" fill="none">
                <title>%s</title>
                %s
                </svg>
                """.formatted(width, height, title, elements);
    }

    private void axes(String xTitle, String yTitle) {
        for (int number = tickBelow(leastY); tick(number) <= mostY; number++) {
            double y = y(tick(number));
            line(GREY, 0.3, LEFT, y, RIGHT, y);
            text(LEFT - 8, y + 4, "end", GREY, label(tick(number)));
        }
        for (Point point : points) {
            text(x(point.x()), BOTTOM + 18, "middle", GREY, point.label());
        }
        text((LEFT + RIGHT) / 2.0, BOTTOM + 40, "middle", GREY, xTitle);
        text(LEFT - 45, TOP - 20, "start", GREY, yTitle);
    }

    private void side(String colour, List<Spread> spreads) {
        List<String> corners = new ArrayList<>();
        for (int i = 0; i < spreads.size(); i++) {
            Spread spread = spreads.get(i);
            if (Double.isNaN(spread.median())) {
                continue;
            }
            double x = x(points.get(i).x());
            line(colour, 1, x, y(spread.min()), x, y(spread.max()));
            element("<circle cx='%.1f' cy='%.1f' r='3' fill='%s'/>", x, y(spread.median()), colour);
            corners.add(format("%.1f,%.1f", x, y(spread.median())));
        }
        element(
                "<polyline points='%s' stroke='%s' stroke-width='2'/>",
                corners.stream().collect(Collectors.joining(" ")), colour);
    }

    private double x(double value) {
        return LEFT + 20 + (RIGHT - LEFT - 40) * Math.log(value / leastX) / Math.log(mostX / leastX);
    }

    private double y(double value) {
        return BOTTOM - (BOTTOM - TOP) * Math.log(Math.max(value, leastY) / leastY) / Math.log(mostY / leastY);
    }

    /** 1, 2, 5, 10, 20 and so on from 0 upwards, and 0.5, 0.2 and so on below. */
    private static double tick(int number) {
        return STEPS[Math.floorMod(number, STEPS.length)] * Math.pow(10, Math.floorDiv(number, STEPS.length));
    }

    /** The last one that is not above. */
    private static int tickBelow(double value) {
        int number = (int) Math.floor(Math.log10(value)) * STEPS.length;
        while (tick(number + 1) <= value) {
            number++;
        }
        return number;
    }

    private static String label(double tick) {
        return tick < 1 ? format("%.3g", tick).replaceAll("0+$", "") : format("%,.0f", tick);
    }

    private void line(String colour, double opacity, double x1, double y1, double x2, double y2) {
        element("<path d='M%.1f %.1fL%.1f %.1f' stroke='%s' stroke-opacity='%s'/>", x1, y1, x2, y2, colour, opacity);
    }

    private void text(double x, double y, String anchor, String colour, String text) {
        element("<text x='%.1f' y='%.1f' text-anchor='%s' fill='%s'>%s</text>", x, y, anchor, colour, text);
    }

    private void element(String pattern, Object... values) {
        elements.add(format(pattern, values));
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
