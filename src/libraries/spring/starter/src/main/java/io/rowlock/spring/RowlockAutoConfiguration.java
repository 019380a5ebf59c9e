package io.rowlock.spring;

import io.micrometer.observation.ObservationRegistry;
import io.rowlock.spring.health.HealthIndicators;
import io.rowlock.spring.health.ServiceHealth;
import io.rowlock.spring.health.ServiceMetrics;
import io.rowlock.spring.listener.ExactlyOnceRegistry;
import io.rowlock.spring.listener.GuaranteeLog;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.kafka.config.KafkaListenerConfigUtils;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.support.micrometer.KafkaTemplateObservationConvention;

/** Makes every {@code @KafkaListener} with {@code @Transactional} exactly-once, and supplies an {@link OutboxTemplate}. */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration",
            // Their names in Spring Boot 3.5.
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
            "org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration"
        })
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

    /** Spring Boot always passes its own default to the consumers, where it would look like the application's choice. */
    @Bean
    static BeanFactoryPostProcessor rowlockIsolationLevel(ConfigurableEnvironment environment) {
        return beans -> {
            if (!Binder.get(environment)
                    .bind("spring.kafka.properties", Bindable.mapOf(String.class, String.class))
                    .orElseGet(Map::of)
                    .containsKey(ConsumerConfig.ISOLATION_LEVEL_CONFIG)) {
                environment
                        .getPropertySources()
                        .addLast(new MapPropertySource(
                                "rowlockDefaults", Map.of("spring.kafka.consumer.isolation-level", "read_committed")));
            }
        };
    }

    @Bean
    static BeanPostProcessor rowlockTransactionScopes() {
        return new TransactionScope.Installer();
    }

    @Bean
    static ServiceHealth rowlockHealth(ApplicationEventPublisher events) {
        return new ServiceHealth(events);
    }

    @Bean
    static BeanFactoryPostProcessor rowlockHealthRegistration() {
        return beans -> HealthIndicators.register((BeanDefinitionRegistry) beans, beans);
    }

    /** Watches the outboxes that the application uses, including its own beans. */
    @Bean
    static BeanPostProcessor rowlockOutboxWatcher(ObjectProvider<ServiceHealth> health) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String beanName) {
                if (bean instanceof OutboxTemplate<?, ?> outbox) {
                    health.getObject().watchOutbox(beanName, outbox.dataSource());
                }
                return bean;
            }
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    @Import(ServiceMetrics.class)
    static final class Metrics {}

    /** Lazy, so that an application without an outbox needs no serializers. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    @ConditionalOnSingleCandidate(DataSource.class)
    OutboxTemplate<?, ?> outboxTemplate(
            DataSource dataSource,
            ProducerFactory<?, ?> producers,
            Environment environment,
            ObjectProvider<ObservationRegistry> observations,
            ObjectProvider<KafkaTemplateObservationConvention> convention) {
        OutboxTemplate<?, ?> outbox = new OutboxTemplate<>(dataSource, producers);
        return environment.getProperty("spring.kafka.template.observation-enabled", Boolean.class, false)
                ? outbox.withObservations(
                        observations.getIfUnique(() -> ObservationRegistry.NOOP), convention.getIfUnique())
                : outbox;
    }
}
