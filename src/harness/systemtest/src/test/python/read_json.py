"""Prints the JSON values of partition 0 with kafka-python, until its position is the partition's end.

Usage: read_json.py BOOTSTRAP TOPIC
"""

import json
import sys

from kafka import KafkaConsumer, TopicPartition

partition = TopicPartition(sys.argv[2], 0)
consumer = KafkaConsumer(bootstrap_servers=sys.argv[1], value_deserializer=json.loads, api_version=(2, 5, 0))
consumer.assign([partition])
consumer.seek_to_beginning()
end = consumer.end_offsets([partition])[partition]
while consumer.position(partition) < end:
    for record in consumer.poll(100).get(partition, []):
        print(record.value)
