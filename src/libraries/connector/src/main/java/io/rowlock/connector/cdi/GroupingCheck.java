package io.rowlock.connector.cdi;

import io.smallrye.common.annotation.Identifier;
import io.smallrye.reactive.messaging.IncomingInterceptor;
import io.smallrye.reactive.messaging.MessageConverter;
import io.smallrye.reactive.messaging.PublisherDecorator;
import io.smallrye.reactive.messaging.SubscriberDecorator;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rejects {@code records-per-transaction} if the application has a bean that would see only the first record of each transaction. */
public final class GroupingCheck {

    private static final Pattern FRAMEWORKS =
            Pattern.compile("(io\\.(quarkus|smallrye|rowlock\\.(connector|microprofile|quarkus))|org\\.wildfly)\\..*");

    private GroupingCheck() {}

    static void check(String channel, BeanManager beans) {
        reject(
                channel,
                Stream.of(
                                beans.getBeans(MessageConverter.class, Any.Literal.INSTANCE),
                                beans.getBeans(PublisherDecorator.class, Any.Literal.INSTANCE),
                                beans.getBeans(SubscriberDecorator.class, Any.Literal.INSTANCE),
                                beans.getBeans(IncomingInterceptor.class, Default.Literal.INSTANCE),
                                beans.getBeans(IncomingInterceptor.class, Identifier.Literal.of(channel)))
                        .flatMap(Set::stream));
    }

    /** @throws IllegalArgumentException if one of these beans is the application's own */
    public static void reject(String channel, Stream<Bean<?>> beans) {
        beans.map(bean -> bean.getBeanClass().getName())
                .filter(name -> !FRAMEWORKS.matcher(name).matches())
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException("Channel " + channel + " cannot group records: " + name
                            + " would see only the first record of each transaction."
                            + " Remove records-per-transaction, or do that work in a CDI interceptor");
                });
    }
}
