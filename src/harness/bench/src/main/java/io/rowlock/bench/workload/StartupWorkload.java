package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.LaunchMode;
import io.rowlock.bench.client.MetadataProbe;
import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.systemtest.process.ServerProcess;
import java.util.List;

/**
 * Measures a restart after a controlled shutdown, until a Metadata response has a leader for every partition.
 *
 * @param partitionCount the number of partitions, each with records. All runs share them, because Apache Kafka starts
 *     more slowly with every partition that it ever had
 */
public record StartupWorkload(int partitionCount) implements BenchWorkload {
    public static final String SECONDS = "time to first response, s";

    private static final String TOPIC = "kept";

    @Override
    public String title() {
        return "start with " + BenchWorkload.count(partitionCount, "partition") + ", on the image's Java";
    }

    @Override
    public List<String> measures() {
        return List.of(SECONDS, "broker CPU until then, s");
    }

    @Override
    public LaunchMode launch() {
        return LaunchMode.IMAGE;
    }

    @Override
    public void prepare(BenchTarget target, String topic, double scale) {
        if (MetadataProbe.partitionsWithLeader(target.server().clientPort()) < partitionCount) {
            target.createTopic(TOPIC, partitionCount);
        }
        target.writeToEach(TOPIC, partitionCount);
    }

    @Override
    public double[] run(BenchTarget target, String topic, double scale) {
        ServerProcess server = target.server();
        long partitions = MetadataProbe.partitionsWithLeader(server.clientPort());
        server.stop();
        long begin = System.nanoTime();
        server.launch();
        while (MetadataProbe.partitionsWithLeader(server.clientPort()) < partitions) {
            if (!server.isAlive()) {
                throw new IllegalStateException("the broker exited during its start\n" + server.output());
            }
            SideBySide.sleep(2);
        }
        return new double[] {(System.nanoTime() - begin) / 1e9, target.brokerCpuSeconds()};
    }
}
