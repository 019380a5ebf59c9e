package io.rowlock.example.shop;

import io.quarkus.arc.profile.IfBuildProfile;
import io.quarkus.runtime.StartupEvent;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Runs a temporary PostgreSQL until the JVM exits. With Docker, Quarkus's Dev Service for PostgreSQL can replace this class. */
@Singleton
@IfBuildProfile(anyOf = {"dev", "test"})
class DevDatabase {

    void start(@Observes @Priority(1) StartupEvent event, @ConfigProperty(name = "shop.dev-database.port") int port)
            throws IOException {
        // A system property survives a live reload, and a static field does not.
        String started = "shop.dev-database.started." + port;
        if (!Boolean.getBoolean(started)) {
            EmbeddedPostgres.builder()
                    .setPort(port)
                    .setPGStartupWait(Duration.ofMinutes(1))
                    .start();
            System.setProperty(started, "true");
        }
    }
}
