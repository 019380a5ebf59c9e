package io.rowlock.broker.topic;

import io.rowlock.broker.cluster.store.NewTopic;
import io.rowlock.broker.config.BrokerSettings;
import io.rowlock.broker.config.SettingValue;
import io.rowlock.broker.config.TopicSettings;
import io.rowlock.broker.topic.TopicCreator.Outcome;
import io.rowlock.broker.topic.TopicDecision.Create;
import io.rowlock.broker.topic.TopicDecision.Reject;
import io.rowlock.protocol.message.CreateTopicsResponse;
import io.rowlock.protocol.message.CreateTopicsResponse.CreatableTopicConfigs;
import io.rowlock.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Builds a CreateTopics response from the planned decisions and the outcomes of the creation. */
final class CreateTopicsResponseBuilder {

    private final BrokerSettings settings;
    private final Map<String, TopicDecision> decisions;

    CreateTopicsResponseBuilder(BrokerSettings settings, Map<String, TopicDecision> decisions) {
        this.settings = settings;
        this.decisions = decisions;
    }

    /** The topics to create, in order. */
    List<NewTopic> topicsToCreate() {
        List<NewTopic> wanted = new ArrayList<>();
        for (TopicDecision decision : decisions.values()) {
            if (decision instanceof Create create) {
                wanted.add(create.topic());
            }
        }
        return wanted;
    }

    /** The response if nothing is created, because all topics were rejected or the request only validates. */
    CreateTopicsResponse validated() {
        List<CreatableTopicResult> results = new ArrayList<>(decisions.size());
        decisions.forEach((name, decision) -> results.add(
                decision instanceof Create create ? success(create) : errorResult(name, (Reject) decision)));
        return new CreateTopicsResponse().setTopics(results);
    }

    /** The response for the {@code outcomes} of {@link #topicsToCreate}. */
    CreateTopicsResponse created(List<Outcome> outcomes) {
        List<CreatableTopicResult> results = new ArrayList<>(decisions.size());
        Iterator<Outcome> next = outcomes.iterator();
        decisions.forEach((name, decision) -> results.add(
                decision instanceof Create create
                        ? result(create, next.next())
                        : errorResult(name, (Reject) decision)));
        return new CreateTopicsResponse().setTopics(results);
    }

    private CreatableTopicResult result(Create create, Outcome outcome) {
        if (outcome instanceof Outcome.Rejected rejected) {
            return errorResult(create.topic().name(), rejected.rejection());
        }
        return success(create).setTopicId(((Outcome.Created) outcome).id());
    }

    private CreatableTopicResult success(Create create) {
        List<CreatableTopicConfigs> configs = new ArrayList<>();
        for (SettingValue value : ReplicaValues.inEffect(
                TopicSettings.describe(create.topic().configs(), settings), create.replicationFactor())) {
            configs.add(new CreatableTopicConfigs()
                    .setName(value.setting().name())
                    .setValue(value.setting().sensitive() ? null : value.value())
                    .setConfigSource(value.source().code())
                    .setIsSensitive(value.setting().sensitive()));
        }
        return new CreatableTopicResult()
                .setName(create.topic().name())
                .setErrorMessage(null)
                .setNumPartitions(create.partitions())
                .setReplicationFactor((short) create.replicationFactor())
                .setConfigs(configs);
    }

    private static CreatableTopicResult errorResult(String name, Reject rejection) {
        return new CreatableTopicResult()
                .setName(name)
                .setErrorCode(rejection.error().code())
                .setErrorMessage(rejection.message());
    }
}
