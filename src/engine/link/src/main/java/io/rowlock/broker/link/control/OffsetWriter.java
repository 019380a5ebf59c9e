package io.rowlock.broker.link.control;

import io.rowlock.broker.cluster.store.ProducerIdFloor;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.GrowingTimeout;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.AlterLinkResponse.LinkFinding;
import io.rowlock.protocol.message.LinkOffsetsRequest;
import io.rowlock.protocol.message.LinkOffsetsRequest.CopiedGroup;
import io.rowlock.protocol.message.LinkOffsetsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends copied offsets to the coordinators of their groups. One write may run at a time. */
final class OffsetWriter {

    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final int GROUPS_PER_REQUEST = 200;

    /** Unchanged offsets are written again, so that they do not expire here while the source keeps them. */
    private static final long REFRESH_MILLIS = Duration.ofHours(1).toMillis();

    /** Offsets can be deleted or changed here while the source is idle. Each write repeats the oldest groups beyond this age, as many as fit one request. */
    private static final long RECHECK_MILLIS = Duration.ofSeconds(20).toMillis();

    /** Their groups are in use here, or cannot exist here. A retry would change nothing. */
    private static final Set<ErrorCode> FINAL =
            Set.of(ErrorCode.NON_EMPTY_GROUP, ErrorCode.GROUP_ID_NOT_FOUND, ErrorCode.INVALID_GROUP_ID);

    private record Written(CopiedGroup group, long readAtMillis, ErrorCode error) {}

    private final LinkEnvironment node;
    private final GrowingTimeout timeout;

    /** The groups that have committed in the source since their offsets were last stored here. */
    private final Set<String> changed = ConcurrentHashMap.newKeySet();

    private final Map<String, ErrorCode> conflicts = new ConcurrentSkipListMap<>();
    private @Nullable Set<CopiedGroup> previous;
    private final Map<String, Written> written = new ConcurrentHashMap<>();
    private long refreshedAtMillis;
    private long timeline;

    OffsetWriter(LinkEnvironment node) {
        this.node = node;
        this.timeout = new GrowingTimeout(node.clock());
    }

    /**
     * Never fails. Returns a finding for each group that was not written, which is blocking if a retry may succeed.
     *
     * @param all whether to write the unchanged groups too
     */
    CompletionStage<List<LinkFinding>> write(List<CopiedGroup> groups, long readAtMillis, boolean all) {
        long floor = ProducerIdFloor.of(node.image());
        if (all || floor != timeline || readAtMillis - refreshedAtMillis > REFRESH_MILLIS) {
            written.clear();
            refreshedAtMillis = readAtMillis;
            timeline = floor;
        }
        noteChanges(groups);
        conflicts.keySet().forEach(written::remove);
        written.values().stream()
                .filter(each -> readAtMillis - each.readAtMillis() > RECHECK_MILLIS)
                .sorted(Comparator.comparingLong(Written::readAtMillis))
                .limit(GROUPS_PER_REQUEST)
                .toList()
                .forEach(each -> written.remove(each.group().groupId()));
        Map<Integer, List<CopiedGroup>> byNode = new TreeMap<>();
        for (CopiedGroup group : groups) {
            Written last = written.get(group.groupId());
            if (last == null || !group.equals(last.group())) {
                written.remove(group.groupId());
                byNode.computeIfAbsent(node.groups().coordinatorNodeId(group.groupId()), id -> new ArrayList<>())
                        .add(group);
            }
        }
        List<LinkFinding> findings = Collections.synchronizedList(new ArrayList<>());
        return Stages.forEach(byNode.entrySet(), each -> send(each.getKey(), each.getValue(), readAtMillis, findings))
                .thenApply(done -> findings);
    }

    private CompletionStage<Boolean> send(
            int coordinator, List<CopiedGroup> groups, long readAtMillis, List<LinkFinding> findings) {
        if (groups.isEmpty()) {
            return CompletableFuture.completedFuture(true);
        }
        List<CopiedGroup> chunk = groups.subList(0, Math.min(groups.size(), GROUPS_PER_REQUEST));
        LinkOffsetsRequest request = new LinkOffsetsRequest()
                .setReadAtMs(readAtMillis)
                .setGroups(chunk.stream().map(this::withActivity).toList());
        return timeout.call(
                        TIMEOUT,
                        limit -> node.peers()
                                .send(coordinator, ApiKey.LINK_OFFSETS, request, LinkOffsetsResponse.class, limit))
                .handle((response, failure) -> {
                    for (int i = 0; i < chunk.size(); i++) {
                        if (failure == null) {
                            CopiedGroup group = chunk.get(i);
                            ErrorCode error =
                                    ErrorCode.forCode(response.errorCodes().get(i));
                            onResult(
                                    new Written(group, readAtMillis, error),
                                    response.divergedGroups().contains(group.groupId()),
                                    findings);
                        } else {
                            findings.add(unwritten(chunk.get(i), LinkException.describe(failure)));
                        }
                    }
                    return true;
                })
                .thenCompose(
                        done -> send(coordinator, groups.subList(chunk.size(), groups.size()), readAtMillis, findings));
    }

    private CopiedGroup withActivity(CopiedGroup group) {
        return new CopiedGroup()
                .setGroupId(group.groupId())
                .setShare(group.share())
                .setOffsets(group.offsets())
                .setIsActiveInSource(changed.contains(group.groupId()));
    }

    private void onResult(Written result, boolean diverged, List<LinkFinding> findings) {
        String groupId = result.group().groupId();
        ErrorCode error = result.error();
        if (error != ErrorCode.NONE && !FINAL.contains(error)) {
            findings.add(unwritten(result.group(), error.toString()));
            return;
        }
        written.put(groupId, result);
        conflicts.remove(groupId);
        if (error == ErrorCode.NONE) {
            changed.remove(groupId);
        } else if (error != ErrorCode.NON_EMPTY_GROUP || diverged || changed.contains(groupId)) {
            conflicts.put(groupId, error);
        } else {
            findings.add(Findings.note(
                    Findings.group(groupId), "its offsets are not copied, because it is in use in this cluster"));
        }
    }

    /** The number of groups of the last write whose offsets are stored. */
    int storedGroups() {
        return (int) written.values().stream()
                .filter(each -> each.error() == ErrorCode.NONE)
                .count();
    }

    private static LinkFinding unwritten(CopiedGroup group, String cause) {
        return Findings.blocking(Findings.group(group.groupId()), "its offsets cannot be stored here now: " + cause);
    }

    /** The groups whose offsets are rejected here. A group that has moved is no problem. */
    Stream<LinkFinding> conflicts() {
        return conflicts.entrySet().stream()
                .map(each -> Findings.uncopied(
                        Findings.group(each.getKey()),
                        "its offsets are not copied, because " + explain(each.getValue())));
    }

    private static String explain(ErrorCode rejection) {
        return switch (rejection) {
            case INVALID_GROUP_ID -> "its name is too long. Select other groups";
            case GROUP_ID_NOT_FOUND ->
                "a group of another type has its name here. Delete that group, or select other groups";
            default ->
                "it was used here too. To follow the source, stop it and delete it here. If it has moved here, delete it in the source, or select other groups";
        };
    }

    private void noteChanges(List<CopiedGroup> groups) {
        Set<CopiedGroup> before = previous;
        groups.stream()
                .filter(group -> before != null && !before.contains(group))
                .forEach(group -> changed.add(group.groupId()));
        Set<String> ids = groups.stream().map(CopiedGroup::groupId).collect(Collectors.toSet());
        changed.retainAll(ids);
        conflicts.keySet().retainAll(ids);
        written.keySet().retainAll(ids);
        previous = Set.copyOf(groups);
    }
}
