"""What one page shows and offers. It travels encrypted in a hidden field, so any process can answer a press."""

import hashlib
import hmac
import json
import secrets
import zlib
from base64 import urlsafe_b64encode
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from typing import TYPE_CHECKING, Any

from cryptography.fernet import Fernet, InvalidToken

from bot.handlers.core.context import RUN_MEETING
from bot.handlers.core.interactions import find_deputy_committee
from bot.services.alternates.mandates import CandidatesQuery, who_can_be_sent
from bot.services.participants.body_roles import OutsideQuery, list_barred_deputies
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.web.pages import (
    KeepPage,
    OwnQuery,
    find_kept_page,
    keep_page,
    list_barred_at_meeting,
    list_offered_people,
)
from bot.views.components.blocks import get_options
from storage.database.failures import NotStoredError

if TYPE_CHECKING:
    from bot.views.components.blocks import Block
    from storage.facts import Act
    from storage.store import Store

View = dict[str, Any]
ENTERED = "entered"
"""The key in a view that holds what its fields contain, as lists of values."""
ANSWERED = "answered"
"""The key in a view that lists the fields on its earlier pages. See `find_page_end`."""
UNSENT = "unsent"
"""The key in a view that lists the changed fields that its handlers have not yet heard of."""
OFFERED = "offered"
"""The key in a field for people that lists the ID and name of those who can be chosen, if its view has said."""
ORIGIN = "origin"
"""The key in a view that says how to reach it again. See `addresses`."""

_DEPUTY_AT_MEETING = ("meeting.acting", RUN_MEETING)
"""The forms whose field for a person asks who is attending as a deputy."""


class NotOfferedError(Exception):
    """A request names a page, button or option that was not sent to this browser."""


@dataclass(kw_only=True)
class Page:
    """`views` holds Home or a message first, then any forms that are open on top of it. Only the last is shown."""

    path: str
    """Where to go when the last form closes, relative to Home."""
    title: str = ""
    body_name: str = ""
    views: list[View] = field(default_factory=lambda: [{"type": "message", "blocks": []}])
    people: list[tuple[str, str]] = field(default_factory=list)
    """The ID and name of everyone whom a field for people offers."""
    roles: dict[str, str] = field(default_factory=dict)
    """What tells each person from a namesake, by ID."""
    confirming: str = ""
    """The control that is waiting for "Are you sure?" to be answered."""

    @property
    def view(self) -> View:
        return self.views[-1]

    @property
    def has_form(self) -> bool:
        return len(self.views) > 1

    def seal(self, key: str) -> str:
        return Fernet(key).encrypt(zlib.compress(json.dumps(vars(self)).encode(), 1)).decode()

    @classmethod
    def unseal(cls, sealed: str, key: str) -> Page:
        try:
            return cls(**json.loads(zlib.decompress(Fernet(key).decrypt(sealed.encode()))))
        except InvalidToken:
            raise NotOfferedError from None


@dataclass(frozen=True, slots=True)
class Control:
    """A button, menu or field. The browser knows it only by `name`, which is its position in the view."""

    name: str
    block: Block
    element: Block

    @property
    def position(self) -> int:
        return int(self.name.partition(".")[0])

    @property
    def block_id(self) -> str:
        return str(self.block.get("block_id") or self.position)

    @property
    def key(self) -> str:
        """What identifies a field from one version of a form to the next, as in Slack."""
        return f"{self.block_id}/{self.element['action_id']}"


def list_block_controls(position: int, block: Block) -> list[Control]:
    elements = block["elements"] if block["type"] == "actions" else [block.get("element") or block.get("accessory")]
    return [Control(f"{position}.{index}", block, element) for index, element in enumerate(elements) if element]


def list_controls(view: Mapping[str, Any]) -> Iterator[Control]:
    for position, block in enumerate(view["blocks"]):
        yield from list_block_controls(position, block)


def is_answered(control: Control, view: View) -> bool:
    """Return whether a field was on an earlier page of its form."""
    return control.key in view.get(ANSWERED, ())


def find_page_end(view: View) -> Control | None:
    """Return the choice that ends the current page, or None on the last page.

    "Run meeting" stays whole, because its notes and buttons must be at hand. So does a form from an earlier version.
    """
    if ANSWERED not in view or "submit" not in view or view.get("notify_on_close"):
        return None
    return next((item for item in list_controls(view) if _is_deciding(item) and not is_answered(item, view)), None)


def _is_deciding(control: Control) -> bool:
    block, element = control.block, control.element
    is_choice = element["type"] in ("radio_buttons", "static_select") and len(get_options(element)) > 1
    return is_choice and bool(block.get("dispatch_action")) and not block.get("optional")


def clear_choices(view: View) -> None:
    """Leave each deciding choice blank, so that a form that starts again can't be sent about another subject."""
    view[ENTERED] = {control.key: [] for control in list_controls(view) if _is_deciding(control)}


def cut_to_page(view: View) -> View:
    """Return the view without the blocks of its later pages."""
    end = find_page_end(view)
    return view if end is None else {**view, "blocks": view["blocks"][: end.position + 1]}


def reopen_from(control: Control, view: View) -> None:
    """Go back to a field's page. The later pages follow again, with their answers filled in."""
    earlier = {other.key for other in list_controls(view) if other.position < control.position}
    view[ANSWERED] = [key for key in view[ANSWERED] if key in earlier]


def reopen_errors(view: View, errors: dict[str, str]) -> None:
    """Put each field that has an error on the current page."""
    wrong = {control.key for control in list_controls(view) if control.block_id in errors}
    if ANSWERED in view:
        view[ANSWERED] = [key for key in view[ANSWERED] if key not in wrong]


async def list_people(store: Store, act: Act, view: View, preset: Mapping[str, str]) -> list[tuple[str, str]]:
    """Return the ID and name of everyone who can be chosen in a form. `preset` are the people it holds already."""
    people = dict(await store.read(list_offered_people, OwnQuery(act=act))) | dict(preset)
    about, barred = str(view.get("private_metadata", "")), frozenset[str]()
    if view.get("callback_id") in _DEPUTY_AT_MEETING:
        barred = await store.read(list_barred_at_meeting, MeetingQuery(act=act, meeting=about))
    elif body := find_deputy_committee(view):
        barred = await store.read(list_barred_deputies, OutsideQuery(act=act, deputy_in=body))
        if vote := about.partition(" vote:")[2].partition(" ")[0]:
            free = await store.read(who_can_be_sent, CandidatesQuery(act=act, decision=vote))
            # If no one can be sent, submitting the form says why.
            barred |= people.keys() - dict(free).keys() if isinstance(free, tuple) else set()
    return [(person, name) for person, name in people.items() if person not in barred]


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
