package io.rowlock.connector;

/** The connector that the contract was taken from. */
class SmallRyeKafkaOutgoingTest extends OutgoingContract {

    SmallRyeKafkaOutgoingTest() {
        super(new SmallRyeKafkaDialect());
    }
}
