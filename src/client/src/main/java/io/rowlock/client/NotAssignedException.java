package io.rowlock.client;

import java.util.Set;

/** The consumer does not have these partitions, or not any more: whoever has them now decides what is done there. */
public final class NotAssignedException extends ClientException {

    private static final long serialVersionUID = 1L;

    private final transient Set<TopicPartition> partitions;

    public NotAssignedException(Set<TopicPartition> partitions) {
        super("this consumer has not, or no longer, " + partitions + ": nothing can be committed for them");
        this.partitions = Set.copyOf(partitions);
    }

    public Set<TopicPartition> partitions() {
        return partitions;
    }
}
