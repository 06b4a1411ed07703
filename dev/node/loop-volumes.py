#!/usr/bin/env python3
"""Provisions, expands and deletes the volumes of the classes in loop-volumes.yaml: loop-volumes.py FOLDER API_SERVER

Each volume is a file system on a loop device, which is mounted in FOLDER and published as a local PersistentVolume.
"""
import json
import re
import ssl
import subprocess
import sys
import time
import urllib.request
from pathlib import Path
from typing import Any

PROVISIONER = "quorate.dev/loop"
UNITS = {"": 1, "k": 10**3, "M": 10**6, "G": 10**9, "Ki": 2**10, "Mi": 2**20, "Gi": 2**30}
SMALLEST_XFS = 300 * 2**20
folder, server = Path(sys.argv[1]), sys.argv[2]
tls = ssl.create_default_context(cafile="ca.crt")
Resource = dict[str, Any]


def api(path: str, method: str = "GET", body: Resource | None = None) -> Resource:
    content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
    headers = {"Authorization": "Bearer admin", "Content-Type": content_type}
    request = urllib.request.Request(server + path, body and json.dumps(body).encode(), headers, method=method)
    with urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls)).open(request) as response:
        return json.load(response)


def run(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def to_bytes(quantity: str) -> int:
    number, unit = re.split(r"(?<=\d)(?=[kMG]|$)", quantity)
    return int(float(number) * UNITS[unit])


def provision(pvc: Resource, storage_class: Resource) -> None:
    node = pvc["metadata"].get("annotations", {}).get("volume.kubernetes.io/selected-node")
    if node is None and storage_class["volumeBindingMode"] == "WaitForFirstConsumer":
        return
    name, size = "pvc-" + pvc["metadata"]["uid"], pvc["spec"]["resources"]["requests"]["storage"]
    file_system, image = storage_class["parameters"]["fsType"], folder / f"{name}.img"
    run("truncate", f"--size={max(to_bytes(size), SMALLEST_XFS if file_system == 'xfs' else 0)}", image)
    run("mkfs." + file_system, "-q", *(["-e", "remount-ro"] if file_system == "ext4" else []), image)
    run("mount", "--mkdir", "-o", "loop", image, folder / name)
    nodes = {"operator": "In", "values": [node]} if node else {"operator": "Exists"}
    spec = {
        "accessModes": pvc["spec"]["accessModes"],
        "capacity": {"storage": size},
        "claimRef": {key: pvc["metadata"][key] for key in ("namespace", "name", "uid")},
        "local": {"path": str(folder / name)},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", **nodes}]}]}},
        "persistentVolumeReclaimPolicy": "Delete",
        "storageClassName": storage_class["metadata"]["name"],
    }
    metadata = {"name": name, "annotations": {"pv.kubernetes.io/provisioned-by": PROVISIONER}}
    api("/api/v1/persistentvolumes", "POST", {"metadata": metadata, "spec": spec})


def expand(pvc: Resource) -> None:
    name, size = pvc["spec"]["volumeName"], pvc["spec"]["resources"]["requests"]["storage"]
    run("truncate", f"--size=>{to_bytes(size)}", folder / f"{name}.img")
    run("losetup", "--set-capacity", run("findmnt", "--noheadings", "--output=SOURCE", folder / name))
    run("xfs_growfs", folder / name)
    capacity = {"capacity": {"storage": size}}
    api(f"/api/v1/persistentvolumes/{name}", "PATCH", {"spec": capacity})
    api("/api/v1/namespaces/{namespace}/persistentvolumeclaims/{name}/status".format(**pvc["metadata"]), "PATCH", {"status": capacity})


def delete(name: str) -> None:
    run("umount", "--lazy", folder / name)
    (folder / f"{name}.img").unlink()
    api(f"/api/v1/persistentvolumes/{name}", "DELETE")


def reconcile() -> None:
    classes = {c["metadata"]["name"]: c for c in api("/apis/storage.k8s.io/v1/storageclasses")["items"] if c["provisioner"] == PROVISIONER}
    volumes = {pv["metadata"]["name"]: pv for pv in api("/api/v1/persistentvolumes")["items"] if pv["spec"].get("storageClassName") in classes}
    for name, pv in volumes.items():
        if pv["status"]["phase"] == "Released" and (folder / f"{name}.img").exists():
            delete(name)
        elif pv["status"]["phase"] == "Bound" and not (folder / name).is_mount():  # the cluster was restarted
            run("mount", "-o", "loop", folder / f"{name}.img", folder / name)
    for pvc in api("/api/v1/persistentvolumeclaims")["items"]:
        storage_class = classes.get(pvc["spec"].get("storageClassName"))
        if storage_class is None:
            continue
        if pvc["status"]["phase"] == "Bound":
            if to_bytes(pvc["spec"]["resources"]["requests"]["storage"]) > to_bytes(pvc["status"]["capacity"]["storage"]):
                expand(pvc)
        elif "volumeName" not in pvc["spec"] and "pvc-" + pvc["metadata"]["uid"] not in volumes:
            provision(pvc, storage_class)


folder.mkdir(exist_ok=True)
while True:
    try:
        reconcile()
    except (OSError, subprocess.CalledProcessError) as error:
        print(error, flush=True)
    time.sleep(1)
