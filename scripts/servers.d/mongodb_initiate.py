"""Makes the test server on this port a one-member replica set, and waits until it is writable."""
import importlib
import sys
import time

address = f"127.0.0.1:{sys.argv[1]}"
# Debian's PyMongo has no type information.
client = importlib.import_module("pymongo").MongoClient(address, directConnection=True)
fresh = client.local.system.replset.find_one() is None
if fresh:
    client.admin.command("replSetInitiate", {"_id": "rs", "members": [{"_id": 0, "host": address}]})
while not client.admin.command("hello")["isWritablePrimary"]:
    time.sleep(0.1)
if fresh:
    client.app.command("createUser", "asked", pwd="secret", roles=["readWrite"])
