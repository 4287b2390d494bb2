"""Recovery sheets for whoever has a code: docs/spec/sheets.md, sections 1 to 4 and 7."""

import base64
import hmac
import json
import re
import time
import unicodedata

from .choosing import Shown, View, held_records
from .encoding import account_id, expand, extract, hkdf, lp
from .failures import CustodyError
from .header import HeaderRejected, parse
from .keys import SigningKey
from .messages import SHEET_IDLE, SHEET_OPEN, SHEET_WAITING, DescribeRequest, SheetRequest
from .p256 import Q
from .recovering import Attempt
from .rpc import Connection, Faulty, Refusal
from .sets import CustodianSet

ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
_DROPPED = re.compile(r"[\s\u200b-\u200f\u00ad\ufeff\-\u2010-\u2015\u2212]")
_LABEL = re.compile(r"\A[^:]*:(?=[^:]*\Z)")
_PUNCTUATION = re.compile(r"[.,;:!\"'`()\[\]<>*_\u2018-\u201f\u00ab\u00bb\u3002]")
_WHITE_SPACE = re.compile(r"[\t-\r \x85\xa0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000]")
_NOT_IN_LABEL = re.compile(r"[\x00-\x1f\x7f-\x9f\ud800-\udfff\u202a-\u202e\u2066-\u2069]")
_READ_AS = str.maketrans("abcdefghijklmnopqrstuvwxyzOIL", "ABCDEFGH1JK1MN0PQRSTUVWXYZ011")


class Mistyped(ValueError):
    """The text is no code. The message is the fault of section 1."""


def with_checksum(start: str) -> str:
    """The code that begins with these 26 characters."""
    value = 0
    for character in start:
        value = value * 32 + ALPHABET.index(character)
    check = -value * 1024 % 1021
    return start + ALPHABET[check // 32] + ALPHABET[check % 32]


def read_code(text: str) -> str:
    """The 28 characters of a code or a link; raises Mistyped."""
    if len(text) > 4096:
        raise Mistyped("length")
    text = re.split("#sheet=", text, flags=re.IGNORECASE | re.ASCII)[-1]
    text = _LABEL.sub("", unicodedata.normalize("NFKC", text))
    code = _DROPPED.sub("", _PUNCTUATION.sub("", text)).translate(_READ_AS)
    if not set(code) <= set(ALPHABET):
        raise Mistyped("character")
    if len(code) != 28:
        raise Mistyped("length")
    if code[0] not in "123456789" or with_checksum(code[:26]) != code:
        raise Mistyped("checksum")
    return code


def _key(wide: bytes) -> SigningKey:
    return SigningKey((int.from_bytes(wide, "big") % (Q - 1) + 1).to_bytes(32, "big"))


def _b64(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def recovery_key(key: bytes, record_id: bytes) -> bytes:
    """RK, section 2."""
    return hkdf(record_id, key, b"custodian/v1 sheet recovery key", 32)


def label_of(typed: str) -> str | None:
    """The label of section 3; None if a client refuses the text."""
    label = " ".join(filter(None, _WHITE_SPACE.split(typed)))
    return None if _NOT_IN_LABEL.search(label) or len(label.encode()) > 48 else label


def _label_keys(key: bytes, record_id: bytes) -> tuple[bytes, bytes]:
    keys = hkdf(record_id, key, b"custodian/v1 sheet label", 48 + 32)
    return keys[:48], keys[48:]


def salt_with(label: str, key: bytes, record_id: bytes) -> bytes:
    """kdf.salt of a sheet with a label, section 3."""
    stream, mac_key = _label_keys(key, record_id)
    encrypted = bytes(a ^ b for a, b in zip(stream, label.encode().ljust(48, b"\0")))
    return encrypted + hmac.digest(mac_key, encrypted, "sha256")[:16]


def label_in(salt: bytes, key: bytes, record_id: bytes) -> str | None:
    """The label that a reader shows, section 3."""
    stream, mac_key = _label_keys(key, record_id)
    if not hmac.compare_digest(salt[48:], hmac.digest(mac_key, salt[:48], "sha256")[:16]):
        return None
    try:
        text = bytes(a ^ b for a, b in zip(stream, salt)).rstrip(b"\0").decode()
    except UnicodeDecodeError:
        return None
    return text if text and label_of(text) == text else None


class SheetKeys:
    """What follows from a code, section 2."""

    def __init__(self, code: str, set_id: str) -> None:
        self.prk = extract(b"custodian/v1 sheet", lp(code.encode()) + lp(set_id.encode()))
        self.secret = expand(self.prk, b"custodian/v1 sheet secret", 32).hex()
        self.claim = _key(expand(self.prk, b"custodian/v1 sheet claim", 48))

    def pass_of(self, key: bytes) -> SigningKey:
        label = b"custodian/v1 sheet pass"
        return _key(hkdf(expand(self.prk, label, 32), key, label, 48))

    def token(self, node_id: str) -> str:
        """Section 4."""
        now = int(time.time())
        header = {"alg": "ES256", "typ": "custodian-sheet+jwt", "kid": _b64(self.claim.public_bytes)}
        parts = (header, {"aud": node_id, "iat": now, "exp": now + 600})
        signed = ".".join(_b64(json.dumps(part).encode()) for part in parts)
        return f"{signed}.{_b64(self.claim.sign(signed.encode()))}"


class Holder:
    """One look at a sheet, by its token. The constructor raises CustodyError if too few nodes show the sheet."""

    def __init__(self, custodians: CustodianSet, roots: bytes, code: str, timeout_s: float) -> None:
        self.custodians, self.keys = custodians, SheetKeys(code, custodians.set_id)
        self.name = f"{custodians.set_id}.sheet-{code[0]}"
        self._connections = {
            node.node_id: Connection(node.address, roots, self.keys.token(node.node_id), timeout_s) for node in custodians.nodes.values()
        }
        self.view = View()
        for node in custodians.nodes:
            self._describe(node)
        held = held_records(self.view)
        if not held:
            raise CustodyError("too few nodes show this sheet", self.view.failed)
        self.held = max(held, key=lambda record: len(record.shown))
        self.account = self.held.header.account_id

    def call(self, node_id: str, method: str, request):
        request.set_id = self.name
        return self._connections[node_id].call(method, request)

    def showing(self, *states: int) -> list[str]:
        """The nodes that show the sheet in one of these states."""
        return [node for node, shown in self.held.shown.items() if shown.status.sheet.state in states]

    def is_open(self) -> bool:
        return len(self.showing(SHEET_OPEN)) >= self.held.header.threshold

    def claim(self) -> None:
        """Starts the wait wherever the sheet is idle; raises CustodyError if too few nodes wait then."""
        for node in self.showing(SHEET_IDLE):
            request = SheetRequest(record_id=self.held.header.record_id)
            self.held.shown[node].status.sheet = self.call(node, "Claim", request)
        if len(self.showing(SHEET_WAITING, SHEET_OPEN)) < self.held.header.threshold:
            raise CustodyError("the sheet is stopped")

    def open(self) -> bytes:
        """The key; raises CustodyError."""
        attempt = Attempt(self, self.view, self.held)
        attempt.run(self.keys.secret)
        payload = attempt.payload
        if payload is None or account_id(self.name, payload.issuer, payload.subject) != self.account:
            raise CustodyError("the sheet does not open", attempt.failed)
        return payload.secret

    def _describe(self, node: str) -> None:
        try:
            records = self.call(node, "Describe", DescribeRequest()).records
            live = [Shown(status, parse(status.header)) for status in records if status.header and status.sheet]
            self.view.shown[node] = [shown for shown in live if self._counts(shown.header, node)]
        except (Refusal, Faulty, HeaderRejected, OSError) as error:
            self.view.failed[node] = error

    def _counts(self, header, node: str) -> bool:
        kdf = header.kdf
        return (
            header.sheet is not None
            and header.sheet.claim_public_key == self.keys.claim.public_bytes
            and header.set_id == self.name
            and header.threshold >= self.custodians.min_threshold
            and (kdf.memory_kib, kdf.iterations, kdf.parallelism) == (19456, 1, 1)
            and any(participant.node_id == node for participant in header.participants)
        )
