package io.rowlock.bench;

import java.util.List;

/** A broker that nobody asks anything. */
record Idle(Launch launch) implements Work {
    static final String CPU = "broker CPU, %";
    static final String MEMORY = "resident memory, MB";

    private static final double SECONDS = 30;

    @Override
    public String title() {
        return "at rest, "
                + (launch == Launch.GROWING_HEAP ? "Rowlock's heap as large as it needs" : "both with the whole heap");
    }

    @Override
    public List<String> measures() {
        return List.of(CPU, MEMORY, "PostgreSQL CPU, %");
    }

    @Override
    public boolean needsFreshBrokers() {
        return true;
    }

    @Override
    public double[] run(Contender contender, String topic, double scale) {
        Cpu cpu = Cpu.atRest(contender, SECONDS * scale);
        double resident = ProcessMemory.resident(contender.server().pid()) / 1e6;
        return new double[] {cpu.broker() * 100, resident, cpu.postgres() * 100};
    }
}
