"""Loads Home, a decision, a meeting or a message as Block Kit, checking at each visit that the reader may see it."""

import json
from collections.abc import Container, Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest
from typing import TYPE_CHECKING

from bot.message_loading import load_message_data
from bot.rules.facts.record import Choice
from bot.services.briefs.meeting import meeting_brief
from bot.services.briefs.register import BriefQuery, brief
from bot.services.duties.home import HomeQuery, home_of
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.reminders.standing_messages import COPY
from bot.services.restore.holds import GateQuery, pass_gate
from bot.services.shared_writes.files import FILE, ORIGINAL, forms_of, languages_of, list_variants
from bot.services.web.pages import (
    OwnMessageQuery,
    OwnQuery,
    SubjectQuery,
    find_own_message,
    list_own_messages,
    list_secretaries,
)
from bot.text import own, person
from bot.views.bodies.restore import TITLE as PAUSED
from bot.views.bodies.restore import render_pause
from bot.views.components.blocks import FOOTER, actions, button, divider, paragraph, rich, section
from bot.views.decisions.own_vote import has_answered, needs_vote_buttons
from bot.views.decisions.wording import read_in, running
from bot.views.duties.home import home
from bot.views.meetings.notice import coming, where
from bot.views.meetings.papers import offer_uploads
from bot.views.messages import render
from bot.views.votes.details import render_details
from bot.views.votes.receipts import render_own_vote
from bot.web.portal.page import Page, list_controls
from bot.web.portal.rendering import REFUSED
from storage.message_kinds import get_kind, has_trait, list_kinds
from storage.message_traits import Edits, Load, Request, Sending, Source

if TYPE_CHECKING:
    from bot.message_loading import About
    from bot.services.briefs.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.blocks import Block
    from storage.facts import Act, OutboxMessage
    from storage.store import Store

DOWNLOAD = "web.download"
"""The action of a download button. The page answers it itself, because no Slack handler returns a file."""
CHANGE_VOTE = "vote.change"
MAX_MESSAGES = 7
"""How many messages one address can name. They are the messages that one press has queued."""
COVER_REQUESTED = "cover-requested"


@dataclass(frozen=True, slots=True)
class Reader:
    store: Store
    act: Act
    words: Words

    async def load(self, path: str, notes: Sequence[Block] = ()) -> Page | None:
        """Return the page at a path below Home, with `notes` at its top, or None if the reader has no such page."""
        kind, _, idents = path.partition("/")
        query = GateQuery(
            act=self.act, ids=idents.split("-")[:MAX_MESSAGES] if idents else (), is_personal=kind == "help"
        )
        passage = await pass_gate(self.store, query)
        if passage.pause is not None:
            return self._build(path, PAUSED, "", _join(notes, render_pause(passage.pause, self.words).blocks))
        return await replace(self, act=passage.act)._load_page(path, notes)  # noqa: SLF001

    async def _load_page(self, path: str, notes: Sequence[Block]) -> Page | None:
        match path.split("/"):
            case [""]:
                view = home(await self.store.read(home_of, HomeQuery(act=self.act)), self.words)
                view["blocks"] = _join(notes, view["blocks"])
                return Page(path=path, title=self.words.say("web-home"), views=[view])
            case ["help"]:
                return self._build(path, "web-help", "", await self._render_help())
            case ["decision", ident]:
                return await self._load_decision(path, ident, notes)
            case ["meeting", ident]:
                return await self._load_meeting(path, ident, notes)
            case ["message", idents] if all(idents.split("-")) and idents.count("-") < MAX_MESSAGES:
                return await self._load_messages(path, idents.split("-"), notes)
            case _:
                return None

    async def _load_messages(self, path: str, idents: Sequence[str], notes: Sequence[Block]) -> Page | None:
        """Show messages in order. Their vote or meeting follows only if they are all about the same one."""
        messages = []
        for ident in idents:
            if (message := await self.store.read(find_own_message, OwnMessageQuery(act=self.act, id=ident))) is None:
                return None
            messages.append(message)
        *earlier, last = messages
        if not earlier or _list_offers(notes):
            return await self._load_message(path, last, notes)
        if (page := await self._load_message(path, last, ())) is None:
            return None
        if len({(message.decision, message.data.get("meeting") or None) for message in messages}) > 1:
            page.title, page.view["blocks"] = self.words.say("web-message"), await self.render_message(last)
        page.view["blocks"] = _join(notes, *[await self.render_message(item) for item in earlier], page.view["blocks"])
        return page

    async def _load_message(self, path: str, message: OutboxMessage, notes: Sequence[Block]) -> Page | None:
        if message.decision:
            return await self._load_decision(path, message.decision, notes, message)
        if get_kind(message.kind).source is Source.MEETING:
            return await self._load_meeting(path, str(message.data.get("meeting")), notes, message)
        blocks = await self.render_message(message) or [section(self.words.say("web-message-over"))]
        return self._build(path, "web-message", str(message.data.get("body_name", "")), _join(notes, blocks))

    async def _load_decision(
        self, path: str, ident: str, notes: Sequence[Block], linked: OutboxMessage | None = None
    ) -> Page | None:
        about = await self.store.read(
            brief, BriefQuery(act=self.act, decision=ident, reader=self.act.person, names=True)
        )
        if about is None:
            return None
        query = SubjectQuery(act=self.act, body=about.body.id, decision=about.decision.id)
        if not notes and _is_shown_as_details(about, linked):
            others = await self._list_own(query, (), None, about, omit=list_kinds(Request.STANDING))
            blocks = _join(render_details(about, self.words)["blocks"], others)
            return self._build(path, "web-decision", about.body.name, blocks)
        omit = (COPY,) if running(about) and not needs_vote_buttons(about) else ()  # It always has the vote buttons.
        shared = render("result" if about.outcome is not None else "card", about, {}, (self.words,))
        above, card = await self._list_own(query, notes, linked, about, omit=omit), shared.blocks if shared else []
        if running(about) and not needs_vote_buttons(about):
            card = _without(card, {(f"vote.{choice.value}", about.decision.id) for choice in Choice})
            has_voted = about.reader is not None and about.reader.my_ballot is not None
            if not above or (has_voted and not _list_offers(notes) and CHANGE_VOTE not in dict(_list_offers(above))):
                above = _join(above, render_own_vote(read_in(about, self.words), self.words).blocks)
        if about.outcome is None and len(offers := _list_offers(card)) > 1 and offers <= _list_offers(above):
            return self._build(path, "web-decision", about.body.name, _add_standing(above, card))
        return self._build(path, "web-decision", about.body.name, _join(above, card))

    async def _load_meeting(
        self, path: str, ident: str, notes: Sequence[Block], linked: OutboxMessage | None = None
    ) -> Page | None:
        """Show a meeting in progress as its panel, below any open vote. Otherwise lead with the reader's message."""
        meeting = await self.store.read(
            meeting_brief, MeetingQuery(act=self.act, meeting=ident, reader=self.act.person)
        )
        if meeting is None:
            return None
        state = meeting.sitting.state
        kind = "meeting-panel" if state in ("sitting", "closed") else "meeting-notice"
        shared = render(kind, meeting, {}, (self.words,))
        blocks = shared.blocks if shared else []
        if state == "sitting":
            votes = [await self._load_decision(path, put.decision.id, ()) for put in meeting.open_votes]
            own_message = []
            if linked and not has_trait(linked.kind, Edits.REPLACED_BY_PANEL):
                own_message = await self.render_message(linked)
            blocks[2:2] = [rich(paragraph(line)) for line in where(meeting, self.words)]  # The venue may be a link.
            blocks = _join(
                notes, own_message, [block for vote in votes if vote for block in vote.view["blocks"]], blocks
            )
        else:
            query = SubjectQuery(act=self.act, body=meeting.body.id, meeting=meeting.meeting.id)
            above, reply = await self._list_own(query, notes, linked, meeting), coming(meeting, self.words)[0]
            if reply and reply in json.dumps(above, ensure_ascii=False):
                blocks = [block for block in blocks if block != rich(paragraph(reply))]
            blocks = _join(above, blocks)
        if papers := offer_uploads(meeting, self.words):  # The pack links here for the papers that it leaves out.
            blocks = [*blocks, *_without([actions("uploads", *papers)], _list_offers(blocks))]
        return self._build(path, "web-meeting", meeting.body.name, blocks)

    async def _list_own(
        self,
        query: SubjectQuery,
        notes: Sequence[Block],
        linked: OutboxMessage | None,
        about: About,
        *,
        omit: Container[str] = (),
    ) -> list[Block]:
        """Return what goes above the channel's message: any notes, the linked message and the reader's latest one.

        A note with buttons takes the place of the others, as it would replace the message in Slack. Messages of the
        kinds in `omit` are left out.
        """
        if _list_offers(notes):
            return list(notes)
        if linked is not None and linked.kind == "refusal":
            return _join(notes, await self.render_message(linked))
        parts, messages = [], await self.store.read(list_own_messages, query)
        proxies = await self._render_open_proxies(messages, about)
        messages = [message for message in messages if message.kind not in omit]
        if linked is not None and (linked.kind in omit or _is_shown_by(linked, proxies)):
            linked = None
        for message in messages:
            if _is_shown_by(message, proxies):
                parts.append(proxies[message.data.get("proxy")])
                break
            if not has_trait(message.kind, Sending.ANSWER) and (latest := await self.render_message(message, about)):
                parts.append(latest)
                linked = None if linked and linked.kind == message.kind and _is_same_seat(linked, message) else linked
                break
        # Whatever has been said since, a request for cover stays in view for as long as it can be cancelled.
        request = next((message for message in messages if message.kind == COVER_REQUESTED and message.decision), None)
        if request is not None and _list_offers(waiting := await self.render_message(request, about)):
            parts.append(waiting)
        if linked is not None:
            parts.insert(0, await self.render_message(linked, about))
        return _join(notes, *parts, *proxies.values())

    async def _render_open_proxies(self, messages: Sequence[OutboxMessage], about: About) -> dict[object, list[Block]]:
        """Render the request for each proxy that the reader can still cast or change, by the proxy's ID."""
        requests = {}
        for message in messages:
            is_request = has_trait(message.kind, Request.PROXY_VOTE)
            if is_request and _list_offers(blocks := await self.render_message(message, about)):
                requests[message.data.get("proxy")] = blocks
        return requests

    async def render_message(self, message: OutboxMessage, loaded: About | None = None) -> list[Block]:
        """Render one of the reader's messages from current data. It is empty if it no longer has anything to say."""
        if message.kind == FILE:
            return self._render_downloads(message)
        is_cleared = not message.data and not message.decision  # Old messages lose their data.
        source = get_kind(message.kind).source
        if is_cleared or source is Source.NO_VIEW:
            return []
        is_loaded = loaded is not None and (message.decision or source is Source.MEETING)
        is_loaded = is_loaded and not has_trait(message.kind, Load.OWN_READER)
        about = loaded if is_loaded else (await load_message_data(self.store, message, owed=False))[0]
        if about is None and has_trait(message.kind, Load.RULING_REQUEST):
            return []
        shown = render(message.kind, about, message.data, (self.words,))
        blocks = shown.blocks if shown else []
        is_refusal = message.kind == "refusal"
        return [{**block, REFUSED: True} if is_refusal and block["type"] != "actions" else block for block in blocks]

    def _render_downloads(self, message: OutboxMessage) -> list[Block]:
        if "forms" not in message.data:
            return []
        languages = languages_of(message.data, self.words.language)
        has_own_minutes = message.data.get("document") == "minutes" and ORIGINAL in forms_of(message.data)
        buttons = []
        for language, form in list_variants(message.data, self.words.language):
            key = f"form-{form}"
            label = self.words.say("web-download-as", form=self.words.say(key)) if self.words.has(key) else ""
            label = label or self.words.say("web-download")
            if has_own_minutes:
                label = self.words.say("button-download-minutes" if form == ORIGINAL else "web-download-minutes-note")
            if len(languages) > 1 and form != ORIGINAL:
                label += f" ({self.words.say(f'channel-language-{language}')})"
            buttons.append(button(DOWNLOAD, label, f"{message.id} {language} {form}"))
        return [section(self.words.say("web-file-ready")), actions("files", *buttons)]

    async def _render_help(self) -> list[Block]:
        lines = [self.words.say(f"web-help-{topic}") for topic in ("email", "home", "forms", "safety")]
        for body, secretaries in await self.store.read(list_secretaries, OwnQuery(act=self.act)):
            who = self.words.listing(map(person, secretaries), of_choices=True)
            lines += [self.words.say("web-help-secretary", body=own(body, 100), who=who)] if secretaries else []
        return [rich(paragraph(line)) for line in lines]

    def _build(self, path: str, title: str, body_name: str, blocks: list[Block]) -> Page:
        view = {"type": "message", "blocks": blocks}
        return Page(path=path, title=self.words.say(title), body_name=body_name, views=[view])


def _is_shown_as_details(about: DecisionBrief, linked: OutboxMessage | None) -> bool:
    """Return whether the reader is back at a confidential vote that they have answered, which has one window."""
    if about.decision.confidential is None or about.withheld or not running(about) or not has_answered(about):
        return False
    if linked is None:
        return about.room is None  # A meeting's page has its open votes in brief.
    return linked.kind == COPY or has_trait(linked.kind, Request.VOTE)


def _is_shown_by(message: OutboxMessage, proxies: Container[object]) -> bool:
    """Return whether a message is the receipt for one of these proxies, whose request shows the vote and its code."""
    is_counted = message.kind == "proxy-receipt" and message.data.get("stands") is not False
    return is_counted and message.data.get("proxy") in proxies


def _is_same_seat(first: OutboxMessage, second: OutboxMessage) -> bool:
    """Return whether the newer of two messages of one kind supersedes the other. Each seat or proxy has its own."""
    return all(
        first.data.get(name) == second.data.get(name) for name in ("seat", "proxy", "conflict", "nomination", "batch")
    )


def _add_standing(request: list[Block], card: list[Block]) -> list[Block]:
    """Give a request to vote what only the card says, such as the turnout and who will see the votes."""
    *_, standing = (block for block in card if block["type"] == "section")
    small_print = [block for block in card if block.get("block_id") == FOOTER]
    blocks = [block for block in request if block.get("block_id") != FOOTER]
    at = next(index for index, block in enumerate(blocks) if _list_offers([block]) & _list_offers(card))
    return [*blocks[:at], standing, *blocks[at:], *small_print]


def _join(*parts: Sequence[Block]) -> list[Block]:
    """Put messages one below another. Leave out one that repeats what is above: its text, or all of its buttons."""
    blocks: list[Block] = []
    for part in filter(None, parts):
        offers = _list_offers(part)
        is_repeat = all(block in blocks for block in part) or (len(offers) > 1 and offers <= _list_offers(blocks))
        if not is_repeat:
            rest = _without([block for block in part if block not in blocks], _list_offers(blocks))
            blocks += [divider(), *rest] if blocks else rest
    return [block for block, after in zip_longest(blocks, blocks[1:]) if not block == after == divider()]


def _without(blocks: Sequence[Block], offers: set[tuple[str, str]]) -> list[Block]:
    """Take these buttons out of their rows, and drop any row that is then empty."""
    kept = []
    for block in blocks:
        if block["type"] != "actions":
            kept.append(block)
        elif elements := [item for item in block["elements"] if (item["action_id"], item.get("value")) not in offers]:
            kept.append({**block, "elements": elements})
    return kept


def _list_offers(blocks: Sequence[Block]) -> set[tuple[str, str]]:
    controls = (control.element for control in list_controls({"blocks": blocks}))
    return {(element["action_id"], element.get("value", "")) for element in controls if element["type"] == "button"}
