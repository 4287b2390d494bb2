#!/usr/bin/python3
"""Makes one call to a running node through an independent gRPC client, and prints its outcome as JSON."""

import argparse
import json
import os
from pathlib import Path

os.environ.setdefault("GRPC_VERBOSITY", "NONE")

from custodian_protocol.messages import DescribeRequest, DescribeResponse
from custodian_protocol.rpc import Refusal, open_channel, unary

GARBAGE = b"\x0a\x7f\xff"  # a field that claims 127 bytes but has one


def main() -> None:
    parser = argparse.ArgumentParser(prog="node_probe.py", description=__doc__)
    parser.add_argument("--address", required=True, help="https://host:port")
    parser.add_argument("--ca", required=True, type=Path, help="PEM roots of the node's certificate")
    parser.add_argument("--set-id", required=True)
    parser.add_argument("--token", type=Path, help="a file with the access token for this node; default: no token")
    parser.add_argument("--timeout", type=float, default=10.0, help="seconds for the call; default 10")
    parser.add_argument("call", choices=["value", "refusal", "invalid"],
                        help="Describe; invalid: with bytes that are no message")
    options = parser.parse_args()
    request = GARBAGE if options.call == "invalid" else DescribeRequest(set_id=options.set_id).encode()
    token = options.token.read_text("ascii") if options.token else None
    channel = open_channel(options.address, options.ca.read_bytes())
    try:
        answer = unary(channel, "Describe", request, token, options.timeout)
        print(json.dumps({"status": "OK", "node_id": DescribeResponse.decode(answer).node_id}))
    except Refusal as refusal:
        fields = ("status", "reason", "domain", "request_id")
        print(json.dumps({name: getattr(refusal, name) for name in fields}))


if __name__ == "__main__":
    main()
