package io.rowlock.bench;

import io.rowlock.systemtest.process.ServerProcess;
import java.util.List;

/**
 * A broker with a record in each of its partitions, ended in order: from its next launch until a Metadata request gets a leader for each.
 *
 * @param kept partitions that stay for all runs: Apache Kafka starts slower for each that it ever had, so that new ones would be unfair
 */
record Start(int kept) implements Work {
    static final String SECONDS = "first answer after, s";

    private static final String TOPIC = "kept";

    @Override
    public String title() {
        return "start with " + Work.count(kept, "partition") + ", on the image's Java";
    }

    @Override
    public List<String> measures() {
        return List.of(SECONDS, "broker CPU until then, s");
    }

    @Override
    public Launch launch() {
        return Launch.AS_IN_THE_IMAGE;
    }

    @Override
    public void prepare(Contender contender, String topic, double scale) {
        if (MetadataProbe.led(contender.server().clientPort()) < kept) {
            contender.createTopic(TOPIC, kept);
        }
        contender.writeToEach(TOPIC, kept);
    }

    @Override
    public double[] run(Contender contender, String topic, double scale) {
        ServerProcess server = contender.server();
        long partitions = MetadataProbe.led(server.clientPort());
        server.stop();
        long begin = System.nanoTime();
        server.launch();
        while (MetadataProbe.led(server.clientPort()) < partitions) {
            if (!server.isAlive()) {
                throw new IllegalStateException("ended instead of serving\n" + server.output());
            }
            SideBySide.sleep(2);
        }
        return new double[] {(System.nanoTime() - begin) / 1e9, contender.brokerCpuSeconds()};
    }
}
