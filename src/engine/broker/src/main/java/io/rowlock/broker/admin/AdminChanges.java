package io.rowlock.broker.admin;

import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest;
import io.rowlock.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.rowlock.protocol.message.AlterPartitionReassignmentsResponse;
import io.rowlock.protocol.message.ElectLeadersRequest;
import io.rowlock.protocol.message.ElectLeadersResponse;
import io.rowlock.protocol.message.UnregisterBrokerRequest;
import io.rowlock.protocol.message.UnregisterBrokerResponse;
import io.rowlock.protocol.message.UpdateFeaturesRequest;
import io.rowlock.protocol.message.UpdateFeaturesResponse;
import java.util.HashMap;
import java.util.Map;

/** The {@link ChangeAudit} of each API that changes replicas or nodes. */
public final class AdminChanges {

    private static final byte UNCLEAN_ELECTION = 1;

    private AdminChanges() {}

    public static void electLeaders(
            ElectLeadersRequest request, ElectLeadersResponse response, ChangeAudit.Attempts attempts) {
        String type = request.electionType() == UNCLEAN_ELECTION ? "unclean" : "preferred";
        for (var topic : response.replicaElectionResults()) {
            for (var partition : topic.partitionResult()) {
                attempts.add(
                        partition.errorCode(),
                        () -> "elect " + type + " leader of " + topic.topic() + "-" + partition.partitionId());
            }
        }
    }

    public static void alterReassignments(
            AlterPartitionReassignmentsRequest request,
            AlterPartitionReassignmentsResponse response,
            ChangeAudit.Attempts attempts) {
        Map<String, Map<Integer, ReassignablePartition>> requested = new HashMap<>();
        for (var topic : request.topics()) {
            Map<Integer, ReassignablePartition> ofTopic =
                    requested.computeIfAbsent(topic.name(), name -> new HashMap<>());
            topic.partitions().forEach(partition -> ofTopic.put(partition.partitionIndex(), partition));
        }
        for (var topic : response.responses()) {
            for (var partition : topic.partitions()) {
                attempts.add(partition.errorCode(), () -> {
                    String name = topic.name() + "-" + partition.partitionIndex();
                    ReassignablePartition target =
                            requested.getOrDefault(topic.name(), Map.of()).get(partition.partitionIndex());
                    return target == null || target.replicas() == null
                            ? "cancel reassignment of " + name
                            : "reassign " + name + " to " + target.replicas();
                });
            }
        }
    }

    public static void updateFeatures(
            UpdateFeaturesRequest request, UpdateFeaturesResponse response, ChangeAudit.Attempts attempts) {
        if (!request.validateOnly()) {
            request.featureUpdates()
                    .forEach(update -> attempts.add(
                            response.errorCode(),
                            () -> "set feature " + update.feature() + " to level " + update.maxVersionLevel()));
        }
    }

    public static void unregisterBroker(
            UnregisterBrokerRequest request, UnregisterBrokerResponse response, ChangeAudit.Attempts attempts) {
        attempts.add(response.errorCode(), () -> "unregister node " + request.brokerId());
    }
}
