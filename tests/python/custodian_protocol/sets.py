"""Reads the set of custodians from a file: section 14."""

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Dict, List

from .encoding import is_name


class SetRejected(ValueError):
    """The set file does not describe a set."""


@dataclass(frozen=True)
class SetNode:
    """One custodian of a set."""

    node_id: str
    address: str
    retired: bool


@dataclass(frozen=True)
class CustodianSet:
    """The custodians of an account, and the thresholds for new and for old records."""

    set_id: str
    threshold: int
    min_threshold: int
    nodes: Dict[str, SetNode]

    @property
    def participants(self) -> List[str]:
        """The nodes of a new record, in the order of the file."""
        return [node.node_id for node in self.nodes.values() if not node.retired]


def load_set(path: Path) -> CustodianSet:
    """Reads a set file."""
    try:
        fields = json.loads(path.read_text("utf-8"))
        nodes = [SetNode(entry["node_id"], entry["address"], bool(entry.get("retired"))) for entry in fields["nodes"]]
        loaded = CustodianSet(fields["set_id"], fields["threshold"],
                              fields.get("min_threshold", fields["threshold"]),
                              {node.node_id: node for node in nodes})
    except (OSError, ValueError) as error:
        raise SetRejected(f"cannot read the set: {error}") from error
    except (KeyError, TypeError) as error:
        raise SetRejected(f"the set file has a missing or misplaced field: {error}") from error
    _check(loaded, len(nodes))
    return loaded


def _check(loaded: CustodianSet, entries: int) -> None:
    if len(loaded.nodes) != entries:
        raise SetRejected("two nodes have one node_id")
    if not is_name(loaded.set_id) or not all(is_name(n) for n in loaded.nodes):
        raise SetRejected("set_id or a node_id is not a name")
    count = len(loaded.participants)
    if not (1 <= loaded.threshold <= count < 2 * loaded.threshold and count <= 16):
        raise SetRejected("threshold is not t with t <= n and 2t > n, with n at most 16 nodes not retired")
    if not 1 <= loaded.min_threshold <= loaded.threshold:
        raise SetRejected("min_threshold is not in 1..threshold")
