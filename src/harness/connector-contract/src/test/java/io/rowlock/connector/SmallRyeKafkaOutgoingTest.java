package io.rowlock.connector;

/** Runs the contract on SmallRye's Kafka connector. */
class SmallRyeKafkaOutgoingTest extends OutgoingContract {

    SmallRyeKafkaOutgoingTest() {
        super(new SmallRyeKafkaDialect());
    }
}
