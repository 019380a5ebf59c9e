package io.rowlock.bench;

import io.rowlock.systemtest.process.ServerProcess;
import java.util.List;

/** A broker with a record in each of its partitions, ended in order: from its next launch until a Metadata request gets a leader for each. */
record Start(int partitions) implements Work {
    static final String SECONDS = "first answer after, s";

    @Override
    public String title() {
        return "start with " + Work.count(partitions, "partition") + ", on the image's Java";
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
        contender.writeToEach(topic, partitions);
    }

    @Override
    public double[] run(Contender contender, String topic, double scale) {
        ServerProcess server = contender.server();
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
