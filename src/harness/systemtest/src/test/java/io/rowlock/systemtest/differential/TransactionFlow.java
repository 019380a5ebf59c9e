package io.rowlock.systemtest.differential;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;

/** The transactions of one producer in one protocol of KIP-890, with the reads that observe each state. */
final class TransactionFlow {
    /** The ways in which a transaction ends. */
    enum Ending {
        COMMIT,
        ABORT,
        /** The producer repeats its EndTxn, and then sends the opposite one. */
        RETRIED,
        /** A new producer takes the id. */
        FENCED,
        /** The producer requests a new epoch, and repeats that request. */
        BUMPED,
        /** A batch and an offset arrive after the abort. */
        LATE_WRITE,
        /** The producer ends a second transaction, which never began. */
        EMPTY
    }

    /** The first version of each API that belongs to protocol V2. */
    private static final Map<ApiKeys, Integer> FIRST_OF_V2 =
            Map.of(ApiKeys.PRODUCE, 12, ApiKeys.TXN_OFFSET_COMMIT, 5, ApiKeys.END_TXN, 5);

    private final Chance chance;
    private final ServedVersions versions;
    private final List<Request> sequence;
    private final TransactionRequests producer;
    private final boolean v2;

    TransactionFlow(Chance chance, ServedVersions versions, List<Request> sequence, String id, boolean v2) {
        this.chance = chance;
        this.versions = versions;
        this.sequence = sequence;
        this.producer = new TransactionRequests(chance, id);
        this.v2 = v2;
    }

    void init() {
        sequence.add(producer.init(version(ApiKeys.INIT_PRODUCER_ID), false));
    }

    /** Writes one record and one offset, which begins a transaction if none is open. */
    void write() {
        int partition = chance.below(TransactionRequests.PARTITIONS);
        if (!v2) {
            sequence.add(producer.addPartition(chance.below(4), partition, false));
        }
        sequence.add(producer.produce(version(ApiKeys.PRODUCE), partition, false));
        if (chance.in(3)) {
            sequence.add(producer.produce(version(ApiKeys.PRODUCE), partition, true));
        }
        if (!v2) {
            sequence.add(producer.addOffsets(version(ApiKeys.ADD_OFFSETS_TO_TXN)));
        }
        sequence.add(producer.commitOffset(version(ApiKeys.TXN_OFFSET_COMMIT)));
    }

    void end(Ending ending) {
        TransactionRequests afterEnd = v2 ? producer.stale() : producer;
        switch (ending) {
            case COMMIT, ABORT -> end(producer, ending == Ending.COMMIT);
            case RETRIED -> {
                boolean commit = chance.in(2);
                end(producer, commit);
                end(afterEnd, commit);
                end(afterEnd, !commit);
            }
            case FENCED -> {
                init();
                writeLate(producer.stale());
                end(producer.stale(), chance.in(2));
            }
            case BUMPED -> {
                end(producer, false);
                sequence.add(producer.init(3 + chance.below(3), true));
                sequence.add(producer.stale().init(3 + chance.below(3), true));
            }
            case LATE_WRITE -> {
                end(producer, false);
                writeLate(afterEnd);
            }
            case EMPTY -> {
                end(producer, true);
                end(producer, true);
                end(producer, false);
            }
        }
    }

    private void end(TransactionRequests sender, boolean commit) {
        sequence.add(sender.end(version(ApiKeys.END_TXN), commit));
    }

    private void writeLate(TransactionRequests sender) {
        for (int partition = 0; partition < TransactionRequests.PARTITIONS; partition++) {
            sequence.add(sender.produce(version(ApiKeys.PRODUCE), partition, false));
        }
        sequence.add(sender.commitOffset(version(ApiKeys.TXN_OFFSET_COMMIT)));
    }

    void observe() {
        sequence.add(producer.fetch(version(ApiKeys.FETCH), !chance.in(4)));
        sequence.add(producer.listOffsets(version(ApiKeys.LIST_OFFSETS), !chance.in(4)));
        sequence.add(producer.fetchOffsets(version(ApiKeys.OFFSET_FETCH), !chance.in(4)));
        sequence.add(producer.describeProducers());
        sequence.add(producer.describe());
        sequence.add(producer.list(version(ApiKeys.LIST_TRANSACTIONS)));
    }

    /** Adds a request that no correct client need send now, perhaps of the other protocol. */
    void stray() {
        ApiKeys api = chance.in(2)
                ? chance.of(ApiKeys.PRODUCE, ApiKeys.INIT_PRODUCER_ID, ApiKeys.END_TXN)
                : TransactionRequests.APIS.get(chance.below(TransactionRequests.APIS.size()));
        int version = between(versions.lowest(api), versions.highest(api));
        sequence.add(
                switch (api) {
                    case PRODUCE -> producer.produce(version, chance.below(TransactionRequests.PARTITIONS), false);
                    case INIT_PRODUCER_ID -> producer.init(version, chance.in(2));
                    default -> producer.any(api, version);
                });
    }

    private int version(ApiKeys api) {
        Integer first = FIRST_OF_V2.get(api);
        if (first == null) {
            return between(versions.lowest(api), versions.highest(api));
        }
        return v2 ? between(first, versions.highest(api)) : between(versions.lowest(api), first - 1);
    }

    private int between(int lowest, int highest) {
        return lowest + chance.below(highest - lowest + 1);
    }
}
