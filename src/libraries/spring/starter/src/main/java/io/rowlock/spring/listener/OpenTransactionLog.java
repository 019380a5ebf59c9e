package io.rowlock.spring.listener;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Names a Kafka transaction that holds a listener back, which would otherwise have lag without a cause. Kafka's consumer does not reveal
 * that it waits, so an admin client checks the assigned partitions on a thread of its own. Thread-safe.
 */
final class OpenTransactionLog implements AutoCloseable {

    private static final Log LOG = LogFactory.getLog(OpenTransactionLog.class);
    private static final long INTERVAL_SECONDS = 5;
    private static final int CHECKS_UNTIL_WARNING = 3;

    private record Open(TopicPartition partition, long producerId, long firstOffset) {}

    private final AdminClients admins;
    private final ScheduledExecutorService checks;

    OpenTransactionLog(AdminClients admins) {
        this.admins = admins;
        CustomizableThreadFactory threads = new CustomizableThreadFactory("rowlock-transaction-watch-");
        threads.setDaemon(true);
        checks = Executors.newSingleThreadScheduledExecutor(threads);
    }

    /** @param settings those of the container's consumers */
    void watch(MessageListenerContainer container, Map<String, Object> settings) {
        if (!"read_uncommitted".equals(settings.get(ConsumerConfig.ISOLATION_LEVEL_CONFIG))) {
            Map<Open, Integer> sightings = new HashMap<>();
            var unused = checks.scheduleWithFixedDelay(
                    () -> check(container, settings, sightings), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void check(MessageListenerContainer container, Map<String, Object> settings, Map<Open, Integer> sightings) {
        try {
            Collection<TopicPartition> assigned = container.getAssignedPartitions();
            if (!container.isRunning() || assigned == null || assigned.isEmpty()) {
                return;
            }
            Admin admin = admins.of(settings);
            List<Open> open = openTransactions(admin, List.copyOf(assigned));
            sightings.keySet().retainAll(open);
            for (Open each : open) {
                if (sightings.merge(each, 1, Integer::sum) == CHECKS_UNTIL_WARNING) {
                    LOG.warn("Group " + container.getGroupId() + " cannot read " + each.partition() + " from offset "
                            + each.firstOffset() + " on until the open transaction " + name(admin, each.producerId())
                            + " ends. See rowlock transaction list");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | RuntimeException e) {
            LOG.debug("Cannot list the open transactions for listener " + container.getListenerId(), e);
        }
    }

    private static List<Open> openTransactions(Admin admin, List<TopicPartition> partitions)
            throws InterruptedException, ExecutionException {
        return admin.describeProducers(partitions).all().get().entrySet().stream()
                .flatMap(partition -> partition.getValue().activeProducers().stream()
                        .flatMap(producer -> producer.currentTransactionStartOffset().stream()
                                .mapToObj(first -> new Open(partition.getKey(), producer.producerId(), first))))
                .toList();
    }

    /** The cluster lists only the transactional ids that the user may describe. */
    private static String name(Admin admin, long producerId) throws InterruptedException, ExecutionException {
        return admin
                .listTransactions(new ListTransactionsOptions().filterProducerIds(List.of(producerId)))
                .all()
                .get()
                .stream()
                .map(TransactionListing::transactionalId)
                .findFirst()
                .orElse("of producer " + producerId);
    }

    @Override
    public void close() {
        checks.shutdownNow();
    }
}
