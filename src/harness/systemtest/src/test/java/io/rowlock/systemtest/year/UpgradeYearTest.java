package io.rowlock.systemtest.year;

import io.rowlock.sql.InstallScript;
import io.rowlock.systemtest.Clients;
import io.rowlock.systemtest.process.RowlockProcess;
import io.rowlock.testkit.project.ProjectLayout;
import io.rowlock.testkit.tier.LongTier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** A year that begins with the nodes and the SQL of the newest release. The applications are upgraded first, as the manual advises. */
@LongTier
class UpgradeYearTest extends Year {

    @Override
    Site createSite() throws IOException {
        return new Site(Map.of(), true);
    }

    @Override
    List<Service> install(Services catalog) throws IOException {
        List<Service> all = new ArrayList<>(List.of(catalog.quarkus("quarkus")));
        all.addAll(catalog.python());
        return all;
    }

    @Test
    @Order(1)
    void aDeploymentInterruptsABacklog() throws Throwable {
        duringBacklog(60, this::stopAll);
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
