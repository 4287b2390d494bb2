"""The objects of a vault in Python, written from docs/spec/vault.md, consent.md and passkeys.md alone.

An independent implementation: it shows that the pages are enough to read and write these objects.
It is not a product, because Python cannot erase a key.
"""
