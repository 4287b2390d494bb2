#!/usr/bin/python3
"""Checks one running node through an independent gRPC client: a value, a refusal, bytes that do not parse.

Each subcommand makes one call, and prints its outcome as one JSON object. Exit status: 0 if the
outcome is the expected one, 1 if it is another, 2 for wrong usage.

    node_probe.py --address https://127.0.0.1:8443 --ca ca.pem --set-id S --token FILE value
    node_probe.py ... [--bad-token TEXT] refusal         # without --token and --bad-token: no token at all
    node_probe.py ... invalid [--method Deposit] [--bytes HEX]
"""

import argparse
import json
import os
import sys
from pathlib import Path
from typing import Optional, Tuple

os.environ.setdefault("GRPC_VERBOSITY", "NONE")

from custodian_protocol.messages import RESPONSES, DescribeRequest
from custodian_protocol.rpc import Refusal, open_channel, unary

GARBAGE = "0a7fff"  # a field that claims 127 bytes but has one


def parser() -> argparse.ArgumentParser:
    """The command line."""
    top = argparse.ArgumentParser(prog="node_probe.py", description=__doc__.splitlines()[0])
    top.add_argument("--address", required=True, help="https://host:port")
    top.add_argument("--ca", required=True, type=Path, help="PEM roots of the node's certificate")
    top.add_argument("--server-name", help="the name to look for in the node's certificate")
    top.add_argument("--set-id", default="probe")
    top.add_argument("--token", type=Path, help="a file with the access token for this node")
    top.add_argument("--bad-token", help="the text of a token to send instead")
    top.add_argument("--timeout", type=float, default=10.0, help="seconds for the call; default 10")
    commands = top.add_subparsers(dest="command", required=True)
    commands.add_parser("value", help="Describe, and the node_id in the answer")
    commands.add_parser("refusal", help="Describe, and the refusal with its details")
    invalid = commands.add_parser("invalid", help="bytes that are no message")
    invalid.add_argument("--method", choices=sorted(RESPONSES), default="Describe")
    invalid.add_argument("--bytes", type=bytes.fromhex, default=bytes.fromhex(GARBAGE), help="hex")
    return top


def call(options, method: str, request: bytes) -> bytes:
    """One call with the token of the command line, if there is one; raises Refusal."""
    token: Optional[str] = options.bad_token
    if token is None and options.token:
        token = options.token.read_text("ascii").strip()
    channel = open_channel(options.address, options.ca.read_bytes(), options.server_name)
    try:
        return unary(channel, method, request, token, options.timeout)
    finally:
        channel.close()


def outcome(options, method: str, request: bytes) -> dict:
    """The outcome of a call: the status OK with the answer's fields, or the refusal's fields."""
    try:
        answer = RESPONSES[method].decode(call(options, method, request))
    except Refusal as refusal:
        return {"status": refusal.status, "reason": refusal.reason, "domain": refusal.domain,
                "metadata": refusal.metadata, "request_id": refusal.request_id,
                "retry_after_ms": refusal.retry_after_ms, "message": refusal.detail}
    fields = {"status": "OK"}
    if method == "Describe":
        fields.update(node_id=answer.node_id, set_id=answer.set_id, records=len(answer.records))
    return fields


def run(options) -> Tuple[dict, bool]:
    """The outcome, and whether it is the expected one."""
    if options.command == "value":
        result = outcome(options, "Describe", DescribeRequest(set_id=options.set_id).encode())
        return result, result["status"] == "OK"
    if options.command == "refusal":
        result = outcome(options, "Describe", DescribeRequest(set_id=options.set_id).encode())
        return result, result["status"] != "OK" and bool(result["reason"])
    result = outcome(options, options.method, options.bytes)
    return result, (result["status"], result.get("reason")) == ("INVALID_ARGUMENT", "INVALID_REQUEST")


def main() -> int:
    options = parser().parse_args()
    try:
        result, expected = run(options)
    except (OSError, ValueError) as error:
        print(f"node_probe: {error}", file=sys.stderr)
        return 2
    print(json.dumps(result))
    return 0 if expected else 1


if __name__ == "__main__":
    sys.exit(main())
