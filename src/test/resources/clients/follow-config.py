"""Follows /zookeeper/config with kazoo. It writes, and prints the number of voters, after every change.

follow-config.py CONNECT_STRING
"""
import queue
import sys

from kazoo.client import KazooClient

client = KazooClient(sys.argv[1])
client.start(60)
session = client.client_id[0]
changes = queue.Queue()
client.DataWatch("/zookeeper/config", lambda data, _: changes.put(data.decode()))
while True:
    hosts = [line.split(";")[1] for line in changes.get().splitlines() if ":participant;" in line]
    client.set_hosts(",".join(hosts))
    client.retry(client.set, "/", b"")
    print(len(hosts), "members,", "same session" if client.client_id[0] == session else "new session", flush=True)
