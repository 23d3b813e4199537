"""Keeps the answer to a POST, so that the browser can fetch it with a GET, and Back and Reload post nothing again."""

from __future__ import annotations

import hashlib
import hmac
import json
import secrets
import zlib
from base64 import urlsafe_b64encode
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from typing import TYPE_CHECKING

from cryptography.fernet import Fernet, InvalidToken

from bot.portal.page import Page
from bot.services.web.kept_pages import KeepPage, find_kept_page, keep_page
from bot.services.web.parts import OwnQuery
from storage.database.failures import NotStoredError

if TYPE_CHECKING:
    from bot.views.components.blocks import Block
    from storage.facts import Act
    from storage.store import Store


@dataclass(frozen=True, slots=True)
class Outcome:
    """A page that no address can rebuild: a form in progress, or what a press has just done."""

    page: Page
    errors: dict[str, str] = field(default_factory=dict)
    notices: list[Block] = field(default_factory=list)
    has_acted: bool = False
    """Whether it reports an act. A later act could make it untrue, so it is shown only once."""
    language: str = ""
    """The reader's language when it was kept."""
    needs_review: bool = False


@dataclass(frozen=True, slots=True)
class KeptPages:
    """One browser's outcomes. Their key comes from its cookie, so the database alone can't reveal them."""

    store: Store
    act: Act
    cookie: str

    async def keep(self, outcome: Outcome, ident: str = "") -> str:
        """Store an outcome, and return its ID."""
        ident = ident or secrets.token_hex(10)
        encrypted = self._cipher.encrypt(zlib.compress(json.dumps(asdict(outcome)).encode()))
        await self.store.run(keep_page, KeepPage(act=self._name(ident), encrypted=encrypted.decode()))
        return ident

    async def find(self, ident: str) -> Outcome | None:
        encrypted = await self.store.read(find_kept_page, OwnQuery(act=self._name(ident)))
        try:
            kept = json.loads(zlib.decompress(self._cipher.decrypt(encrypted.encode())))
        except InvalidToken:
            return None
        return Outcome(Page(**kept.pop("page")), **kept)

    async def keep_landing(self, request: str, path: str) -> None:
        """Note where a form led. If it is sent again, its service does not run, and so queues no message to lead to."""
        with suppress(NotStoredError):
            await self.keep(Outcome(Page(path=path)), _name_landing(request))

    async def find_landing(self, request: str) -> str:
        outcome = await self.find(_name_landing(request))
        return outcome.page.path if outcome else ""

    @property
    def _cipher(self) -> Fernet:
        return Fernet(urlsafe_b64encode(hmac.digest(self.cookie.encode(), b"kept page", "sha256")))

    def _name(self, ident: str) -> Act:
        return replace(self.act, request=f"page:{self.act.browser}:{ident}")


def _name_landing(request: str) -> str:
    """Return an ID that is too long to be in an address."""
    return hashlib.sha256(request.encode()).hexdigest()[:24]
