package io.rowlock.cli.cluster;

import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.Topics;
import io.rowlock.client.TopicPartition;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.ElectLeadersRequest;
import io.rowlock.protocol.message.ElectLeadersResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Elects leaders from outside the ISR. */
final class UncleanElection {

    private static final byte UNCLEAN = 1;

    private UncleanElection() {}

    /** The partitions without a leader in these topics, or in all if there are none. */
    static List<TopicPartition> candidates(AdminSession session, List<String> topics) {
        Map<String, List<Topics.Partition>> all = Topics.all(session);
        for (String topic : topics) {
            if (!all.containsKey(topic)) {
                throw CommandException.failed("There is no topic " + topic + ". See rowlock topic list.");
            }
        }
        return Topics.flatten(all).stream()
                .filter(each -> each.leader() == null)
                .map(Topics.Partition::id)
                .filter(id -> topics.isEmpty() || topics.contains(id.topic()))
                .toList();
    }

    static void run(AdminSession session, List<TopicPartition> partitions) {
        ElectLeadersRequest request = new ElectLeadersRequest()
                .setElectionType(UNCLEAN)
                .setTimeoutMs(session.requestTimeoutMs())
                .setTopicPartitions(partitions.stream()
                        .collect(Collectors.groupingBy(
                                TopicPartition::topic,
                                Collectors.mapping(TopicPartition::partition, Collectors.toList())))
                        .entrySet()
                        .stream()
                        .map(each -> new ElectLeadersRequest.TopicPartitions()
                                .setTopic(each.getKey())
                                .setPartitions(each.getValue()))
                        .toList());
        session.execute(request, ElectLeadersResponse.class, response -> {
            AdminErrors.check(response.errorCode(), null, "elect leaders");
            for (var topic : response.replicaElectionResults()) {
                for (var result : topic.partitionResult()) {
                    if (result.errorCode() != ErrorCode.ELECTION_NOT_NEEDED.code()) {
                        AdminErrors.check(
                                result.errorCode(),
                                result.errorCode() == ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE.code()
                                        ? "no replica is online. Start the node of one, with an empty directory if its disk is lost"
                                        : result.errorMessage(),
                                "elect a leader for " + topic.topic() + "-" + result.partitionId());
                    }
                }
            }
        });
    }
}
