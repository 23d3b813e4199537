"""Seals the tokens of workspaces, so that whoever reads the database cannot speak for the bot."""

from __future__ import annotations

import base64
import hashlib
import json
from dataclasses import dataclass

from cryptography.fernet import Fernet, InvalidToken, MultiFernet


class WrongKeyError(Exception):
    """What is kept was sealed with another key than any of those in the settings."""


@dataclass(frozen=True, slots=True)
class Tokens:
    """Those of one installation. `refresh`: for the next ones, where they expire; else ""."""

    access: str
    refresh: str = ""


class Vault:
    """Seals with the first of the keys and opens with any: so a key can be exchanged while the program is in use."""

    def __init__(self, keys: str) -> None:
        made = [base64.urlsafe_b64encode(hashlib.sha256(one.strip().encode()).digest()) for one in keys.split(",")]
        self._lock = MultiFernet([Fernet(one) for one in made])

    def seal(self, tokens: Tokens) -> str:
        return self._lock.encrypt(json.dumps([tokens.access, tokens.refresh]).encode()).decode()

    def open(self, sealed: str) -> Tokens:
        """WrongKeyError: none of the keys fits."""
        try:
            access, refresh = json.loads(self._lock.decrypt(sealed.encode()))
        except InvalidToken:
            raise WrongKeyError("QUORATE_KEY cannot decrypt the workspace tokens") from None
        return Tokens(access, refresh)
