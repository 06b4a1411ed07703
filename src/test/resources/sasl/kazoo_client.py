"""Logs in with kazoo, creates a znode that only its creator may use, and prints the ACL.

The working directory holds the files of the user's Secret. The argument is the hosts file of the cluster.
"""
import socket
import sys
from pathlib import Path

from kazoo.client import KazooClient
from kazoo.security import CREATOR_ALL_ACL

lines = [line.split() for line in Path(sys.argv[1]).read_text().splitlines() if line.strip()]
addresses = {name: line[0] for line in lines for name in line[1:]}
resolve = socket.getaddrinfo
socket.getaddrinfo = lambda host, *rest: resolve(addresses[host] if host in addresses else socket.inet_ntoa(socket.inet_aton(host)), *rest)

if Path("password").exists():
    sasl = {"mechanism": "DIGEST-MD5", "username": Path("username").read_text(), "password": Path("password").read_text()}
else:
    sasl = {"mechanism": "GSSAPI", "service": "zookeeper"}

client = KazooClient(hosts=Path("connectString").read_text(), sasl_options=sasl, timeout=30)
client.start(timeout=60)
client.create("/kazoo", acl=CREATOR_ALL_ACL)
print("ACL:", *(f"{entry.id.scheme}:{entry.id.id}" for entry in client.get_acls("/kazoo")[0]))
client.stop()
