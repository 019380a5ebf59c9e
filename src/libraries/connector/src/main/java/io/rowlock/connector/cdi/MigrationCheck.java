package io.rowlock.connector.cdi;

import io.rowlock.connector.KeyValueFromKafkaRecordExtractor;
import io.rowlock.connector.attribute.ConnectorAttributesIncomingConfiguration;
import io.rowlock.connector.attribute.ConnectorAttributesOutgoingConfiguration;
import io.rowlock.connector.compat.ForeignTypes;
import io.rowlock.connector.config.ChannelGroup;
import io.rowlock.connector.config.ChannelSignatures;
import io.rowlock.connector.config.KafkaCustomizations;
import io.rowlock.connector.config.ResolvedConfig;
import io.rowlock.connector.converter.RecordConverter;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.reactive.messaging.annotations.ConnectorAttribute.Direction;
import io.smallrye.reactive.messaging.keyed.KeyValueExtractor;
import io.smallrye.reactive.messaging.keyed.KeyedMulti;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;

/** Rejects the beans and signatures of an application that only SmallRye's Kafka connector would use. */
final class MigrationCheck {

    private static final Pattern INCOMING_TYPES = Pattern.compile(
            Pattern.quote(ForeignTypes.SMALLRYE) + "((Incoming)?KafkaRecord(Batch)?|commit\\.CheckpointMetadata)\\b");
    private static final String TRANSACTIONS = ForeignTypes.SMALLRYE + "transactions.KafkaTransactions";

    private final BeanManager beans;
    private final ChannelSignatures signatures;

    MigrationCheck(BeanManager beans) {
        this.beans = beans;
        this.signatures = new ChannelSignatures(beans);
    }

    /** Rejects the beans that SmallRye's connector would call for a channel, unless they serve a channel that still uses that connector. */
    void checkBeans(ResolvedConfig resolved, Direction direction, KafkaCustomizations customizations, Config root) {
        List<String> remaining = smallRyeChannels(root);
        if (remaining.isEmpty()) {
            rejectBeans(
                    customizations,
                    "io.smallrye.reactive.messaging.ClientCustomizer<java.util.Map<",
                    Any.Literal.INSTANCE,
                    "Produce its settings as a Map<String, Object> with @Identifier(\"default-kafka-broker\") instead");
        }
        if (direction == Direction.OUTGOING) {
            rejectBeans(
                    customizations,
                    "org.apache.kafka.clients.producer.ProducerInterceptor",
                    Identifier.Literal.of(new ConnectorAttributesOutgoingConfiguration(resolved.config()).getChannel()),
                    "Implement io.smallrye.reactive.messaging.OutgoingInterceptor instead");
            return;
        }
        ConnectorAttributesIncomingConfiguration settings =
                new ConnectorAttributesIncomingConfiguration(resolved.config());
        String group = ChannelGroup.of(settings, resolved.attributes()).orElse("");
        if (settings.getConsumerRebalanceListenerName().isEmpty()
                && remaining.stream().noneMatch(prefix -> readsInGroup(prefix, group, root))) {
            rejectBeans(
                    customizations,
                    ForeignTypes.SMALLRYE + "KafkaConsumerRebalanceListener",
                    Identifier.Literal.of(group),
                    "Implement io.rowlock.client.RebalanceListener instead");
        }
    }

    /** Returns the prefixes of the channels that use SmallRye's connector. */
    private static List<String> smallRyeChannels(Config root) {
        return StreamSupport.stream(root.getPropertyNames().spliterator(), false)
                .filter(property -> property.toLowerCase(Locale.ROOT).matches("mp.messaging.*connector")
                        && "smallrye-kafka".equals(root.getConfigValue(property).getValue()))
                .map(property -> property.substring(0, property.length() - "connector".length()))
                .toList();
    }

    private static boolean readsInGroup(String prefix, String group, Config root) {
        return prefix.startsWith(ConnectorFactory.INCOMING_PREFIX)
                && Stream.of(
                                prefix + "group.id",
                                "mp.messaging.connector.smallrye-kafka.group.id",
                                "kafka.group.id",
                                "quarkus.application.name")
                        .flatMap(property -> root.getOptionalValue(property, String.class).stream())
                        .findFirst()
                        .filter(group::equals)
                        .isPresent();
    }

    /** @throws IllegalArgumentException if a method or an injection point needs a message type of SmallRye's connector */
    void checkIncoming(String channel) {
        if (!ForeignTypes.HAS_SMALLRYE_KAFKA) {
            return;
        }
        for (Type type : signatures.consumedTypes(channel)) {
            Matcher unsupported = INCOMING_TYPES.matcher(type.getTypeName());
            if (unsupported.find()) {
                throw new IllegalArgumentException("Channel " + channel + ": the connector rowlock cannot deliver "
                        + unsupported.group()
                        + ". Take a Message<V> and read its metadata: IncomingKafkaRecordMetadata,"
                        + " IncomingKafkaRecordBatchMetadata or io.rowlock.connector.CheckpointMetadata");
            }
        }
    }

    /** @throws IllegalArgumentException if the channel is injected as SmallRye's transactional emitter */
    void checkOutgoing(String channel) {

        if (ForeignTypes.HAS_SMALLRYE_KAFKA
                && signatures.injectedTypes(channel).stream()
                        .anyMatch(type -> type.getTypeName().startsWith(TRANSACTIONS))) {
            throw new IllegalArgumentException("Channel " + channel + ": the connector rowlock does not support "
                    + TRANSACTIONS + ". Import io.rowlock.connector.KafkaTransactions instead");
        }
    }

    /**
     * Whether the channel's messages can carry SmallRye's metadata too. With that metadata SmallRye's {@code KeyValueExtractor}, which
     * fails on null keys, competes with this connector's. So a {@code KeyedMulti} gets it only if the application has chosen an extractor.
     */
    boolean addsSmallRyeMetadata(String channel) {
        if (!ForeignTypes.HAS_SMALLRYE_METADATA) {
            return false;
        }
        boolean isKeyed = signatures.consumedTypes(channel).stream()
                .anyMatch(type -> RecordConverter.rawClass(type) == KeyedMulti.class);
        return !isKeyed
                || signatures.extractor(channel) != null
                || applicationBeans(KeyValueExtractor.class.getName(), Any.Literal.INSTANCE)
                        .anyMatch(type -> type != KeyValueFromKafkaRecordExtractor.class);
    }

    private void rejectBeans(
            KafkaCustomizations customizations, String typePrefix, Annotation qualifier, String advice) {
        List<String> ignored =
                applicationBeans(typePrefix, qualifier).map(Class::getName).toList();
        if (!ignored.isEmpty()) {
            customizations.reject(ignored, advice);
        }
    }

    private Stream<Class<?>> applicationBeans(String typePrefix, Annotation qualifier) {
        return beans.getBeans(Object.class, qualifier).stream()
                .filter(bean -> bean.getTypes().stream()
                        .anyMatch(type -> type.getTypeName().startsWith(typePrefix)))
                .<Class<?>>map(Bean::getBeanClass)
                .filter(type -> !type.getName().matches("io\\.(quarkus|smallrye)\\..*"));
    }
}
