"""Aborts, commits with offsets and fences, with confluent-kafka for Python.

Usage: transactions.py BOOTSTRAP SCENARIO TOPIC, where the topic has at least 2 partitions.
Ends with the line 'passed SCENARIO', or with a traceback.
"""

import sys

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition

TIMEOUT_S = 60

bootstrap, scenario, topic = sys.argv[1:]
consumer = Consumer(
    {"bootstrap.servers": bootstrap, "group.id": topic, "enable.auto.commit": False, "fetch.wait.max.ms": 50}
)


def start():
    producer = Producer({"bootstrap.servers": bootstrap, "transactional.id": topic})
    producer.init_transactions(TIMEOUT_S)
    producer.list_topics(topic, TIMEOUT_S)
    return producer


def write(producer, value, offset):
    producer.begin_transaction()
    for partition in (0, 1):
        producer.produce(topic, value, partition=partition)
    assert producer.flush(TIMEOUT_S) == 0
    offsets = [TopicPartition(topic, 0, offset)]
    producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata(), TIMEOUT_S)


def committed_offset():
    return consumer.committed([TopicPartition(topic, 0)], TIMEOUT_S)[0].offset


first = start()
write(first, b"aborted", 1)
first.abort_transaction(TIMEOUT_S)
write(first, b"fenced", 2)

second = start()
try:
    first.commit_transaction(TIMEOUT_S)
    raise AssertionError("a fenced producer committed")
except KafkaException as failure:
    assert failure.args[0].code() == KafkaError._FENCED, failure
assert committed_offset() < 0

write(second, b"committed", 3)
second.commit_transaction(TIMEOUT_S)
assert committed_offset() == 3

consumer.assign([TopicPartition(topic, partition, 0) for partition in (0, 1)])
records = consumer.consume(2, TIMEOUT_S)
found = sorted((record.partition(), record.value()) for record in records)
assert found == [(0, b"committed"), (1, b"committed")], found
consumer.close()
print("passed", scenario)
