"""Enrol, and the change to a new record: section 14."""

import hmac
import secrets
import time
from dataclasses import replace
from typing import Dict, List, Optional, Sequence, Tuple

from . import envelope, header, shamir, stretching
from .choosing import View, held_records, next_generation, shown_records
from .encoding import sha256, u8
from .failures import CustodyError
from .keys import RecordKeys, SigningKey, signed_message
from .messages import (ACTIVE, PENDING, SUPERSEDED, ActivateRequest, DeleteRequest, DepositRequest, FormerOwner,
                       KdfParameters, Participant, PrepareRequest, RecordHeader, SecretPayload)
from .oprf import Blinding, oprf_input, xor
from .p256 import NotOnCurve
from .recovering import Recovered, prove
from .retiring import Call, Goal, Situation, Try, by_node, decide, send
from .rpc import Faulty

MOST_FORMER_OWNERS = MOST_SAME_KEY = 8


class Enrolment:
    """One enrolment from Describe to Retire. `replacing` is a recovered record with its owner keys.

    With `names_key`, the user gives up the leftovers that the recovery has reported.
    """

    def __init__(self, client, replacing: Optional[Recovered], names_key: bool = False):
        self.client, self.replacing, self.names_key = client, replacing, names_key
        self.change: Optional[Situation] = None
        self.account, self.record_id = client.account, secrets.token_bytes(16)
        self.nodes: List[str] = client.custodians.participants
        self.threshold: int = client.custodians.threshold
        self.view: View = View()
        self.failed: Dict[str, Exception] = {}

    def run(self, secret: str, key: bytes) -> Dict[str, Exception]:
        """Returns the failures by node. Each step leaves the former record usable until Activate, and then the new one."""
        if not key:
            raise CustodyError("there is no key to enrol: it is empty")
        self.view = self.client.describe()
        if self.replacing:
            self.change = self._permit(self.replacing, secret, key)
        elif held_records(self.view):
            raise CustodyError("the account has a record already: replacing it needs its owner key")
        generation = next_generation(self.view, self.threshold)
        payload = self._payload(key)
        envelope.seal(bytes(32), self.account, self.record_id, generation, payload)
        kdf = KdfParameters(salt=secrets.token_bytes(stretching.SALT_LENGTH), memory_kib=stretching.MEMORY_KIB,
                            iterations=stretching.ITERATIONS, parallelism=stretching.PARALLELISM)
        stretched = stretching.stretch(secret, kdf.salt, kdf.memory_kib, kdf.iterations, kdf.parallelism)
        prepared = self._each(self._usable(), lambda node: self._prepare(node, stretched))
        self._require(prepared, "prepared", stored=[])
        self._build(generation, kdf, payload)
        return self._store_and_activate(prepared)

    def _permit(self, former: Recovered, secret: str, key: bytes) -> Situation:
        """The situation in which the change may begin. It is what the nodes show now, and not what the recovery saw."""
        now = self._situation(former, former.tries)
        if decide(now).refused and not former.other_keys and len(self._usable()) == len(self.nodes):
            proofs = prove(self.client, self.view, decide(now).kept, secret, [former.payload.secret, key])
            self.view = self.client.describe()
            now = self._situation(former, former.tries + proofs)
        if decide(now).refused:
            raise CustodyError("another record may hold another key: name the key to keep", self.view.failed)
        return now

    def _situation(self, former: Recovered, tries: Sequence[Try]) -> Situation:
        if all(held.header_hash != former.held.header_hash for held in held_records(self.view)):
            raise CustodyError("too few nodes still show the recovered record", self.view.failed)
        given_up = [held.header.record_id for held in former.leftovers] if self.names_key else []
        return Situation(Goal.CHANGE, self.client.custodians, self.view, former.held, tries,
                         given_up=frozenset(given_up), owned=frozenset(former.owners()),
                         size=(len(self.nodes), self.threshold))

    def _usable(self) -> List[str]:
        self.failed.update({n: e for n, e in self.view.failed.items() if n in self.nodes})
        return [node for node in self.nodes if node in self.view.shown]

    def _each(self, nodes, action) -> dict:
        results, failed = self.client.each(nodes, action)
        self.failed.update(failed)
        return results

    def _require(self, done: dict, step: str, stored: List[str]) -> None:
        """If a node did not take the step, deletes the new record and ends the enrolment."""
        if len(done) < len(self.nodes):
            self.client.each(stored, self._delete_pending)
            raise CustodyError(f"{len(done)} of {len(self.nodes)} nodes {step} the record; nothing has changed",
                               self.failed)

    def _prepare(self, node: str, stretched: bytes) -> Tuple[bytes, bytes]:
        blinding = Blinding(oprf_input(self.account, self.record_id, node, stretched))
        response = self.client.call(node, "Prepare", PrepareRequest(record_id=self.record_id,
                                                                    blinded=blinding.blinded))
        try:
            return blinding.mask(response.evaluated), response.sealed_key
        except NotOnCurve as error:
            raise Faulty(f"its evaluation is refused: {error}") from error

    def _payload(self, key: bytes) -> bytes:
        former = self.replacing.owners() if self.replacing else {}
        shown = {record.header.record_id for record in shown_records(self.view)}
        everywhere = len(self.view.shown) == len(self.client.custodians.nodes)
        kept = [FormerOwner(record_id=record, owner_private_key=owner.private_bytes)
                for record, owner in former.items() if record in shown or not everywhere]
        return SecretPayload(secret=key, content_type="application/octet-stream",
                             former_owners=kept[:MOST_FORMER_OWNERS], same_key=self._same_key(key)).encode()

    def _same_key(self, key: bytes) -> List[bytes]:
        former = self.replacing
        if former is None or not hmac.compare_digest(former.payload.secret, key):
            return []
        return [former.held.header.record_id, *former.payload.same_key][:MOST_SAME_KEY]

    def _build(self, generation: int, kdf: KdfParameters, payload: bytes) -> None:
        recovery_key = secrets.token_bytes(32)
        self.keys = RecordKeys(recovery_key, self.record_id)
        self.envelope = envelope.seal(self.keys.envelope_key, self.account, self.record_id, generation, payload)
        indexes = {node: index for index, node in enumerate(self.nodes, start=1)}
        shares = shamir.split(recovery_key, self.threshold, indexes.values())
        self.shares = {node: shares[index] for node, index in indexes.items()}
        self.header = RecordHeader(
            version=1, set_id=self.client.custodians.set_id, account_id=self.account, record_id=self.record_id,
            generation=generation, created_unix_ms=time.time_ns() // 1_000_000, threshold=self.threshold,
            participants=[Participant(node_id=node, index=index) for node, index in indexes.items()], kdf=kdf,
            commitment=self.keys.commitment, owner_public_key=self.keys.owner.public_bytes,
            max_attempts=10, envelope_digest=sha256(self.envelope),
            confirm_public_key=self.keys.confirm.public_bytes).encode()
        header.parse(self.header)
        self.header_hash = sha256(self.header)

    def _store_and_activate(self, prepared: dict) -> Dict[str, Exception]:
        def deposit(node: str) -> None:
            self._deposit(node, *prepared[node])

        # Another enrolment's PENDING record is displaced last, and only if every other node has stored this one.
        last = [node for node in prepared if self.view.in_state(node, PENDING)]
        stored = self._each([node for node in prepared if node not in last], deposit)
        if len(stored) + len(last) == len(self.nodes):
            stored.update(self._each(last, deposit))
        self._require(stored, "stored", stored=list(prepared))
        if self.replacing:
            self._require_not_deleted(list(stored))
        activated = self._each(stored, self._activate)
        if self.change:
            calls = by_node(decide(replace(self.change, active=frozenset(activated), stored=frozenset(stored))).calls)
            self._each(calls, lambda node: send(self.client.call, self.account, calls[node], self._signer))
        return self.failed

    def _require_not_deleted(self, stored: List[str]) -> None:
        """Asks again, and withdraws the new record unless a threshold of nodes rule out a deletion."""
        former, now = self.replacing.held.header, self.client.describe()
        keeping = [node for node in now.shown
                   if now.find(node, former.record_id)
                   or any(s.record_id == self.record_id for s in now.in_state(node, ACTIVE, SUPERSEDED))]
        if len(keeping) < former.threshold:
            self.client.each(stored, self._delete_pending)
            raise CustodyError("too few nodes still have the former record; nothing has changed", now.failed)

    def _sign(self, key: SigningKey, purpose: str, node: str, body: bytes) -> bytes:
        return key.sign(signed_message(purpose, node, self.account, self.record_id, body))

    def _deposit(self, node: str, mask: bytes, sealed_key: bytes) -> None:
        masked = xor(self.shares[node], mask)
        request = DepositRequest(sealed_key=sealed_key, header=self.header, masked_share=masked,
                                 envelope=self.envelope)
        request.deposit_signature = self._sign(self.keys.owner, "deposit", node, self.header_hash + sha256(masked))
        former = self._owned(node, ACTIVE, SUPERSEDED)
        if former:
            request.replaces_record_id, signer = former[0]
            request.replace_signature = self._sign(signer, "replace", node, self.header_hash)
        pending = self.view.in_state(node, PENDING)
        request.replaces_pending = pending[0].record_id if pending else b""
        state = self.client.call(node, "Deposit", request).state
        if state not in (PENDING, ACTIVE):
            raise Faulty(f"it answered the Deposit with state {state}")

    def _owned(self, node: str, *states: int) -> List[Tuple[bytes, SigningKey]]:
        """The node's records in these states whose owner key we have, each with this key, the newest first."""
        owners = self.replacing.owners() if self.replacing else {}
        return [(s.record_id, owners[s.record_id]) for s in self.view.in_state(node, *states)
                if s.record_id in owners]

    def _activate(self, node: str) -> None:
        signature = self._sign(self.keys.owner, "activate", node, self.header_hash)
        response = self.client.call(node, "Activate",
                                    ActivateRequest(record_id=self.record_id, signature=signature))
        if response.state != ACTIVE:
            raise Faulty(f"it answered the Activate with state {response.state}")

    def _delete_pending(self, node: str) -> None:
        signature = self._sign(self.keys.owner, "delete", node, u8(PENDING) + self.header_hash)
        self.client.call(node, "Delete",
                         DeleteRequest(record_id=self.record_id, signature=signature, state=PENDING))

    def _signer(self, call: Call) -> SigningKey:
        return self.keys.owner if call.deletes_as is None else self.replacing.owners()[call.record_id]
