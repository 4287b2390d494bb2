"""Keys as JWK, section 3."""

import hashlib
import json

from cryptography.hazmat.primitives.asymmetric import ec, rsa

from .text import b64, unb64

EXPONENT = 65537


def _number(value: int, size: int = 0) -> str:
    return b64(value.to_bytes(size or (value.bit_length() + 7) // 8, "big"))


def new_point() -> dict:
    """A private key on P-256."""
    key = ec.generate_private_key(ec.SECP256R1())
    numbers = key.private_numbers()
    public = numbers.public_numbers
    return {"crv": "P-256", "kty": "EC", "x": _number(public.x, 32), "y": _number(public.y, 32),
            "d": _number(numbers.private_value, 32)}


def of_rsa(numbers: rsa.RSAPrivateNumbers) -> dict:
    """A private RSA key whose numbers have no leading zeros."""
    return {"e": _number(EXPONENT), "kty": "RSA", "n": _number(numbers.public_numbers.n),
            "d": _number(numbers.d), "p": _number(numbers.p), "q": _number(numbers.q),
            "dp": _number(numbers.dmp1), "dq": _number(numbers.dmq1), "qi": _number(numbers.iqmp)}


def padded(jwk: dict) -> dict:
    """The same private RSA key with each number at its full length."""
    size = len(unb64(jwk["n"]))
    halves = {name: _number(_integer(jwk, name), (size + 1) // 2) for name in ("p", "q", "dp", "dq", "qi")}
    return {**jwk, "d": _number(_integer(jwk, "d"), size), **halves}


def new_rsa(bits: int) -> dict:
    """A private RSA key that is the same with and without padding."""
    while True:
        key = of_rsa(rsa.generate_private_key(EXPONENT, bits).private_numbers())
        if key == padded(key):
            return key


def public(jwk: dict) -> dict:
    """The members of the thumbprint and no others, in their order."""
    return {name: jwk[name] for name in (("e", "kty", "n") if jwk["kty"] == "RSA" else ("crv", "kty", "x", "y"))}


def thumbprint(jwk: dict) -> str:
    """RFC 7638 with SHA-256."""
    text = json.dumps(public(jwk), separators=(",", ":"))
    return b64(hashlib.sha256(text.encode()).digest())


def _integer(jwk: dict, name: str) -> int:
    return int.from_bytes(unb64(jwk[name]), "big")


def open_public(jwk: dict):
    """The key as the library needs it to verify or encrypt."""
    if jwk["kty"] == "RSA":
        return rsa.RSAPublicNumbers(_integer(jwk, "e"), _integer(jwk, "n")).public_key()
    return ec.EllipticCurvePublicNumbers(_integer(jwk, "x"), _integer(jwk, "y"), ec.SECP256R1()).public_key()


def open_private(jwk: dict):
    """The key as the library needs it to sign or decrypt."""
    if jwk["kty"] != "RSA":
        return ec.derive_private_key(_integer(jwk, "d"), ec.SECP256R1())
    numbers = rsa.RSAPublicNumbers(_integer(jwk, "e"), _integer(jwk, "n"))
    return rsa.RSAPrivateNumbers(*(_integer(jwk, name) for name in ("p", "q", "d", "dp", "dq", "qi")), numbers).private_key()
