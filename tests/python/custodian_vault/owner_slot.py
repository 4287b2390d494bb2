"""The owner key under the root, written from docs/spec/new-key.md, section 7."""

from custodian_protocol.encoding import hkdf, lp

from . import fields, jose
from .slot import payload_of
from .text import compact, unb64

SLOT, KEY = "vault-owner-slot+jws", "vault-owner-key+jwe"
LONGEST = 4 * 1024


def key_of(slot: dict, root: bytes) -> bytes:
    names = b"".join(lp(slot[name].encode()) for name in ("vault", "iss", "sub", "set"))
    return hkdf(unb64(slot["record"]), root, b"custodian/vault/v1 owner key" + names, 32)


def sign(slot: dict, root: bytes, owner_key: bytes, signing: dict) -> str:
    """An owner slot from all its fields except v and key."""
    return jose.sign(SLOT, compact({"v": 1, **slot, "key": jose.seal(KEY, owner_key, key_of(slot, root))}), signing)


def verify(jws: str, signing: dict) -> dict:
    fields.require(len(jws) <= LONGEST, "the owner slot is too long")
    jose.verify(SLOT, jws, signing)
    slot = fields.exactly(fields.parse(payload_of(jws)), "v vault iss sub change set record key")
    fields.binary(slot["change"], 32)
    fields.binary(slot["record"], 16)
    return slot


def open_key(slot: dict, root: bytes) -> bytes:
    owner_key = jose.open_with(KEY, slot["key"], key_of(slot, root))
    fields.require(len(owner_key) == 32, "not an owner key")
    return owner_key
