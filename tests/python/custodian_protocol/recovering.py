"""Recover: section 14."""

import hmac
import itertools
import secrets
import threading
from concurrent.futures import Future, ThreadPoolExecutor, as_completed
from dataclasses import dataclass, replace
from typing import Dict, FrozenSet, Iterator, List, Optional, Sequence

from . import envelope, shamir
from .choosing import Held, View, held_records, order_to_try
from .encoding import sha256, u64
from .failures import CustodyError
from .keys import RecordKeys, SigningKey, signed_message, verify
from .messages import ACTIVE, PENDING, REFRESH_FIELDS, ConfirmRequest, EvaluateRequest, EvaluateResponse, SecretPayload
from .oprf import Blinding, oprf_input, xor
from .p256 import NotOnCurve
from .retiring import Goal, Result, Situation, Try, by_node, decide, has_attempts_to_spare, send
from .rpc import Faulty, Refusal
from .stretching import normalise, stretch

MOST_TRIES = 4


@dataclass
class Recovered:
    """A recovered record. `aftermath` is a future for the nodes' failures, after late answers, Confirms and Retires.

    `other_keys` are further keys that the secret opens. `leftovers` are the records that stay, since they may hold
    another key: their secrets and owner keys still work.
    """

    held: Held
    keys: RecordKeys
    payload: SecretPayload
    aftermath: Future
    tries: List[Try]
    other_keys: List[bytes]
    leftovers: List[Held]

    def owners(self) -> Dict[bytes, SigningKey]:
        """The owner keys of this record and of earlier ones, by record id, the newest first."""
        former = {f.record_id: SigningKey(f.owner_private_key) for f in self.payload.former_owners}
        return {self.held.header.record_id: self.keys.owner, **former}


@dataclass
class Answer:
    """A node's answer to Evaluate. It has used up an attempt, and it may be faulty."""

    node: str
    attempt_id: bytes
    response: EvaluateResponse
    share: Optional[bytes] = None
    fault: Optional[Faulty] = None


def recover(client, secret: str, tries_older: bool = False) -> Recovered:
    """Tries the chosen record, then the others that enough nodes hold. The newest counts; raises CustodyError."""
    normalise(secret)
    view = client.describe()
    order = order_to_try(held_records(view), client.custodians.threshold)
    if not order:
        raise _nothing_held(client, view)
    attempts = [Attempt(client, view, held) for held in order]
    if not any(attempt.is_free for attempt in attempts):
        attempts[0].require_free()
    tried: List[Attempt] = []
    for attempt in sorted(attempts, key=lambda a: not a.is_credible):
        if attempt.is_free and len(tried) < MOST_TRIES and _is_wanted(attempt, tried, tries_older):
            attempt.run(secret)
            tried.append(attempt)
    opened = sorted((attempt for attempt in tried if attempt.keys), key=lambda a: -a.header.generation)
    if not opened:
        raise _failure(tried)
    main = next((attempt for attempt in opened if attempt.payload), None)
    if main is None:
        for attempt in opened:
            Settlement(attempt).confirm(activates=False)
        raise CustodyError("the secret is right, but the record cannot be read")
    return _conclude(main, opened)


def prove(client, view: View, records: Sequence[Held], secret: str, keys: Sequence[bytes]) -> List[Try]:
    """Tries the new secret of a change at the records in its way. Those with one of `keys` hold the same key."""
    attempts = [Attempt(client, view, held) for held in records]
    if not all(a.is_free and a.is_credible and a.has_attempts_to_spare for a in attempts):
        return []
    for attempt in attempts:
        attempt.run(secret)
        if attempt.keys:
            Settlement(attempt).confirm(activates=attempt.outcome(keys).result is Result.SAME_KEY)
    return [attempt.outcome(keys) for attempt in attempts]


def _is_wanted(attempt: "Attempt", tried: Sequence["Attempt"], tries_older: bool) -> bool:
    """Once there is a key, a record is tried only if it is credible, may hold another key, and can afford it."""
    affords = tries_older or attempt.has_attempts_to_spare
    return all(attempt.is_credible and attempt.header.record_id not in read.payload.same_key
               and (affords or attempt.header.generation >= read.header.generation)
               for read in tried if read.payload)


def _conclude(main: "Attempt", opened: Sequence["Attempt"]) -> Recovered:
    key = main.payload.secret
    now = Situation(Goal.RECOVERY, main.client.custodians, main.view, main.held, [a.outcome([key]) for a in opened])
    aftermath: Future = Future()
    threading.Thread(target=_settle, args=(main, opened, now, aftermath), daemon=True).start()
    other_keys = [a.payload.secret for a in opened if a.outcome([key]).result is Result.OTHER_KEY]
    return Recovered(main.held, main.keys, main.payload, aftermath, list(now.tries), other_keys, decide(now).kept)


def _nothing_held(client, view: View) -> Exception:
    without = [node for node, shown in view.shown.items() if not any(s.header for s in shown)]
    if len(without) > len(client.custodians.nodes) - client.custodians.min_threshold:
        return CustodyError("there is no record of this account", view.failed)
    return CustodyError("too few nodes show one record of this account", view.failed)


def _failure(tried: List["Attempt"]) -> Exception:
    first = tried[0]
    if not any(attempt.has_quorum for attempt in tried):
        return CustodyError(f"{len(first.good)} good answers, and {first.threshold} are needed", first.failed)
    certain = all(len(attempt.good) >= 2 * attempt.threshold - 1 for attempt in tried)
    doubt = "" if certain else ", or a node is faulty"
    return CustodyError(f"the secret is wrong{doubt}; {first.attempts_left()} attempts left", first.failed)


class Attempt:
    """One secret against one record."""

    def __init__(self, client, view: View, held: Held):
        self.client, self.view, self.held = client, view, held
        self.header, self.threshold = held.header, held.header.threshold
        self.indexes = {p.node_id: p.index for p in held.header.participants}
        self.good: Dict[str, Answer] = {}
        self.charged: Dict[str, Answer] = {}
        self.failed: Dict[str, Exception] = {n: e for n, e in view.failed.items() if n in self.indexes}
        self.keys: Optional[RecordKeys] = None
        self.payload: Optional[SecretPayload] = None

    @property
    def is_credible(self) -> bool:
        """Whether as many nodes show the record as the set's threshold."""
        return len(self.held.shown) >= self.client.custodians.threshold

    @property
    def has_attempts_to_spare(self) -> bool:
        """Whether a secret that may well be wrong can be tried here."""
        return has_attempts_to_spare(self.held.attempts_left, self.header.max_attempts)

    @property
    def has_quorum(self) -> bool:
        """Whether at least t answers were good."""
        return len(self.good) >= self.threshold

    def _waits(self) -> List[int]:
        """For each node with an attempt left, the milliseconds until it accepts one; ascending."""
        return sorted(max(0, s.status.retry_after_ms) for s in self.held.shown.values()
                      if s.status.attempts_remaining > 0)

    @property
    def is_free(self) -> bool:
        """Whether t participants would take an attempt now."""
        return sum(wait == 0 for wait in self._waits()) >= self.threshold

    def require_free(self) -> None:
        """Raises CustodyError with the time after which t participants would take an attempt."""
        if self.is_free:
            return
        waits = self._waits()
        if len(waits) < self.threshold:
            raise CustodyError("the attempts at the record are used up")
        wait = waits[self.threshold - 1]
        raise CustodyError(f"the next attempt is possible in {wait} ms")

    def run(self, secret: str) -> None:
        """Asks every participant at once. Sets `keys` and `payload` as soon as t answers combine."""
        kdf = self.header.kdf
        stretched = stretch(secret, kdf.salt, kdf.memory_kib, kdf.iterations, kdf.parallelism)
        nodes = [node for node in self.indexes if not isinstance(self.view.failed.get(node), Faulty)]
        pool = ThreadPoolExecutor(len(nodes))
        self.calls = {pool.submit(self._evaluate, node, stretched): node for node in nodes}
        pool.shutdown(wait=False)
        self.arriving = as_completed(self.calls)
        for call in self.arriving:
            node = self.take(call)
            self.keys = self._search(node) if node else None
            if self.keys:
                self.payload = self._open(self.keys, self.good[node].response.envelope)
                return

    def outcome(self, keys: Sequence[bytes]) -> Try:
        """The result of the try, given the private keys that count as the same."""
        if self.payload is None:
            return Try(self.held.header_hash, Result.UNREADABLE if self.keys else Result.NOT_OPENED)
        same = any(hmac.compare_digest(self.payload.secret, key) for key in keys)
        return Try(self.held.header_hash, Result.SAME_KEY if same else Result.OTHER_KEY, tuple(self.payload.same_key))

    def _evaluate(self, node: str, stretched: bytes) -> Answer:
        blinding = Blinding(oprf_input(self.client.account, self.header.record_id, node, stretched))
        request = EvaluateRequest(record_id=self.header.record_id, attempt_id=secrets.token_bytes(16),
                                  blinded=blinding.blinded)
        answer = Answer(node, request.attempt_id, self.client.call(node, "Evaluate", request))
        try:
            self._check(answer, node)
            answer.share = xor(answer.response.masked_share, blinding.mask(answer.response.evaluated))
        except Faulty as fault:
            answer.fault = fault
        except NotOnCurve as error:
            answer.fault = Faulty(f"its evaluation is refused: {error}")
        return answer

    def _check(self, answer: Answer, node: str) -> None:
        response, header = answer.response, self.header
        if response.unknown & REFRESH_FIELDS:
            raise Faulty("its answer carries refresh fields, which version 1 does not know")
        if len(response.masked_share) != 32:
            raise Faulty("its masked share is not 32 bytes")
        body = self.held.header_hash + sha256(response.masked_share)
        message = signed_message("deposit", node, self.client.account, header.record_id, body)
        if not verify(header.owner_public_key, message, response.deposit_signature):
            raise Faulty("its masked share is not the one that was deposited")
        if sha256(response.envelope) != header.envelope_digest:
            raise Faulty("its envelope is not the header's")

    def take(self, call: Future) -> Optional[str]:
        """Stores an answer. Returns the node if the answer is good, else None."""
        node = self.calls[call]
        try:
            answer = call.result()
        except (Refusal, Faulty, OSError) as error:
            self.failed[node] = error
            return None
        self.charged[node] = answer
        if answer.fault:
            self.failed[node] = answer.fault
            return None
        self.good[node] = answer
        return node

    def _search(self, newest: str) -> Optional[RecordKeys]:
        """Tries every t-subset of the good answers that contains the newest."""
        others = [node for node in self.good if node != newest]
        for subset in itertools.combinations(others, self.threshold - 1):
            shares = {self.indexes[node]: self.good[node].share for node in (newest, *subset)}
            keys = self._match(shamir.interpolate(shares))
            if keys:
                self.polynomial = shares
                return keys
        return None

    def _match(self, recovery_key: bytes) -> Optional[RecordKeys]:
        keys = RecordKeys(recovery_key, self.header.record_id)
        if not hmac.compare_digest(keys.commitment, self.header.commitment):
            return None
        same = (keys.owner.public_bytes == self.header.owner_public_key
                and keys.confirm.public_bytes == self.header.confirm_public_key)
        return keys if same else None

    def _open(self, keys: RecordKeys, sealed: bytes) -> Optional[SecretPayload]:
        header = self.header
        try:
            return envelope.open_envelope(keys.envelope_key, self.client.account, header.record_id,
                                          header.generation, sealed)
        except envelope.EnvelopeRejected:
            return None

    def attempts_left(self) -> int:
        """The t-th highest number of attempts left among the nodes."""
        left = {node: shown.status.attempts_remaining for node, shown in self.held.shown.items()}
        left.update({node: answer.response.attempts_remaining for node, answer in self.charged.items()})
        ordered = sorted(left.values(), reverse=True)
        return ordered[self.threshold - 1] if len(ordered) >= self.threshold else 0


def _settle(main: Attempt, opened: Sequence[Attempt], now: Situation, aftermath: Future) -> None:
    try:
        for attempt in opened:
            if attempt is not main:
                Settlement(attempt).confirm(activates=False)
        settlement = Settlement(main)
        settlement.retire(replace(now, active=settlement.confirm(activates=True)))
        aftermath.set_result({**main.failed, **settlement.failed})
    except BaseException as error:
        aftermath.set_exception(error)


class Settlement:
    """After a match: takes late answers, names faulty nodes, confirms every used attempt, retires what may go."""

    def __init__(self, attempt: Attempt):
        self.attempt, self.keys, self.client = attempt, attempt.keys, attempt.client
        self.failed: Dict[str, Exception] = {}

    def confirm(self, activates: bool) -> FrozenSet[str]:
        """Returns the nodes where the record is ACTIVE. Without `activates`, a PENDING record gets no Confirm."""
        attempt, confirms = self.attempt, {}
        settled = {node for node, shown in attempt.held.shown.items() if shown.status.state != PENDING}
        with ThreadPoolExecutor(len(attempt.indexes)) as pool:
            for node in itertools.chain(list(attempt.charged), self._late()):
                if activates or node in settled:
                    confirms[node] = pool.submit(self._confirm, attempt.charged[node])
        states = self._collect(confirms)
        self._name_faulty()
        return frozenset(node for node, state in states.items() if state == ACTIVE)

    def retire(self, now: Situation) -> None:
        """Sends the Retires that the rule allows."""
        client, calls = self.client, by_node(decide(now).calls)
        _, failed = client.each(
            calls, lambda node: send(client.call, client.account, calls[node], lambda _: self.keys.owner))
        self.failed.update(failed)

    def _late(self) -> Iterator[str]:
        """The nodes whose answers were still to come and have used up an attempt, as they arrive."""
        for call in self.attempt.arriving:
            self.attempt.take(call)
            if self.attempt.calls[call] in self.attempt.charged:
                yield self.attempt.calls[call]

    def _confirm(self, answer: Answer) -> int:
        header, node = self.attempt.header, answer.node
        body = answer.attempt_id + u64(answer.response.sequence)
        message = signed_message("confirm", node, self.client.account, header.record_id, body)
        return self.client.call(node, "Confirm", ConfirmRequest(
            record_id=header.record_id, attempt_id=answer.attempt_id, sequence=answer.response.sequence,
            signature=self.keys.confirm.sign(message))).state

    def _collect(self, confirms: Dict[str, Future]) -> Dict[str, int]:
        states = {}
        for node, future in confirms.items():
            try:
                states[node] = future.result()
            except (Refusal, Faulty, OSError) as error:
                self.failed[node] = error
        return states

    def _name_faulty(self) -> None:
        for node, answer in self.attempt.good.items():
            expected = shamir.interpolate(self.attempt.polynomial, self.attempt.indexes[node])
            if not hmac.compare_digest(answer.share, expected):
                self.failed[node] = Faulty("its share is not on the polynomial")
