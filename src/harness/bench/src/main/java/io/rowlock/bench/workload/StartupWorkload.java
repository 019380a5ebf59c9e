package io.rowlock.bench.workload;

import io.rowlock.bench.broker.BenchTarget;
import io.rowlock.bench.broker.LaunchMode;
import io.rowlock.bench.client.MetadataProbe;
import io.rowlock.bench.comparison.SideBySide;
import io.rowlock.systemtest.process.ServerProcess;
import java.util.List;

/**
 * A broker with a record in each of its partitions, ended in order: from its next launch until a Metadata request gets a leader for each.
 *
 * @param partitionCount partitions that stay for all runs: Apache Kafka starts slower for each that it ever had, so that new ones would be unfair
 */
public record StartupWorkload(int partitionCount) implements BenchWorkload {
    public static final String SECONDS = "first answer after, s";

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
    public void prepare(BenchTarget contender, String topic, double scale) {
        if (MetadataProbe.partitionsWithLeader(contender.server().clientPort()) < partitionCount) {
            contender.createTopic(TOPIC, partitionCount);
        }
        contender.writeToEach(TOPIC, partitionCount);
    }

    @Override
    public double[] run(BenchTarget contender, String topic, double scale) {
        ServerProcess server = contender.server();
        long partitions = MetadataProbe.partitionsWithLeader(server.clientPort());
        server.stop();
        long begin = System.nanoTime();
        server.launch();
        while (MetadataProbe.partitionsWithLeader(server.clientPort()) < partitions) {
            if (!server.isAlive()) {
                throw new IllegalStateException("ended instead of serving\n" + server.output());
            }
            SideBySide.sleep(2);
        }
        return new double[] {(System.nanoTime() - begin) / 1e9, contender.brokerCpuSeconds()};
    }
}
