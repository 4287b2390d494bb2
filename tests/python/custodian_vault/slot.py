"""The root under a passkey, written from docs/spec/passkeys.md."""

from custodian_protocol.encoding import hkdf, lp

from . import fields, jose
from .text import b64, compact, digest, pad, unb64, unpad

SLOT, REMOVAL, ROOT = "vault-slot+jws", "vault-slot-removal+jws", "vault-root+jwe"
ACCOUNT = ("vault", "iss", "sub")
LONGEST = 32 * 1024


def key_of(slot: dict, rp_id: str, prf: bytes) -> bytes:
    """The KEK, section 1."""
    names = b"".join(lp(name.encode()) for name in (slot["vault"], slot["iss"], slot["sub"], rp_id))
    info = b"custodian/vault/v1 passkey" + names + lp(unb64(slot["credential"]))
    return hkdf(unb64(slot["salt"]), prf, info, 32)


def payload_of(jws: str) -> bytes:
    return unb64(jws.split(".")[1])


def id_of(jws: str) -> str:
    return digest(payload_of(jws))


def sign(slot: dict, root: bytes, kek: bytes, signing: dict) -> str:
    """A slot from all its fields except v and root."""
    return jose.sign(SLOT, compact({"v": 1, **slot, "root": jose.seal(ROOT, pad(root), kek)}), signing)


def verify(jws: str, signing: dict) -> dict:
    """The fields of a slot, section 2."""
    fields.require(len(jws) <= LONGEST, "the slot is too long")
    jose.verify(SLOT, jws, signing)
    slot = fields.exactly(fields.parse(payload_of(jws)), "v vault iss sub change credential salt name time root")
    fields.binary(slot["change"], 32)
    fields.binary(slot["salt"], 32)
    fields.require(16 <= len(unb64(fields.text(slot["credential"], LONGEST))) <= 1023, "not a credential id")
    fields.text(slot["name"], 100)
    fields.number(slot["time"])
    return slot


def open_root(slot: dict, rp_id: str, prf: bytes) -> bytes:
    return unpad(jose.open_with(ROOT, slot["root"], key_of(slot, rp_id, prf)))


def sign_removal(jws: str, signing: dict) -> str:
    slot = verify(jws, signing)
    return jose.sign(REMOVAL, compact({"v": 1, **{name: slot[name] for name in ACCOUNT}, "slot": id_of(jws)}), signing)


def verify_removal(jws: str, signing: dict) -> dict:
    jose.verify(REMOVAL, jws, signing)
    return fields.exactly(fields.parse(payload_of(jws)), "v vault iss sub slot")


def flip(jws: str) -> str:
    """The same JWS with its second valid signature: (r, n - s)."""
    order = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
    signed, _, signature = jws.rpartition(".")
    raw = unb64(signature)
    return signed + "." + b64(raw[:32] + (order - int.from_bytes(raw[32:], "big")).to_bytes(32, "big"))
