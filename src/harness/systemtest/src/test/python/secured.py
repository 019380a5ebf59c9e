"""Produces and consumes one record on a secured listener, with confluent-kafka for Python.

Usage: secured.py TOPIC NAME=VALUE..., with librdkafka's settings. For OAUTHBEARER, sasl.password is the token.
Ends with the line 'passed', or with a traceback.
"""

import sys
import time

from confluent_kafka import Consumer, Producer

TIMEOUT_S = 60

topic = sys.argv[1]
settings = dict(argument.split("=", 1) for argument in sys.argv[2:])
if settings.get("sasl.mechanism") == "OAUTHBEARER":
    token = settings.pop("sasl.password")
    settings["oauth_cb"] = lambda _: (token, time.time() + 3600)

errors = []
producer = Producer(settings)
producer.produce(topic, b"one", on_delivery=lambda error, _: errors.append(error))
producer.flush(TIMEOUT_S)
assert errors == [None], errors

consumer = Consumer({**settings, "group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
record = consumer.poll(TIMEOUT_S)
assert record is not None, f"no record within {TIMEOUT_S} s"
assert record.value() == b"one", record.error()
consumer.commit(record, asynchronous=False)
consumer.close()
print("passed")
