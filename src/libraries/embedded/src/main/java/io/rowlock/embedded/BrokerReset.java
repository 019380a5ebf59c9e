package io.rowlock.embedded;

import io.rowlock.embedded.BrokerAdmin.Requests;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DeleteGroupsRequest;
import io.rowlock.protocol.message.DeleteGroupsResponse;
import io.rowlock.protocol.message.DeleteRecordsRequest;
import io.rowlock.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.rowlock.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.rowlock.protocol.message.DeleteRecordsResponse;
import io.rowlock.protocol.message.DeleteTopicsRequest;
import io.rowlock.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.rowlock.protocol.message.DeleteTopicsResponse;
import io.rowlock.protocol.message.DescribeTransactionsRequest;
import io.rowlock.protocol.message.DescribeTransactionsResponse;
import io.rowlock.protocol.message.EndTxnRequest;
import io.rowlock.protocol.message.EndTxnResponse;
import io.rowlock.protocol.message.ListGroupsRequest;
import io.rowlock.protocol.message.ListGroupsResponse;
import io.rowlock.protocol.message.ListGroupsResponse.ListedGroup;
import io.rowlock.protocol.message.ListTransactionsRequest;
import io.rowlock.protocol.message.ListTransactionsResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Empties a broker for the next test. Topics that an active group consumes only lose their records: their consumers
 * would take longer than a test to discover a re-created topic.
 */
final class BrokerReset {

    /** The DeleteRecords offset that stands for the high watermark. */
    private static final long ALL_RECORDS = -1;

    /** An attempt takes milliseconds, and a producer requests a missing topic 10 times per second. */
    private static final int ATTEMPTS_MAX = 10;

    private final BrokerAdmin administration;
    private final List<TopicToCreate> declared;

    /** @param declared the topics that must exist after the reset */
    BrokerReset(BrokerAdmin administration, List<TopicToCreate> declared) {
        this.administration = administration;
        this.declared = declared;
    }

    void run() {
        administration.withConnection(this::run);
    }

    void run(Requests requests) {
        abortTransactions(requests);
        List<MetadataResponseTopic> topics = BrokerAdmin.topics(requests);
        Set<String> consumed = ActiveGroups.topicsOf(requests, deleteGroups(requests), names(topics));
        List<String> protectedTopics = ProtectedTopics.among(requests, names(topics));
        protectedTopics.forEach(topic -> ProtectedTopics.set(requests, topic, false));
        deleteAllRecords(
                requests,
                topics.stream().filter(topic -> consumed.contains(topic.name())).toList());
        protectedTopics.stream()
                .filter(consumed::contains)
                .forEach(topic -> ProtectedTopics.set(requests, topic, true));
        delete(
                requests,
                names(topics).stream().filter(name -> !consumed.contains(name)).toList());
        administration.forgetDeletedTopics();
        create(
                requests,
                declared.stream()
                        .filter(topic -> !consumed.contains(topic.name()))
                        .toList());
    }

    /** Aborts as a timeout does. The transactional ids remain, because a running producer cannot survive the loss of its id. */
    private static void abortTransactions(Requests requests) {
        List<String> open = requests
                .send(
                        ApiKey.LIST_TRANSACTIONS,
                        new ListTransactionsRequest().setStateFilters(List.of("Ongoing")),
                        ListTransactionsResponse.class)
                .transactionStates()
                .stream()
                .map(ListTransactionsResponse.TransactionState::transactionalId)
                .toList();
        if (open.isEmpty()) {
            return;
        }
        for (DescribeTransactionsResponse.TransactionState state : requests.send(
                        ApiKey.DESCRIBE_TRANSACTIONS,
                        new DescribeTransactionsRequest().setTransactionalIds(open),
                        DescribeTransactionsResponse.class)
                .transactionStates()) {
            if (state.transactionState().equals("Ongoing")) {
                EndTxnRequest abort = new EndTxnRequest()
                        .setTransactionalId(state.transactionalId())
                        .setProducerId(state.producerId())
                        .setProducerEpoch(state.producerEpoch());
                short error = requests.send(ApiKey.END_TXN, abort, EndTxnResponse.class)
                        .errorCode();
                // These errors mean that the producer has ended the transaction meanwhile.
                if (error != ErrorCode.INVALID_TXN_STATE.code() && error != ErrorCode.PRODUCER_FENCED.code()) {
                    BrokerAdmin.check(
                            "The transaction of " + state.transactionalId() + " was not aborted", error, null);
                }
            }
        }
    }

    /** A running producer may auto-create a declared topic with the broker's defaults. That topic is deleted again. */
    private void create(Requests requests, List<TopicToCreate> topics) {
        List<TopicToCreate> missing = topics;
        for (int attempt = 1; attempt < ATTEMPTS_MAX && !missing.isEmpty(); attempt++) {
            Set<String> taken = BrokerAdmin.createIfAbsent(requests, missing);
            missing = missing.stream()
                    .filter(topic -> taken.contains(topic.name()))
                    .toList();
            delete(requests, taken);
            administration.forgetDeletedTopics();
        }
        BrokerAdmin.create(requests, missing);
    }

    private static Set<String> names(List<MetadataResponseTopic> topics) {
        return topics.stream().map(topic -> String.valueOf(topic.name())).collect(Collectors.toSet());
    }

    /** Deletes the empty groups, and returns those that have members. */
    private static List<String> deleteGroups(Requests requests) {
        List<String> groups =
                requests.send(ApiKey.LIST_GROUPS, new ListGroupsRequest(), ListGroupsResponse.class).groups().stream()
                        .map(ListedGroup::groupId)
                        .toList();
        if (groups.isEmpty()) {
            return List.of();
        }
        return requests
                .send(
                        ApiKey.DELETE_GROUPS,
                        new DeleteGroupsRequest().setGroupsNames(groups),
                        DeleteGroupsResponse.class)
                .results()
                .stream()
                .filter(result -> hasMembers(result.groupId(), result.errorCode()))
                .map(DeleteGroupsResponse.DeletableGroupResult::groupId)
                .toList();
    }

    private static boolean hasMembers(String group, short errorCode) {
        if (errorCode == ErrorCode.NON_EMPTY_GROUP.code()) {
            return true;
        }
        if (errorCode != ErrorCode.GROUP_ID_NOT_FOUND.code()) {
            BrokerAdmin.check("Group " + group + " was not deleted", errorCode, null);
        }
        return false;
    }

    private static void deleteAllRecords(Requests requests, List<MetadataResponseTopic> topics) {
        if (topics.isEmpty()) {
            return;
        }
        DeleteRecordsRequest request = new DeleteRecordsRequest()
                .setTimeoutMs(BrokerAdmin.timeoutMs())
                .setTopics(topics.stream().map(BrokerReset::allOf).toList());
        requests.send(ApiKey.DELETE_RECORDS, request, DeleteRecordsResponse.class)
                .topics()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> BrokerAdmin.check(
                                "Topic " + topic.name() + " was not emptied", partition.errorCode(), null)));
    }

    private static DeleteRecordsTopic allOf(MetadataResponseTopic topic) {
        return new DeleteRecordsTopic()
                .setName(String.valueOf(topic.name()))
                .setPartitions(topic.partitions().stream()
                        .map(partition -> new DeleteRecordsPartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setOffset(ALL_RECORDS))
                        .toList());
    }

    private static void delete(Requests requests, Collection<String> topics) {
        if (topics.isEmpty()) {
            return;
        }
        DeleteTopicsRequest request = new DeleteTopicsRequest()
                .setTimeoutMs(BrokerAdmin.timeoutMs())
                .setTopics(topics.stream()
                        .map(name -> new DeleteTopicState().setName(name))
                        .toList());
        requests.send(ApiKey.DELETE_TOPICS, request, DeleteTopicsResponse.class)
                .responses()
                .forEach(result -> BrokerAdmin.check(
                        "Topic " + result.name() + " was not deleted", result.errorCode(), result.errorMessage()));
    }
}
