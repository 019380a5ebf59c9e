package io.rowlock.springyear;

import org.apache.kafka.common.TopicPartition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

/** Runs the {@link Bookings}, and writes a dead letter after the first failure of a record. */
@SpringBootApplication(proxyBeanMethods = false)
public final class YearMain {

    @Bean
    DefaultErrorHandler deadLetters(KafkaTemplate<?, ?> kafka) {
        return new DefaultErrorHandler(
                new DeadLetterPublishingRecoverer(
                        kafka, (record, failure) -> new TopicPartition("dead-letter-topic-spring-letters", -1)),
                new FixedBackOff(0, 0));
    }

    public static void main(String[] arguments) {
        SpringApplication.run(YearMain.class, arguments);
    }
}
