package io.rowlock.systemtest.year;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.systemtest.release.ReleasedNode;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.project.Release;
import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * A year that begins with the nodes, the SQL and the libraries of the newest release. The service is upgraded first, as the manual
 * advises, and needs no further setting for that.
 */
@LongTier
class UpgradeYearTest extends Year {

    private Path service = ReleasedNode.application(Release.newest(), "year-app");

    /** The release's channels start at the end, and the upgrade must not go back to this payment. */
    @Override
    void sendHistory() {
        payments.sendExpendable();
    }

    @Override
    Site createSite() throws IOException {
        return new Site(Map.of(), true);
    }

    @Override
    List<Service> install(Services catalog) throws IOException {
        List<Service> all = new ArrayList<>(List.of(catalog.quarkus("quarkus", () -> service)));
        all.addAll(catalog.python());
        return all;
    }

    @Test
    @Order(1)
    void theServiceIsUpgradedDuringABacklog() throws Throwable {
        payments.sendTo(0, 5);
        account();
        duringBacklog(60, this::stopAll);
        service = ProjectLayout.yearAppJar();
        startAll();
        account();
        for (Subscriber each : services.get(0).subscribers) {
            assertThat(each.booked()).as(each.name()).hasSize(65).doesNotHaveDuplicates();
        }
    }

    @Test
    @Order(2)
    void theNodesAreUpgradedInTurn() {
        for (RowlockProcess node : site.cluster.processes().nodes()) {
            payments.send(30);
            node.stop();
            payments.send(30);
            node.useJar(ProjectLayout.nodeJar());
            node.start();
            site.cluster.awaitInSync(Site.TOPIC);
        }
    }

    @Test
    @Order(3)
    void aPartitionIsAddedWhileConsumersAreDown() throws IOException {
        stopAll();
        Clients.done(site.admin
                .createPartitions(Map.of(Site.TOPIC, NewPartitions.increaseTo(3)))
                .all());
        payments.sendTo(2, 30);
    }

    @Test
    @Order(4)
    void theSqlIsUpgradedDuringABacklog() throws Throwable {
        duringBacklog(60, () -> site.shop.own(InstallScript.text()));
        payments.send(30);
    }
}
