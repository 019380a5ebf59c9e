package io.rowlock.log.epoch;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The start offset of each leader epoch (KIP-101). Immutable. Epochs and start offsets are both strictly increasing.
 */
public final class LeaderEpochs {

    public static final LeaderEpochs NONE = new LeaderEpochs(new int[0], new long[0]);

    private static final int FORMAT_VERSION = 0;

    private final int[] epochs;
    private final long[] starts;

    private LeaderEpochs(int[] epochs, long[] starts) {
        this.epochs = epochs;
        this.starts = starts;
    }

    public boolean isEmpty() {
        return epochs.length == 0;
    }

    public int count() {
        return epochs.length;
    }

    public int latest() {
        return isEmpty() ? -1 : epochs[epochs.length - 1];
    }

    /** Where the first known epoch begins, or -1. */
    public long firstStartOffset() {
        return isEmpty() ? -1 : starts[0];
    }

    /** The epoch under which {@code offset} was or will be appended, or -1. */
    public int epochOf(long offset) {
        int entry = Arrays.binarySearch(starts, offset);
        int floor = entry >= 0 ? entry : -entry - 2;
        return floor < 0 ? -1 : epochs[floor];
    }

    /** Where the first epoch after {@code offset} begins, or {@link Long#MAX_VALUE}. */
    public long nextStartOffset(long offset) {
        int entry = Arrays.binarySearch(starts, offset);
        int next = entry >= 0 ? entry + 1 : -entry - 1;
        return next < starts.length ? starts[next] : Long.MAX_VALUE;
    }

    /**
     * Returns a copy in which {@code epoch} begins at {@code start}. The epoch must not be below the latest one. A
     * known epoch keeps its earlier start. Epochs that begin at or after {@code start} have no records and are
     * removed.
     */
    public LeaderEpochs assign(int epoch, long start) {
        if (epoch < latest()) {
            throw new IllegalArgumentException(
                    "epoch " + epoch + " at offset " + start + " is older than the latest of " + this);
        }
        int kept = epochs.length;
        if (kept > 0 && epochs[kept - 1] == epoch && starts[kept - 1] <= start) {
            return this;
        }
        while (kept > 0 && (epochs[kept - 1] >= epoch || starts[kept - 1] >= start)) {
            kept--;
        }
        int[] newEpochs = Arrays.copyOf(epochs, kept + 1);
        long[] newStarts = Arrays.copyOf(starts, kept + 1);
        newEpochs[kept] = epoch;
        newStarts[kept] = start;
        return new LeaderEpochs(newEpochs, newStarts);
    }

    /** Whether a batch begins before the first epoch, and agrees with it. The log may start inside a segment or a batch. */
    public boolean canFollow(int epoch, long baseOffset, long lastOffset) {
        return !isEmpty()
                && baseOffset < starts[0]
                && (lastOffset < starts[0] ? epoch <= epochs[0] : epoch == epochs[0]);
    }

    /** Returns a copy in which {@code offset} belongs to {@code epoch}, without the entries that contradict this. */
    public LeaderEpochs correct(int epoch, long offset) {
        if (epochOf(offset) == epoch) {
            return this;
        }
        LeaderEpochs before = truncateFromEnd(offset);
        while (before.latest() > epoch) {
            before = before.truncateFromEnd(before.starts[before.starts.length - 1]);
        }
        return before.assign(epoch, offset);
    }

    /** Returns a copy without the epochs that begin at or after {@code endOffset}. */
    public LeaderEpochs truncateFromEnd(long endOffset) {
        int kept = epochs.length;
        while (kept > 0 && starts[kept - 1] >= endOffset) {
            kept--;
        }
        return kept == epochs.length
                ? this
                : new LeaderEpochs(Arrays.copyOf(epochs, kept), Arrays.copyOf(starts, kept));
    }

    /**
     * Returns a copy without the epochs that end at or before {@code startOffset}. The first remaining epoch begins
     * there.
     */
    public LeaderEpochs truncateFromStart(long startOffset) {
        int first = 0;
        while (first + 1 < epochs.length && starts[first + 1] <= startOffset) {
            first++;
        }
        if (isEmpty() || (first == 0 && starts[0] >= startOffset)) {
            return this;
        }
        int[] newEpochs = Arrays.copyOfRange(epochs, first, epochs.length);
        long[] newStarts = Arrays.copyOfRange(starts, first, starts.length);
        newStarts[0] = Math.max(newStarts[0], startOffset);
        return new LeaderEpochs(newEpochs, newStarts);
    }

    /** Computes the OffsetForLeaderEpoch response, as Kafka does. */
    public EpochEnd endOffsetFor(int epoch, long logEndOffset) {
        if (epoch < 0 || isEmpty() || epoch > latest()) {
            return EpochEnd.UNKNOWN;
        }
        if (epoch == latest()) {
            return new EpochEnd(epoch, logEndOffset);
        }
        int found = Arrays.binarySearch(epochs, epoch);
        int floor = found >= 0 ? found : -found - 2;
        return new EpochEnd(floor < 0 ? epoch : epochs[floor], starts[floor + 1]);
    }

    /** The text of {@code leader-epoch-checkpoint}. */
    public byte[] encode() {
        StringBuilder text = new StringBuilder();
        text.append(FORMAT_VERSION).append('\n').append(epochs.length).append('\n');
        for (int i = 0; i < epochs.length; i++) {
            text.append(epochs[i]).append(' ').append(starts[i]).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Parses the output of {@link #encode()}. Returns null if the text is malformed. */
    public static @Nullable LeaderEpochs decode(byte[] content) {
        String[] lines = new String(content, StandardCharsets.UTF_8).split("\n");
        try {
            if (lines.length < 2 || Integer.parseInt(lines[0]) != FORMAT_VERSION) {
                return null;
            }
            int count = Integer.parseInt(lines[1]);
            if (count != lines.length - 2) {
                return null;
            }
            int[] epochs = new int[count];
            long[] starts = new long[count];
            for (int i = 0; i < count; i++) {
                String[] fields = lines[i + 2].split(" ");
                epochs[i] = Integer.parseInt(fields[0]);
                starts[i] = Long.parseLong(fields[1]);
                if (i > 0 && (epochs[i] <= epochs[i - 1] || starts[i] <= starts[i - 1])) {
                    return null;
                }
            }
            return new LeaderEpochs(epochs, starts);
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            return null;
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LeaderEpochs that
                && Arrays.equals(epochs, that.epochs)
                && Arrays.equals(starts, that.starts);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(starts);
    }

    @Override
    public String toString() {
        return "epochs " + Arrays.toString(epochs) + " from " + Arrays.toString(starts);
    }
}
