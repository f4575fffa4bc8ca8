"""Reads and writes messages with the CloudEvents and Standard Webhooks SDKs.

    sdk.py read SCHEME [SECRET...] < message    prints the attributes and `data`
    sdk.py write SCHEME < event                 prints a binary and a structured message
"""
import json
import sys

from cloudevents.core.bindings import http, kafka, rabbitmq
from cloudevents.core.v1.event import CloudEvent


def read(message, scheme, *secrets):
    headers, body = message["headers"], message["body"].encode()
    for secret in secrets:
        from standardwebhooks import Webhook
        Webhook(secret).verify(body, headers)
    if scheme in ("kafka", "redis"):
        encoded = {name: value.encode() for name, value in headers.items()}
        event = kafka.from_kafka_event(kafka.KafkaMessage(encoded, message.get("key"), body))
    elif scheme == "amqp":
        event = rabbitmq.from_rabbitmq_event(
            rabbitmq.RabbitMQMessage(headers, message["content_type"], body))
    else:
        event = http.from_http_event(http.HTTPMessage(headers, body))
    return {**event.get_attributes(), "data": event.get_data()}


def write(fields, scheme):
    binding = {"kafka": kafka, "redis": kafka, "amqp": rabbitmq}.get(scheme, http)
    data, messages = fields.pop("data"), []
    for mode in ("binary", "structured"):
        event = CloudEvent({**fields, "id": mode, "datacontenttype": "application/json"}, data)
        parts = vars(getattr(binding, f"to_{mode}_event")(event))
        messages.append({"headers": parts["headers"], "key": fields["partitionkey"],
                         "body": parts.get("body") or parts["value"],
                         "properties": {"content_type": parts.get("content_type")}})
    return messages


result = {"read": read, "write": write}[sys.argv[1]](json.load(sys.stdin), *sys.argv[2:])
json.dump(result, sys.stdout,
          default=lambda value: value.decode() if isinstance(value, bytes) else value.isoformat())
