package io.rowlock.broker.admin.configs;

import io.rowlock.broker.api.LogLevels;
import io.rowlock.broker.config.SettingSource;
import io.rowlock.broker.config.SettingValue;
import io.rowlock.broker.config.SettingValue.Candidate;
import io.rowlock.broker.config.definition.Setting;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsSynonym;
import java.util.ArrayList;
import java.util.List;

/** Builds the entries of a DescribeConfigs response. */
final class ConfigEntries {

    private ConfigEntries() {}

    static DescribeConfigsResourceResult entry(
            SettingValue value, boolean readOnly, boolean withSynonyms, boolean withDocumentation) {
        Setting setting = value.setting();
        return new DescribeConfigsResourceResult()
                .setName(setting.name())
                .setValue(setting.sensitive() ? null : value.value())
                .setReadOnly(readOnly)
                .setConfigSource(value.source().code())
                .setIsSensitive(setting.sensitive())
                .setSynonyms(withSynonyms ? synonyms(value) : List.of())
                .setConfigType(setting.type().code())
                .setDocumentation(withDocumentation ? setting.fullDocumentation() : null);
    }

    /** As in Kafka, a logger's entry has no type and no documentation. */
    static DescribeConfigsResourceResult logger(String name, LogLevels.Level level) {
        return new DescribeConfigsResourceResult()
                .setName(name)
                .setValue(level.name())
                .setReadOnly(false)
                .setConfigSource(SettingSource.DYNAMIC_BROKER_LOGGER_CONFIG.code())
                .setIsSensitive(false)
                .setSynonyms(List.of())
                .setDocumentation(null);
    }

    private static List<DescribeConfigsSynonym> synonyms(SettingValue value) {
        List<DescribeConfigsSynonym> synonyms = new ArrayList<>();
        for (Candidate candidate : value.candidates()) {
            synonyms.add(new DescribeConfigsSynonym()
                    .setName(candidate.name())
                    .setValue(value.setting().sensitive() ? null : candidate.value())
                    .setSource(candidate.source().code()));
        }
        return synonyms;
    }
}
