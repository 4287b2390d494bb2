"""When a client may destroy a record: section 14. `decide` is pure, and `send` makes the calls that it names."""

from dataclasses import dataclass, field
from enum import Enum
from typing import Callable, Dict, FrozenSet, List, Optional, Sequence, Tuple

from .choosing import Held, Shown, View, quorum_for_retiring, shown_records
from .encoding import u8
from .keys import SigningKey, signed_message
from .messages import ACTIVE, PENDING, DeleteRequest, RetireRequest
from .protobuf import Message
from .sets import CustodianSet


class Goal(Enum):
    """The operation that wants to destroy records."""

    RECOVERY = "recovery"
    REMOVAL = "removal"
    CHANGE = "change"
    CHANGE_KEEPING_FORMER = "change_keeping_former"
    DELETION = "deletion"


class Result(Enum):
    """How the try of a secret at a record ended."""

    NOT_OPENED = "not_opened"
    UNREADABLE = "unreadable"
    OTHER_KEY = "other_key"
    SAME_KEY = "same_key"


@dataclass(frozen=True)
class Try:
    """A try at the record with this header hash. `names` is the same_key of its payload."""

    header_hash: bytes
    result: Result
    names: Tuple[bytes, ...] = ()


@dataclass(frozen=True)
class Situation:
    """Everything on which `decide` depends. `active`, `stored` and `size` are about the record that is to stay."""

    goal: Goal
    custodians: CustodianSet
    view: View
    present: Held
    tries: Sequence[Try] = ()
    given_up: FrozenSet[bytes] = frozenset()
    owned: FrozenSet[bytes] = frozenset()
    active: FrozenSet[str] = frozenset()
    stored: FrozenSet[str] = frozenset()
    size: Optional[Tuple[int, int]] = None


@dataclass(frozen=True)
class Call:
    """A Retire, or a Delete that names the state `deletes_as`."""

    node: str
    record_id: bytes
    header_hash: bytes
    deletes_as: Optional[int] = None


@dataclass(frozen=True)
class Verdict:
    """The records that stay, whether a change must not begin, and the calls to send."""

    kept: List[Held]
    refused: bool = False
    calls: List[Call] = field(default_factory=list)


def decide(now: Situation) -> Verdict:
    """A change asks twice: before its first Deposit, and after its Activates."""
    others = [r for r in shown_records(now.view) if r.header.record_id != now.present.header.record_id]
    if now.goal is Goal.DELETION:
        deletes = [call for node in sorted(now.view.shown) for call in _deletes(now, node)]
        return Verdict([r for r in others if _stays_held(r, deletes)], calls=deletes)
    kept = [r for r in others if _may_hold_an_only_copy(now, r)]
    if kept and now.goal in (Goal.CHANGE, Goal.CHANGE_KEEPING_FORMER):
        return Verdict(kept, refused=True)
    nodes, threshold = now.size or (len(now.present.header.participants), now.present.header.threshold)
    if len(now.active) < quorum_for_retiring(nodes, threshold):
        return Verdict(kept)
    if now.goal is Goal.RECOVERY:
        return Verdict(kept, calls=_calls_of_recovery(now, kept))
    if now.goal is Goal.REMOVAL:
        return Verdict(kept, calls=_retires(now, lambda s: not _is_present(now, s) and s.record_id in now.given_up))
    return Verdict(kept, calls=_calls_of_change(now))


def has_attempts_to_spare(left: int, max_attempts: int) -> bool:
    """Whether a client that has a key already may try a secret at a further record."""
    return left > 1 and 2 * left > max_attempts


def is_known_as(tries: Sequence[Try], result: Result, record: Held) -> bool:
    """Whether the record opened with this result, or one that did so names it."""
    return any(t.header_hash == record.header_hash or record.header.record_id in t.names for t in tries if t.result is result)


def send(
    call_node: Callable[[str, str, Message], object], account: bytes, calls: Sequence[Call], signer: Callable[[Call], SigningKey]
) -> None:
    """Makes the calls of one node in their order. Raises the first failure."""
    for call in calls:
        purpose, state = ("retire", b"") if call.deletes_as is None else ("delete", u8(call.deletes_as))
        message = signed_message(purpose, call.node, account, call.record_id, state + call.header_hash)
        signature = signer(call).sign(message)
        if call.deletes_as is None:
            call_node(call.node, "Retire", RetireRequest(record_id=call.record_id, signature=signature))
        else:
            request = DeleteRequest(record_id=call.record_id, signature=signature, state=call.deletes_as)
            call_node(call.node, "Delete", request)
        if call.deletes_as == ACTIVE:
            return


def by_node(calls: Sequence[Call]) -> Dict[str, List[Call]]:
    """The calls of each node that has some."""
    return {node: [call for call in calls if call.node == node] for node in {call.node for call in calls}}


def _may_hold_an_only_copy(now: Situation, record: Held) -> bool:
    holders = [p for p in record.header.participants if p.node_id in record.shown or p.node_id not in now.view.shown]
    return (
        len(holders) >= record.header.threshold
        and not is_known_as(now.tries, Result.SAME_KEY, record)
        and record.header.record_id not in now.given_up
    )


def _stays_held(record: Held, deletes: Sequence[Call]) -> bool:
    reached = {call.node for call in deletes if call.deletes_as == ACTIVE or call.header_hash == record.header_hash}
    return len(record.shown.keys() - reached) >= record.header.threshold


def _is_present(now: Situation, shown: Shown) -> bool:
    return shown.record_id == now.present.header.record_id


def _calls_of_recovery(now: Situation, kept: Sequence[Held]) -> List[Call]:
    if any(_may_lack_present(now, p.node_id) for p in now.present.header.participants):
        return []
    hashes = {record.header_hash for record in kept}
    credible = [record.header.generation for record in kept if len(record.shown) >= now.custodians.threshold]
    return _retires(
        now,
        lambda s: not _is_present(now, s) and s.header_hash not in hashes and all(s.generation <= generation for generation in credible),
    )


def _may_lack_present(now: Situation, node: str) -> bool:
    if node in now.active:
        return False
    live = now.view.live(node)
    return node not in now.view.shown or (
        any(s.status.state != PENDING for s in live) and all(s.header_hash != now.present.header_hash for s in live)
    )


def _calls_of_change(now: Situation) -> List[Call]:
    keeps = now.goal is Goal.CHANGE_KEEPING_FORMER
    calls = _retires(now, lambda s: not (keeps and _is_present(now, s)))
    silent = now.custodians.nodes.keys() - now.view.shown.keys()
    former = {p.node_id for p in now.present.header.participants}
    for node in sorted(now.custodians.nodes.keys() - now.active - now.stored):
        if node not in silent:
            calls += [] if keeps and now.view.find(node, now.present.header.record_id) else _deletes(now, node)
        elif node in former and not keeps and len(silent) < now.custodians.min_threshold:
            calls.append(Call(node, now.present.header.record_id, now.present.header_hash, ACTIVE))
    return calls


def _retires(now: Situation, goes: Callable[[Shown], bool]) -> List[Call]:
    return [
        Call(node, s.record_id, s.header_hash)
        for node in sorted(now.active)
        for s in now.view.live(node)
        if s.status.state != PENDING and goes(s)
    ]


def _deletes(now: Situation, node: str) -> List[Call]:
    active_first = sorted(now.view.live(node), key=lambda s: s.status.state != ACTIVE)
    return [Call(node, s.record_id, s.header_hash, s.status.state) for s in active_first if s.record_id in now.owned]
