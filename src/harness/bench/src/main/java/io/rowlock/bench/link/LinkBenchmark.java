package io.rowlock.bench.link;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.cli.NumberOptions;
import io.rowlock.bench.link.Backlog.Copy;
import io.rowlock.bench.measure.CpuTime;
import io.rowlock.bench.measure.CpuUsage;
import io.rowlock.bench.report.Spread;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.process.ServerProcess;
import io.rowlock.testkit.docs.MarkdownTable;
import io.rowlock.testkit.project.ProjectLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Function;

/** Copies one Kafka backlog with a link and with MirrorMaker 2, and times a promotion. */
public final class LinkBenchmark {

    public static final String USAGE = """
            link [--megabytes 1000]  compares a link with MirrorMaker 2, and measures a promotion and the node's memory
            """;

    private static final int PARTITIONS = 12;
    private static final int PROMOTED_PARTITIONS = 100;

    /** The heap is resident from the start, so that only memory which a backlog needs changes the resident size. */
    private static final List<String> HEAP = List.of("-Xms256m", "-Xmx256m", "-XX:+AlwaysPreTouch");

    private record LinkResult(Copy small, Copy large, double promotionSeconds) {}

    private final Path home = ProjectLayout.root().resolve("src/harness/bench/target/processes/link");
    private final BenchTarget source;
    private final Backlog small;
    private final Backlog large;
    private final Backlog wide = new Backlog("wide", PROMOTED_PARTITIONS, 10_000);

    private LinkBenchmark(BenchTarget source, double megabytes) {
        this.source = source;
        int records = (int) Math.ceil(megabytes * 1e6 / Backlog.RECORD_BYTES);
        small = new Backlog("small", PARTITIONS, Math.max(1, records / 4));
        large = new Backlog("large", PARTITIONS, records);
    }

    public static void run(String... arguments) throws IOException {
        double megabytes =
                NumberOptions.parse(Map.of("--megabytes", 1_000.0), arguments).number("--megabytes");
        try (BenchTarget source = BenchTarget.kafka("link-source")) {
            new LinkBenchmark(source, megabytes).measure();
        }
    }

    private void measure() throws IOException {
        ServerProcess.deleteTree(home);
        List.of(small, large, wide).forEach(backlog -> backlog.writeTo(source));
        LinkResult link = link();
        Copy mirror = mirrorMaker();
        MarkdownTable table = new MarkdownTable("measure", "link", "MirrorMaker 2", "ratio");
        compare(table, "throughput, MB/s", link.large().megabytesPerSecond(), mirror.megabytesPerSecond());
        compare(table, "CPU, s per GB", link.large().cpuSecondsPerGb(), mirror.cpuSecondsPerGb());
        table.row(
                "promotion of " + PROMOTED_PARTITIONS + " partitions, s",
                Spread.number(link.promotionSeconds()),
                "",
                "");
        memory(table, small, link.small());
        memory(table, large, link.large());
        System.out.print(table);
    }

    private static void compare(MarkdownTable table, String measure, double link, double mirror) {
        table.row(measure, Spread.number(link), Spread.number(mirror), Spread.number(link / mirror));
    }

    private static void memory(MarkdownTable table, Backlog backlog, Copy copy) {
        long megabytes = Math.round(backlog.records() * (Backlog.RECORD_BYTES / 1e6));
        table.row(
                "memory with a backlog of " + megabytes + " MB, MiB",
                Spread.number(copy.peakResidentBytes() / (1 << 20)),
                "",
                "");
    }

    private LinkResult link() {
        RowlockProcess node = RowlockProcess.in(home.resolve("rowlock"), HEAP, Map.of());
        try (BenchTarget target = new BenchTarget("Rowlock", List.of(node), node::postmaster, Map.of(), node::close)) {
            node.start();
            try (LinkRequests links = new LinkRequests(node.clientPort())) {
                DoubleSupplier cpu = () -> target.brokerCpuSeconds() + target.postgresCpuSeconds();
                Function<Backlog, Copy> copy = backlog -> {
                    settle(target);
                    return backlog.measure(target, () -> links.create(backlog.topic(), source.bootstrap()), cpu);
                };
                Copy smallCopy = copy.apply(small);
                Copy largeCopy = copy.apply(large);
                Copy unused = copy.apply(wide);
                settle(target);
                long begin = System.nanoTime();
                links.run(LinkOperation.PROMOTE, wide.topic());
                return new LinkResult(smallCopy, largeCopy, (System.nanoTime() - begin) / 1e9);
            }
        }
    }

    private Copy mirrorMaker() throws IOException {
        try (BenchTarget target = BenchTarget.kafka("link-target");
                MirrorMaker mirror = new MirrorMaker(home.resolve("mirror"), target.bootstrap())) {
            mirror.awaitServing();
            DoubleSupplier cpu = () -> target.brokerCpuSeconds() + CpuTime.ofProcess(mirror.pid());
            Function<Backlog, Copy> copy = backlog -> {
                settle(target);
                return backlog.measure(target, () -> mirror.copy(backlog.topic(), source.bootstrap()), cpu);
            };
            Copy unused = copy.apply(small);
            return copy.apply(large);
        }
    }

    /** Keeps the write-back and the compilations of earlier steps out of a measurement. */
    private static void settle(BenchTarget target) {
        target.syncFileSystem();
        CpuUsage.awaitQuiet(target);
    }
}
