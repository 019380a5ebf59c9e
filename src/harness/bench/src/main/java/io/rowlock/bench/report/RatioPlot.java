package io.rowlock.bench.report;

import java.util.List;
import java.util.Locale;

/** Draws Rowlock's ratios to Apache Kafka as an SVG bar chart, with a line at Kafka's result. */
final class RatioPlot {
    static final String TITLE = "Rowlock's results as ratios to Apache Kafka's";

    private static final String GREY = "#7d848c";
    private static final String BLUE = "#2f81f7";
    private static final String ORANGE = "#d9792b";
    private static final int WIDTH = 720;
    private static final int LEFT = 340;
    private static final int RIGHT = 660;
    private static final int ROW = 20;

    private final StringBuilder elements = new StringBuilder();
    private final double pixelsPerUnit;
    private int y;

    private RatioPlot(List<QuickResults.Figure> figures) {
        double largest =
                figures.stream().mapToDouble(QuickResults.Figure::ratio).max().orElse(1);
        this.pixelsPerUnit = (RIGHT - LEFT) / Math.max(1, largest);
    }

    static String svg(List<QuickResults.Figure> figures) {
        RatioPlot plot = new RatioPlot(figures);
        plot.group(
                "lower is better",
                figures.stream().filter(each -> !each.higherIsBetter()).toList());
        plot.group(
                "higher is better",
                figures.stream().filter(QuickResults.Figure::higherIsBetter).toList());
        return """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="12" fill="none">
                <title>%s</title>
                %s</svg>
                """.formatted(WIDTH, plot.y, TITLE, plot.elements);
    }

    private void group(String title, List<QuickResults.Figure> figures) {
        y += ROW;
        double kafka = LEFT + pixelsPerUnit;
        text(LEFT - 8, "end", BLUE, "Rowlock, " + title);
        text(kafka, "middle", ORANGE, "Apache Kafka = 1");
        element("<path d='M%.1f %dv%d' stroke='%s'/>", kafka, y + 4, figures.size() * ROW + 4, ORANGE);
        for (QuickResults.Figure figure : figures) {
            y += ROW;
            double width = figure.ratio() * pixelsPerUnit;
            text(LEFT - 8, "end", GREY, figure.benchCase().name() + ": " + figure.measure());
            element(
                    "<rect x='%d' y='%d' width='%.1f' height='13' fill='%s' fill-opacity='0.8'/>",
                    LEFT, y - 11, width, BLUE);
            text(WIDTH - 8, "end", GREY, Spread.number(figure.ratio()));
        }
        y += ROW;
    }

    private void text(double x, String anchor, String colour, String text) {
        element("<text x='%.1f' y='%d' text-anchor='%s' fill='%s'>%s</text>", x, y, anchor, colour, text);
    }

    private void element(String pattern, Object... values) {
        elements.append(String.format(Locale.ROOT, pattern, values)).append('\n');
    }
}
