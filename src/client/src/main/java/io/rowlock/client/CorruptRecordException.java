package io.rowlock.client;

/** What a partition holds there cannot be read, however often it is fetched. Whoever can do without it seeks behind it. */
public final class CorruptRecordException extends ClientException {

    private static final long serialVersionUID = 1L;

    private final transient TopicPartition partition;
    private final long offset;

    public CorruptRecordException(TopicPartition partition, long offset, String what) {
        super(partition + " cannot be read from offset " + offset + " on: " + what);
        this.partition = partition;
        this.offset = offset;
    }

    public TopicPartition partition() {
        return partition;
    }

    /** Of the first record that could not be read, or of one shortly before it. */
    public long offset() {
        return offset;
    }
}
