#!/usr/bin/env python3
"""Makes each new volume of Kubernetes' host-path provisioner world-writable.

Only root can access these volumes. Pods run as ordinary users, and fsGroup does not apply to host paths. The mode is set only
once, which keeps a pod's later changes to it. A shell loop would fork all the time and disturb measurements.
"""
import contextlib
import time
from pathlib import Path

root = Path("/tmp/hostpath_pv")
root.mkdir(exist_ok=True)
seen: set[Path] = set()
while True:
    new = set(root.iterdir()) - seen
    for volume in new:
        with contextlib.suppress(FileNotFoundError):
            volume.chmod(0o777)
    seen |= new
    time.sleep(0.1)
