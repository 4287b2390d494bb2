#!/usr/bin/python3
"""Runs the scenarios of retirement-v1.json against the independent implementation in custodian_protocol.

Usage: check_retirement.py [scenarios.json]. Prints one line per mismatch and a count; exits 1 on any mismatch.
"""

import json
import sys
from pathlib import Path
from typing import Any, Dict, FrozenSet, List

from check_vectors import DEFAULT, Report
from custodian_protocol import messages
from custodian_protocol.choosing import Held, Shown, View, held_records, order_to_try
from custodian_protocol.encoding import sha256
from custodian_protocol.keys import RecordKeys, signed_message
from custodian_protocol.retiring import Call, Goal, Result, Situation, Try, decide, has_attempts_to_spare
from custodian_protocol.sets import CustodianSet, SetNode

STATES = {"PENDING": messages.PENDING, "ACTIVE": messages.ACTIVE, "SUPERSEDED": messages.SUPERSEDED}
ACCOUNT = bytes(32)


class Scenario:
    """One scenario, with a header and an owner key for each of its records."""

    def __init__(self, fields: Dict[str, Any]) -> None:
        self.fields = fields
        self.keys = {name: RecordKeys(sha256(name.encode()), record_id(name)) for name in fields["records"]}
        self.records = {name: self._record(name, record) for name, record in fields["records"].items()}
        self.view = View(
            {
                node: [self._shown(node, name, state) for name, state in states.items()]
                for node, states in fields["shown"].items()
                if states is not None
            }
        )

    def check(self, report: Report) -> None:
        """Compares the choice of the record and the decision with the expected ones."""
        name, expected = self.fields["name"], self.fields["expect"]
        order = order_to_try(held_records(self.view), self.fields["threshold"])
        verdict = decide(self._situation())
        report.equal(f"{name}: chosen", self._name(order[0].header_hash) if order else None, expected["chosen"])
        report.equal(f"{name}: kept", sorted(self._name(r.header_hash) for r in verdict.kept), expected["kept"])
        report.equal(f"{name}: refused", verdict.refused, expected["refused"])
        calls = [self._words(call) for call in sorted(verdict.calls, key=lambda call: call.node)]
        report.equal(f"{name}: calls", calls, expected["calls"])

    def _situation(self) -> Situation:
        fields = self.fields
        nodes = {node: SetNode(node, "", False) for node in fields["shown"]}
        size = fields.get("new_record")
        return Situation(
            Goal(fields["goal"]),
            CustodianSet("scenarios", fields["threshold"], fields["min_threshold"], nodes),
            self.view,
            self.records[fields["present"]],
            tries=[Try(self.records[t["record"]].header_hash, Result(t["result"]), tuple(record_ids(t["names"]))) for t in fields["tries"]],
            given_up=record_ids(fields["given_up"]),
            owned=record_ids(fields["owned"]),
            active=frozenset(fields["active"]),
            stored=frozenset(fields["stored"]),
            size=(size["nodes"], size["threshold"]) if size else None,
        )

    def _record(self, name: str, fields: Dict[str, Any]) -> Held:
        header = messages.RecordHeader(
            account_id=ACCOUNT,
            record_id=record_id(name),
            generation=fields["generation"],
            threshold=fields["threshold"],
            owner_public_key=self.keys[name].owner.public_bytes,
            participants=[messages.Participant(node_id=node) for node in fields["participants"]],
        )
        return Held(header, sha256(header.encode()), {})

    def _shown(self, node: str, name: str, state: str) -> Shown:
        record, replaced = self.records[name], self.fields["records"][name]["replaces"]
        status = messages.RecordStatus(header=record.header.encode(), state=STATES[state])
        if replaced:
            message = signed_message("replace", node, ACCOUNT, record_id(name), record.header_hash)
            status.replace_signature = self.keys[replaced].owner.sign(message)
        return Shown(status, record.header)

    def _name(self, header_hash: bytes) -> str:
        return next(name for name, record in self.records.items() if record.header_hash == header_hash)

    def _words(self, call: Call) -> str:
        name = self._name(call.header_hash)
        state = next((word for word, state in STATES.items() if state == call.deletes_as), None)
        return f"{call.node} delete {name} {state}" if state else f"{call.node} retire {name}"


def record_id(name: str) -> bytes:
    """The record_id that stands for a name of the scenarios."""
    return name.encode().ljust(16, b"\0")


def record_ids(names: List[str]) -> FrozenSet[bytes]:
    """The same for several names."""
    return frozenset(record_id(name) for name in names)


def main(arguments: List[str]) -> int:
    """Checks every scenario, and returns the exit status."""
    path = Path(arguments[0]) if arguments else DEFAULT.with_name("retirement-v1.json")
    published = json.loads(path.read_text("utf-8"))
    report = Report()
    for fields in published["scenarios"]:
        Scenario(fields).check(report)
    for case in published["attempts"]:
        report.equal(f"attempts {case}", has_attempts_to_spare(case["left"], case["max_attempts"]), case["tried"])
    print(f"{report.checks} checks over {len(published['scenarios'])} scenarios, {report.failures} mismatches")
    return 1 if report.failures else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
