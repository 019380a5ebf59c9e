package io.rowlock.spring;

import io.rowlock.spring.listener.ExactlyOnceRegistry;
import io.rowlock.spring.listener.GuaranteeLog;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.kafka.config.KafkaListenerConfigUtils;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ProducerFactory;

/** Makes every {@code @KafkaListener} with {@code @Transactional} exactly-once, and supplies an {@link OutboxTemplate}. */
@AutoConfiguration(after = {DataSourceAutoConfiguration.class, KafkaAutoConfiguration.class})
public final class RowlockAutoConfiguration {

    RowlockAutoConfiguration() {}

    /** Spring Kafka defines the registry's bean itself, so only its class can be replaced. */
    @Bean
    static BeanFactoryPostProcessor rowlockListenerRegistry() {
        return beans -> {
            String name = KafkaListenerConfigUtils.KAFKA_LISTENER_ENDPOINT_REGISTRY_BEAN_NAME;
            if (!(beans.getBeanDefinition(name) instanceof AbstractBeanDefinition registry)
                    || !KafkaListenerEndpointRegistry.class.getName().equals(registry.getBeanClassName())) {
                throw new IllegalStateException("The application replaces the bean " + name
                        + ", so Rowlock cannot make its listeners exactly-once. Remove that bean");
            }
            registry.setBeanClass(ExactlyOnceRegistry.class);
        };
    }

    @Bean
    static GuaranteeLog rowlockGuaranteeLog() {
        return new GuaranteeLog();
    }

    /** Lazy, so that an application without an outbox needs no serializers. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    @ConditionalOnSingleCandidate(DataSource.class)
    OutboxTemplate<?, ?> outboxTemplate(DataSource dataSource, ProducerFactory<?, ?> producers) {
        return new OutboxTemplate<>(dataSource, producers);
    }
}
