package io.rowlock.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.embedded.EmbeddedBroker;
import io.rowlock.testkit.tier.SafetyTier;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

/** The functions exist before an application's scripts run. */
@SpringBootTest(
        classes = MigrationTest.Empty.class,
        properties = {"spring.sql.init.mode=always", "spring.sql.init.schema-locations=classpath:migration.sql"})
@EmbeddedRowlock
@SafetyTier
class MigrationTest {

    @EnableAutoConfiguration
    static class Empty {}

    @Test
    void aScriptCallsTheFunctions(@Autowired EmbeddedBroker broker) {
        assertThat(TestApplication.readUntil(broker, "migrated", "by a script"::equals))
                .hasSize(1);
    }
}
