package io.rowlock.quarkus.runtime.sql;

import io.quarkus.runtime.annotations.Recorder;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/** Installs Rowlock's SQL before Flyway, Liquibase or Hibernate run, because their scripts may call it. */
@Recorder
public class DevDatabaseRecorder {

    /** The name of the default datasource. */
    public static final String DEFAULT = "";

    private static final Pattern URL = Pattern.compile("quarkus\\.datasource\\.(?:\"?([^\"]+)\"?\\.)?jdbc\\.url");

    /** Returns the names of the datasources that have a JDBC URL by now. */
    public static Set<String> withUrl() {
        Config config = ConfigProvider.getConfig();
        return StreamSupport.stream(config.getPropertyNames().spliterator(), false)
                .map(URL::matcher)
                .filter(Matcher::matches)
                .filter(url -> config.getConfigValue(url.group()).getRawValue() != null)
                .map(url -> url.group(1) == null ? DEFAULT : url.group(1))
                .collect(Collectors.toSet());
    }

    /**
     * @param ofChannels the datasources of exactly-once channels, inboxes and outboxes
     * @param hasMigrations whether to prepare temporary databases too, although no channel uses them
     * @param configured the datasources that had a URL at build time. A Dev Service or a test resource supplies the others
     */
    public void prepare(Set<String> ofChannels, boolean hasMigrations, Set<String> configured) {
        DevDatabase.PREPARED.clear();
        withUrl().stream()
                .filter(name -> ofChannels.contains(name) || (hasMigrations && !configured.contains(name)))
                .forEach(name -> DevDatabase.prepareEarly(name.equals(DEFAULT) ? null : name));
    }
}
