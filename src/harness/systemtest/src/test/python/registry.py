"""Runs Confluent's serializers against the schema registry.

Usage: registry.py BOOTSTRAP WRITE_URL READ_URL SCENARIO TOPIC

The producer and the consumer use different URLs, so that they can use different nodes.
"""

import json
import sys
import time

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, timestamp_pb2

PATIENCE_SECONDS = 120

bootstrap, write_url, read_url, scenario, topic = sys.argv[1:]
subject = f"{topic}-value"
context = SerializationContext(topic, MessageField.VALUE)
writer = SchemaRegistryClient({"url": write_url})
reader = SchemaRegistryClient({"url": read_url})


def through_topic(value):
    """Produces the bytes, and returns them as a consumer receives them."""
    producer = Producer({"bootstrap.servers": bootstrap})
    producer.produce(topic, value, partition=0)
    assert producer.flush(PATIENCE_SECONDS) == 0
    consumer = Consumer({"bootstrap.servers": bootstrap, "group.id": topic, "enable.auto.commit": False})
    consumer.assign([TopicPartition(topic, 0, 0)])
    deadline = time.monotonic() + PATIENCE_SECONDS
    message = None
    while message is None:
        assert time.monotonic() < deadline, "no record arrived"
        message = consumer.poll(1)
    assert message.error() is None, message.error()
    received = message.value()
    consumer.close()
    return received


def expect_error(code, call):
    try:
        call()
    except SchemaRegistryError as error:
        assert error.error_code == code, error
    else:
        raise AssertionError(f"expected error {code}")


def avro_record(name, *fields, references=None):
    return Schema(json.dumps({"type": "record", "name": name, "fields": fields}), "AVRO", references)


def avro():
    writer.register_schema("money", avro_record("Money", {"name": "cents", "type": "long"}))
    references = [SchemaReference("Money", "money", 1)]
    price = {"name": "price", "type": "Money"}
    order = {"price": {"cents": 250}}
    value = AvroSerializer(writer, avro_record("Order", price, references=references))(order, context)
    assert AvroDeserializer(reader)(through_topic(value), context) == order

    with_headers = SerializationContext(topic, MessageField.VALUE, [])
    conf = {"schema.id.serializer": header_schema_id_serializer}
    large = {"price": {"cents": 2**50}}  # The deserializer rejects a value of fewer than 6 bytes.
    bare = AvroSerializer(writer, avro_record("Order", price, references=references), conf=conf)(large, with_headers)
    assert len(with_headers.headers) == 1
    assert AvroDeserializer(SchemaRegistryClient({"url": read_url}))(bare, with_headers) == large

    required = avro_record("Order", price, {"name": "note", "type": "string"}, references=references)
    optional = avro_record("Order", price, {"name": "note", "type": "string", "default": ""}, references=references)
    assert not writer.test_compatibility(subject, required)
    expect_error(409, lambda: writer.register_schema(subject, required))
    writer.register_schema(subject, optional)
    latest = AvroDeserializer(reader, conf={"use.latest.version": True})
    assert latest(value, context) == {**order, "note": ""}


def protobuf_order(id_type):
    """Builds a message class that imports another file and a well-known type, without protoc."""
    field = descriptor_pb2.FieldDescriptorProto
    pool = descriptor_pool.DescriptorPool()
    pool.AddSerializedFile(timestamp_pb2.DESCRIPTOR.serialized_pb)
    money = descriptor_pb2.FileDescriptorProto(name="shop/money.proto", package="shop", syntax="proto3")
    money.message_type.add(name="Money").field.add(
        name="cents", number=1, type=field.TYPE_INT64, label=field.LABEL_OPTIONAL
    )
    pool.Add(money)
    file = descriptor_pb2.FileDescriptorProto(
        name="shop/order.proto",
        package="shop",
        syntax="proto3",
        dependency=[money.name, "google/protobuf/timestamp.proto"],
    )
    file.message_type.add(name="Unused")
    order = file.message_type.add(name="Order")
    order.field.add(name="id", number=1, type=id_type, label=field.LABEL_OPTIONAL)
    for number, name, type_name in [(2, "price", ".shop.Money"), (3, "at", ".google.protobuf.Timestamp")]:
        order.field.add(
            name=name, number=number, type=field.TYPE_MESSAGE, type_name=type_name, label=field.LABEL_OPTIONAL
        )
    pool.Add(file)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Order"))


def protobuf():
    order_class = protobuf_order(descriptor_pb2.FieldDescriptorProto.TYPE_STRING)
    order = order_class(id="a1", price={"cents": 250}, at={"seconds": 5})
    value = ProtobufSerializer(order_class, writer)(order, context)
    assert ProtobufDeserializer(order_class, None, reader)(through_topic(value), context) == order
    assert "message Order" in SchemaRegistryClient({"url": read_url}).get_latest_version(subject).schema.schema_str

    for conf in [{"auto.register.schemas": False}, {"auto.register.schemas": False, "use.latest.version": True}]:
        client = SchemaRegistryClient({"url": read_url})
        assert ProtobufSerializer(order_class, client, conf)(order, context) == value

    changed = protobuf_order(descriptor_pb2.FieldDescriptorProto.TYPE_DOUBLE)
    expect_error(409, lambda: ProtobufSerializer(changed, writer)(changed(id=1.5), context))


def json_schema():
    writer.register_schema("cents", Schema(json.dumps({"type": "integer", "minimum": 0}), "JSON"))

    def order_schema(id_type):
        properties = {"id": {"type": id_type}, "cents": {"$ref": "cents.json"}}
        text = json.dumps({"title": "Order", "type": "object", "properties": properties})
        return Schema(text, "JSON", [SchemaReference("cents.json", "cents", 1)])

    order = {"id": "a1", "cents": 250}
    value = JSONSerializer(order_schema("string"), writer)(order, context)
    assert JSONDeserializer(None, schema_registry_client=reader)(through_topic(value), context) == order
    expect_error(409, lambda: writer.register_schema(subject, order_schema("boolean")))


def administration():
    first = avro_record("Managed")
    first_id = writer.register_schema(subject, first, normalize_schemas=True)
    writer.set_compatibility(subject, "NONE")
    second_id = writer.register_schema(subject, Schema('"string"', "AVRO"))

    assert reader.get_compatibility(subject) == "NONE"
    assert reader.get_subjects(subject_prefix=topic) == [subject]
    assert reader.get_versions(subject) == [1, 2]
    assert reader.lookup_schema(subject, first, normalize_schemas=True).schema_id == first_id
    assert reader.get_subjects_by_schema_id(second_id) == [subject]
    assert [each.version for each in reader.get_schema_versions(second_id)] == [2]
    assert reader.get_schema_types() == ["AVRO", "JSON", "PROTOBUF"]
    assert reader.get_global_mode() == "READWRITE"

    assert writer.delete_version(subject, 2) == 2
    assert reader.get_versions(subject, deleted_only=True) == [2]
    expect_error(40405, lambda: writer.delete_subject(subject, permanent=True))
    assert writer.delete_subject(subject) == [1]
    assert writer.delete_subject(subject, permanent=True) == [1, 2]
    expect_error(40401, lambda: reader.get_versions(subject))


{"avro": avro, "protobuf": protobuf, "json": json_schema, "administration": administration}[scenario]()
print(f"passed {scenario}")
