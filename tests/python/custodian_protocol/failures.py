"""The failure of an enrolment or a recovery."""

from typing import Dict


class CustodyError(Exception):
    """An operation that did not succeed."""

    def __init__(self, message: str, nodes: Dict[str, Exception] = {}):
        super().__init__(f"{message}; {nodes}" if nodes else message)
