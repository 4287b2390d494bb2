"""A person with an account, who uses custody and the TypeScript SDK from a place of their own."""

import os

from place import Place
from world import BUILT, CUSTODY, ROOT

SECRET = "four words make sense here"


class Person(Place):
    def __init__(self, world):
        super().__init__(world)
        for name in "custodians.json", "vault.json":
            (self.folder / name).write_bytes((world.folder / name).read_bytes())
        for name, size in ("key", 32), ("new-key", 32), ("file", 1 << 20):
            (self.folder / name).write_bytes(os.urandom(size))
        self.custody(f"dev-token --dir ../issuer --set custodians.json --vault vault.json --subject {self.name} --out tokens").succeeds()

    def custody(self, words, **more):
        return self.start(CUSTODY, *words.split(), **more)

    def at_nodes(self, words, **more):
        return self.custody(f"{words} --set custodians.json --tokens tokens", **more)

    def at_vault(self, words, root="key", **more):
        return self.custody(f"vault {words} --vault vault.json --root {root} --tokens tokens", **more)

    def with_secret(self, words):
        return self.at_nodes(f"{words} --secret-stdin").type(SECRET, is_last=True)

    def sdk(self, words, **more):
        script = ROOT / "client-sdk/web/sdk/test/networks/device.js"
        return self.start("node", script, *words.split(), SDK=BUILT / "client-sdk/web/sdk", SECRET=SECRET, **more)

    def enrolled(self):
        self.with_secret("enroll key").succeeds()
        return self

    def is_asked_for_the_secret(self):
        return self.at_nodes("recover recovered", at_terminal=True).says("ecret: ")

    def sdk_is_about_to_evaluate(self):
        return self.sdk("recover", HOLDS="yes").type(SECRET).says("evaluate?")

    def has_copy(self, original, copy):
        assert (self.folder / original).read_bytes() == (self.folder / copy).read_bytes(), f"{copy} differs from {original}"

    def has_key_and_all_attempts(self):
        self.has_copy("key", "recovered")
        self.sdk("attempts").succeeds().says("attempts left: 10")
