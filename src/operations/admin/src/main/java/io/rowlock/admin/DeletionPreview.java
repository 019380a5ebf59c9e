package io.rowlock.admin;

import io.rowlock.protocol.message.PreviewConfigsRequest;
import io.rowlock.protocol.message.PreviewConfigsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The records that a change of settings deletes.
 *
 * @param bucketRecords the part of {@code records} that only the bucket has
 * @param compactedRecords the other records for which compaction begins
 * @param complete false if some partition was not counted
 */
public record DeletionPreview(long records, long bucketRecords, long compactedRecords, boolean complete) {

    private static final Pattern DELETING = Pattern.compile("(log\\.)?(retention\\..*|cleanup\\.policy)"
            + "|(log\\.cleaner\\.)?min\\.compaction\\.lag\\.ms|remote\\.storage\\.enable");

    static boolean canDelete(String setting) {
        return DELETING.matcher(setting).matches();
    }

    /** Throws the error that the change would get. A node that is down, or lacks the API, only makes the result incomplete. */
    static DeletionPreview of(
            AdminSession session, Supplier<List<Integer>> nodes, PreviewConfigsRequest request, String action) {
        List<PreviewConfigsResponse> responses = nodes.get().stream()
                .map(node -> session.sendAsync(node, request, PreviewConfigsResponse.class)
                        .handle((response, failure) -> Optional.ofNullable(response)))
                .toList()
                .stream()
                .flatMap(pending -> AdminSession.await(pending, action).stream())
                .toList();
        // One node may reject what the others accept, because its metadata is a moment behind.
        List<PreviewConfigsResponse> counts =
                responses.stream().filter(each -> each.errorCode() == 0).toList();
        if (counts.isEmpty()) {
            responses.forEach(each -> AdminErrors.check(each.errorCode(), each.errorMessage(), action));
        }
        int counted = counts.stream()
                .mapToInt(PreviewConfigsResponse::countedPartitions)
                .sum();
        return new DeletionPreview(
                counts.stream().mapToLong(PreviewConfigsResponse::records).sum(),
                counts.stream().mapToLong(PreviewConfigsResponse::bucketRecords).sum(),
                counts.stream()
                        .mapToLong(PreviewConfigsResponse::compactedRecords)
                        .sum(),
                !counts.isEmpty() && counts.stream().allMatch(each -> each.affectedPartitions() <= counted));
    }

    /** Empty if the change deletes nothing now. */
    public Optional<String> warning() {
        List<String> sentences = new ArrayList<>();
        if (records > 0) {
            sentences.add("This change deletes about " + count(records)
                    + (bucketRecords > 0 ? ", including " + bucketRecords + " that only the bucket has." : "."));
        }
        if (compactedRecords > 0) {
            sentences.add("Of about " + count(compactedRecords) + ", compaction keeps only the last one of each key.");
        }
        if (!complete) {
            sentences.add("The change may delete records of partitions that could not be counted.");
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    private static String count(long records) {
        return records + (records == 1 ? " record" : " records");
    }
}
