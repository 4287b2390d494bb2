#!/usr/bin/python3
"""Enrols or recovers a key with the independent client. The secret comes on standard input."""

import argparse
import base64
import json
import os
import sys
from pathlib import Path

os.environ.setdefault("GRPC_VERBOSITY", "NONE")

from custodian_client import CustodianClient, load_set


def parser() -> argparse.ArgumentParser:
    """The command line."""
    top = argparse.ArgumentParser(prog="custodian_cli.py", description=__doc__)
    top.add_argument("--set", required=True, type=Path, help="the set of custodians, JSON")
    top.add_argument("--tokens", required=True, help="the file with a node's token; {node_id} stands for the node")
    top.add_argument("--ca", required=True, type=Path, help="PEM roots of the nodes' certificates")
    top.add_argument("--timeout", type=float, default=10.0, help="seconds for one call; default 10")
    top.add_argument("--old-secret", help="enroll: recover with this secret first, and replace the recovered record")
    top.add_argument("--remove-others", action="store_true", help="enroll: keep this key, and remove every other record")
    top.add_argument("command", choices=["enroll", "recover"])
    top.add_argument("key", type=Path, help="the file with the key; recover writes it")
    return top


def enroll(client: CustodianClient, secret: str, options) -> None:
    """Stores the key. Every step must succeed at every node."""
    former = client.recover(options.old_secret) if options.old_secret else None
    failed = former.aftermath.result() if former else {}
    failed.update(client.enrol(secret, options.key.read_bytes(), replacing=former, names_key=options.remove_others))
    if failed:
        sys.exit(f"custodian_cli: {failed}")


def recover(client: CustodianClient, secret: str, options) -> None:
    """Writes the key, and waits for the Confirms."""
    recovered = client.recover(secret)
    options.key.write_bytes(recovered.payload.secret)
    for leftover in recovered.leftovers:
        print(f"custodian_cli: generation {leftover.header.generation} stays, and may hold another key", file=sys.stderr)
    recovered.aftermath.result()


def main() -> None:
    options = parser().parse_args()
    custodians = load_set(options.set)
    tokens = {node: Path(options.tokens.replace("{node_id}", node)).read_text("ascii") for node in custodians.nodes}
    claims = json.loads(base64.urlsafe_b64decode(next(iter(tokens.values())).split(".")[1] + "=="))
    client = CustodianClient(custodians, options.ca.read_bytes(), claims["iss"], claims["sub"], tokens, options.timeout)
    secret = sys.stdin.buffer.read().decode("utf-8")
    {"enroll": enroll, "recover": recover}[options.command](client, secret, options)
    client.close()


if __name__ == "__main__":
    main()
