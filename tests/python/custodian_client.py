"""An independent client of Custodian nodes, used to check that protocol.md suffices to write one.

    custodians = load_set(Path("custodians.json"))
    client = CustodianClient(custodians, roots, "https://issuer.example", "user-1", tokens)
    client.enrol("482913", key_bytes)
    recovered = client.recover("482913")
    recovered.aftermath.result()        # confirms, and names faulty nodes

`roots` are certificates in PEM, and `tokens` has the access token for each node id. Calls block; nodes
are called in parallel threads. The steps are in custodian_protocol/enrolling.py and custodian_protocol/recovering.py.
"""

from concurrent.futures import ThreadPoolExecutor
from typing import Callable, Dict, Iterable, Optional, Tuple

from custodian_protocol.choosing import View, read_description
from custodian_protocol.encoding import account_id
from custodian_protocol.enrolling import Enrolment
from custodian_protocol.failures import CustodyError
from custodian_protocol.messages import DescribeRequest
from custodian_protocol.protobuf import Message
from custodian_protocol.recovering import Recovered, recover
from custodian_protocol.rpc import Connection, Faulty, Refusal
from custodian_protocol.sets import CustodianSet, load_set

__all__ = ["CustodianClient", "CustodianSet", "CustodyError", "Recovered", "load_set"]


class CustodianClient:
    """One account at the nodes of a set: section 14."""

    def __init__(self, custodians: CustodianSet, roots: bytes, issuer: str, subject: str, tokens: Dict[str, str],
                 timeout_s: float = 10.0):
        self.custodians = custodians
        self.account = account_id(custodians.set_id, issuer, subject)
        self._connections = {node.node_id: Connection(node.address, roots, tokens[node.node_id], timeout_s)
                             for node in custodians.nodes.values()}

    def describe(self) -> View:
        """Asks every node of the set for the account's records, retired nodes included."""
        results, failed = self.each(self.custodians.nodes, self._describe)
        return View(results, failed)

    def enrol(self, secret: str, key: bytes, replacing: Optional[Recovered] = None,
              names_key: bool = False) -> Dict[str, Exception]:
        """Stores a key under a secret, and returns the failures by node. `replacing` is a recovered record, or None.

        A change is refused while another record may hold another key. `names_key` gives up `replacing.leftovers`.
        """
        return Enrolment(self, replacing, names_key).run(secret, key)

    def recover(self, secret: str, tries_older: bool = False) -> Recovered:
        """The key; raises CustodyError. With `tries_older`, an older record is tried even if it has few attempts."""
        return recover(self, secret, tries_older)

    def call(self, node_id: str, method: str, request: Message):
        """One call to one node, with the set_id filled in; raises Refusal, Faulty or OSError."""
        request.set_id = self.custodians.set_id
        return self._connections[node_id].call(method, request)

    def each(self, nodes: Iterable[str], action: Callable[[str], object]) -> Tuple[dict, Dict[str, Exception]]:
        """Runs an action for all nodes at once. Returns the results and the failures, by node."""
        nodes, results, failed = list(nodes), {}, {}
        with ThreadPoolExecutor(max(1, len(nodes))) as pool:
            for node, future in {node: pool.submit(action, node) for node in nodes}.items():
                try:
                    results[node] = future.result()
                except (Refusal, Faulty, OSError) as error:
                    failed[node] = error
        return results, failed

    def close(self) -> None:
        """Closes every channel."""
        for connection in self._connections.values():
            connection.close()

    def _describe(self, node_id: str):
        response = self.call(node_id, "Describe", DescribeRequest())
        return read_description(response, node_id, self.custodians, self.account)
