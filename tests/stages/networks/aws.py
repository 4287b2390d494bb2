"""Starts moto's server, in moto's own Python. It signs a digest as KMS does, whereas moto would hash it again."""

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, utils
from moto import server
from moto.kms.utils import ECDSAPrivateKey

ECDSAPrivateKey.sign = lambda key, digest, _: key.private_key.sign(digest, ec.ECDSA(utils.Prehashed(hashes.SHA256())))
server.main()
