"""The encrypted backup of a vault, written from docs/spec/backup.md."""

import io
import zipfile

from custodian_protocol.encoding import hkdf

from . import content, fields
from .objects import keyring_key
from .text import Rejected, b64, compact, digest, unb64

FIRST_LINE, NO_ITEM = b"custodian vault backup 1", bytes(16)


class WrongKey(Rejected):
    """The header is whole, but the backup is under another key."""


def key_of(root: bytes, line: bytes) -> bytes:
    """The dek, from the header's second line."""
    return hkdf(unb64(digest(line)), keyring_key(root, fields.parse(line)["vault"]), b"custodian/vault/v1 backup", 32)


def seal(header: dict, files: dict[str, bytes], root: bytes, random: bytes) -> bytes:
    """A backup with these files. A name that ends with a slash is a directory."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, data in files.items():
            archive.writestr(zipfile.ZipInfo(name), data)
    line = compact(header)
    dek = key_of(root, line)
    lines = b"\n".join([FIRST_LINE, line, b64(content.commitment(dek)).encode(), b""])
    return lines + digest(lines).encode() + b"\n" + content.encrypt(packed.getvalue(), dek, header["vault"], NO_ITEM, random)


def unseal(backup: bytes, root: bytes) -> tuple[dict, zipfile.ZipFile]:
    """The header's fields, and the export."""
    parts = backup.split(b"\n", 4)
    fields.require(len(parts) == 5 and parts[0] == FIRST_LINE, "it is no backup of version 1")
    first, line, commitment, checksum, ciphertext = parts
    fields.require(digest(b"\n".join([first, line, commitment, b""])).encode() == checksum, "the header is damaged")
    header = fields.exactly(fields.parse(line), "vault time counter change salt")
    dek = key_of(root, line)
    if b64(content.commitment(dek)).encode() != commitment:
        raise WrongKey("the backup is under another key")
    return header, zipfile.ZipFile(io.BytesIO(content.decrypt(ciphertext, dek, header["vault"], NO_ITEM)))
