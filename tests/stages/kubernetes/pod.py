#!/usr/bin/env python3
"""Makes the files of the pod in a Kubernetes manifest as the kubelet makes them, and prints the options for "buildah run" that mount them.

Usage: pod.py MANIFEST FOLDER SECRETS. SECRETS has a folder for each secret, and for each ConfigMap that the manifest lacks, with a file
for each key.
"""
import os
import sys

import yaml

USER = 10001


def write_volume(folder, contents, mode):
    """A volume of a ConfigMap or Secret: each name is a link through the link ..data, which the kubelet exchanges at a change."""
    version = "..2026_01_01_00_00_00.1"
    os.makedirs(f"{folder}/{version}")
    os.symlink(version, f"{folder}/..data")
    for name, content in contents.items():
        path = f"{folder}/{version}/{name}"
        with open(path, "wb") as file:
            file.write(content)
        os.chown(path, 0, USER)
        os.chmod(path, mode)
        os.symlink(f"..data/{name}", f"{folder}/{name}")


def read_folder(folder):
    return {name: open(f"{folder}/{name}", "rb").read() for name in os.listdir(folder)}


def main(manifest, folder, secrets):
    objects = list(yaml.safe_load_all(open(manifest)))
    node_set = next(o for o in objects if o["kind"] in ("StatefulSet", "Deployment"))["spec"]
    pod = node_set["template"]["spec"]
    maps = {o["metadata"]["name"]: o["data"] for o in objects if o["kind"] == "ConfigMap"}
    claims = [{"name": claim["metadata"]["name"]} for claim in node_set.get("volumeClaimTemplates", [])]
    for volume in pod["volumes"] + claims:
        path = f"{folder}/{volume['name']}"
        if "configMap" in volume:
            name = volume["configMap"]["name"]
            contents = {key: text.encode() for key, text in maps[name].items()} if name in maps else read_folder(f"{secrets}/{name}")
            write_volume(path, contents, 0o644)
        elif "secret" in volume:
            write_volume(path, read_folder(f"{secrets}/{volume['secret']['secretName']}"), volume["secret"]["defaultMode"])
        else:
            # The kubelet gives it to the pod's fsGroup.
            os.makedirs(path)
            os.chown(path, 0, pod["securityContext"]["fsGroup"])
            os.chmod(path, 0o2775)
    node = pod["containers"][0]
    for mount in node["volumeMounts"]:
        source = os.path.join(folder, mount["name"], mount.get("subPath", "")).rstrip("/")
        if not os.path.exists(source):
            # The kubelet makes it like the volume, whose group it inherits.
            os.makedirs(source)
            os.chmod(source, 0o2775)
        print(f"--volume={source}:{mount['mountPath']}")
    for variable in node["env"]:
        print(f"--env={variable['name']}={variable['value']}")


main(*sys.argv[1:])
