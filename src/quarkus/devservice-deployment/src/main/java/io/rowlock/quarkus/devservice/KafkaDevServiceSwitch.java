package io.rowlock.quarkus.devservice;

import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import org.jspecify.annotations.Nullable;

/**
 * Turns off Quarkus' Dev Service for Kafka while this one is enabled, unless the application sets it explicitly. A default value
 * would be reported as an unknown key in applications without the Kafka extension, so this is an interceptor.
 */
public final class KafkaDevServiceSwitch implements SmallRyeConfigBuilderCustomizer {

    static final String KAFKA_ENABLED = "quarkus.kafka.devservices.enabled";

    @Override
    public void configBuilder(SmallRyeConfigBuilder builder) {
        builder.withInterceptors(KafkaDevServiceSwitch::intercept);
    }

    private static @Nullable ConfigValue intercept(ConfigSourceInterceptorContext context, String name) {
        ConfigValue value = context.proceed(name);
        if (value != null || !name.equals(KAFKA_ENABLED)) {
            return value;
        }
        ConfigValue own = context.proceed(DevServiceConfig.PREFIX + ".enabled");
        boolean isEnabled =
                own == null || own.getValue() == null || own.getValue().matches("(?i)true|1|yes|y|on");
        return isEnabled
                ? ConfigValue.builder()
                        .withName(name)
                        .withValue("false")
                        .withRawValue("false")
                        .build()
                : null;
    }
}
