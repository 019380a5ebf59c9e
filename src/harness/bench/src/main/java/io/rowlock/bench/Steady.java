package io.rowlock.bench;

import java.util.List;

/**
 * Records of 1 KiB at a fixed rate, as {@link OpenLoop} sends them, read by all consumers as they come.
 *
 * @param rate records per second
 */
record Steady(int rate, int consumers) implements Work {
    /** By which the clients warm up, and which are not counted. */
    private static final int FIRST_SECONDS = 5;

    private static final int SECONDS = 30;

    @Override
    public String title() {
        return "%,d records/s of 1 KiB, read by %s as they come".formatted(rate, Work.count(consumers, "consumer"));
    }

    @Override
    public List<String> measures() {
        return List.of(
                "broker CPU, s per GB read",
                "end to end p50, ms",
                "p90, ms",
                "p99, ms",
                "p99.9, ms",
                "p99.99, ms",
                "max, ms",
                "PostgreSQL CPU, s per GB read");
    }

    @Override
    public double[] run(Contender contender, String topic, double scale) {
        int first = rate * FIRST_SECONDS;
        int count = first + Work.scaled(rate * SECONDS, scale);
        Cpu before = Cpu.soFar(contender);
        double[] ms = Client.openLoop(contender, topic, rate, first, count, consumers);
        Cpu cpu = Cpu.spent(contender, before, Work.gigabytes((double) count * consumers, OpenLoop.RECORD_BYTES));
        return new double[] {cpu.broker(), ms[0], ms[1], ms[2], ms[3], ms[4], ms[5], cpu.postgres()};
    }
}
