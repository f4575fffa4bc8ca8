"""Talks to a test broker through a client that is not Moontide's.

    broker_client.py URL create TOPIC [MAX_BYTES]
    broker_client.py URL send TOPIC < messages
    broker_client.py URL read TOPIC > messages

Messages are a JSON array of {headers, body, key}. Reading does not consume them.
"""
import asyncio
import json
import socket
import struct
import subprocess
import sys


def run(*command, stdin=""):
    return subprocess.run(command, input=stdin, stdout=subprocess.PIPE, encoding="utf-8",
                          check=True).stdout


def pairs(flat):
    return dict(zip(flat[::2], flat[1::2]))


class Kafka:
    def __init__(self, url, topic):
        self.address, self.topic = url.split("//")[1], topic
        self.kcat = ["kcat", "-q", "-m", "60", "-b", self.address, "-t", topic]

    def create(self, max_bytes):
        # kcat cannot configure a topic, so this is a CreateTopics request, version 2.
        def text(value):
            return struct.pack(">h", len(value)) + value.encode()
        request = (struct.pack(">hhihi", 19, 2, 1, -1, 1) + text(self.topic)
                   + struct.pack(">ihii", 3, 1, 0, 1) + text("max.message.bytes")
                   + text(str(max_bytes)) + struct.pack(">i?", 60000, False))
        with socket.create_connection(tuple(self.address.split(":"))) as link:
            link.sendall(struct.pack(">i", len(request)) + request)
            reply = link.makefile("rb").read(20 + len(self.topic))
        assert reply.endswith(b"\0\0"), reply

    def send(self, messages):
        for message in messages:
            headers = [f"-H{name}={value}" for name, value in message["headers"].items()]
            run(*self.kcat, "-P", "-X", "partitioner=murmur2", "-D", "\x1e",
                "-k", message.get("key", "k"), *headers, stdin=message["body"])

    def read(self):
        lines = run(*self.kcat, "-C", "-e", "-J", "-X", "fetch.wait.max.ms=10").split("\n")
        return [{"headers": pairs(record.get("headers", [])), "body": record["payload"],
                 "key": record["key"], "partition": record["partition"]}
                for record in map(json.loads, filter(None, lines))]


class Amqp:
    def __init__(self, url, topic):
        import pika
        self.properties, self.queue = pika.BasicProperties, topic
        self.channel = pika.BlockingConnection(pika.URLParameters(url)).channel()

    def create(self, max_bytes):
        self.channel.queue_declare(self.queue, durable=True)
        self.channel.queue_bind(self.queue, "amq.topic", self.queue + ".#")

    def send(self, messages):
        self.channel.confirm_delivery()
        for message in messages:
            properties = self.properties(headers=message["headers"], delivery_mode=2,
                                         **message.get("properties", {}))
            self.channel.basic_publish("", self.queue, message["body"], properties, True)

    def read(self):
        messages = []
        for _, properties, body in iter(lambda: self.channel.basic_get(self.queue), (None,) * 3):
            messages.append({**vars(properties), "body": body.decode()})
        self.channel.connection.close()
        return messages


class Nats:
    def __init__(self, url, topic):
        self.url, self.topic = url, topic

    def call(self, work):
        async def session():
            import nats
            client = await nats.connect(self.url, connect_timeout=60)
            result = await work(client.jetstream(timeout=60))
            await client.close()
            return result
        return asyncio.run(session())

    def create(self, max_bytes):
        self.call(lambda js: js.add_stream(
            name=self.topic, subjects=[self.topic, self.topic + ".>"], max_msg_size=max_bytes))

    def send(self, messages):
        async def work(js):
            for message in messages:
                await js.publish(self.topic, message["body"].encode(),
                                 headers=message["headers"] or None)
        self.call(work)

    def read(self):
        async def work(js):
            last = (await js.stream_info(self.topic)).state.last_seq
            stored = [await js.get_msg(self.topic, number + 1) for number in range(last)]
            return [{"headers": one.headers, "body": one.data.decode()} for one in stored]
        return self.call(work)


class Redis:
    def __init__(self, url, topic):
        self.cli, self.stream = ["redis-cli", "-e", "--json", "-u", url], topic

    def create(self, max_bytes):
        run(*self.cli, "XADD", self.stream, "MAXLEN", "0", "*", "data", "")

    def send(self, messages):
        for message in messages:
            fields = [word for pair in message["headers"].items() for word in pair]
            run(*self.cli, "-x", "XADD", self.stream, "*", *fields, "data", stdin=message["body"])

    def read(self):
        entries = json.loads(run(*self.cli, "XRANGE", self.stream, "-", "+"))
        return [{"body": fields.pop("data"), "headers": fields}
                for fields in (pairs(flat) for _, flat in entries)]


def main(url, action, topic, max_bytes="1000000"):
    kinds = {"kafka": Kafka, "amqp": Amqp, "nats": Nats, "redis": Redis}
    client = kinds[url.split(":")[0]](url, topic)
    if action == "create":
        client.create(int(max_bytes))
    elif action == "send":
        client.send(json.load(sys.stdin))
    else:
        json.dump(client.read(), sys.stdout)


if __name__ == "__main__":
    main(*sys.argv[1:])
