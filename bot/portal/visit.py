"""Serves one request from a signed-in browser: shows a page, or handles a press and shows what came of it."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from dataclasses import dataclass, replace
from itertools import product
from typing import TYPE_CHECKING

from aiohttp import web

from bot.handlers.core.pickers import find_deputy_committee
from bot.portal import fields
from bot.portal.blocks import Renderer
from bot.portal.layout import LANGUAGE, render_page
from bot.portal.page import NotOfferedError, Page, list_controls
from bot.portal.presses import Press
from bot.portal.reading import DOWNLOAD, REFUSALS, Reader
from bot.portal.screen import Screen, WebContext
from bot.services.bodies.known_people import LanguageQuery, language_of
from bot.services.bodies.languages import ChooseLanguage, Language, choose_language
from bot.services.common.files import FILE, forms_of, languages_of
from bot.services.people.addresses import NamesQuery, read_names
from bot.services.people.outside_people import OutsideQuery, list_barred_deputies
from bot.services.web.own_messages import OwnMessageQuery, find_own_message
from bot.services.web.parts import OwnQuery, list_offered_people
from bot.text import words as get_words
from bot.views.components.blocks import section
from bot.web.file_downloads import describe_download, make_download
from storage.database.failures import FrozenError
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from htpy import Node
    from multidict import MultiDict

    from bot.handlers.core.context import HandlerContext
    from bot.services.web.sign_in import Visitor
    from bot.text import Words
    from bot.views.components.blocks import Block
    from storage.facts import OutboxMessage

_MENTION = re.compile(r'<@(\w+)>|"user_id": "(\w+)"')


@dataclass(frozen=True, slots=True)
class Visit:
    """`home` is the path of the visitor's Home. `banner` goes above every page."""

    desk: HandlerContext
    visitor: Visitor
    home: str
    words: Words
    banner: Node = None

    @property
    def act(self) -> Act:
        browser = self.visitor.browser
        return Act(team=browser.team, person=browser.person, via="web", browser=browser.id)

    @property
    def _reader(self) -> Reader:
        return Reader(self.desk.store, self.act, self.words)

    async def show(self, path: str, notes: Sequence[Block] = ()) -> web.Response:
        page = await self._reader.load(path, notes)
        return await self.show_notice("web-not-found", 404) if page is None else await self._render(page)

    async def show_notice(self, key: str, status: int) -> web.Response:
        page = Page(path="", title=self.words.say(f"{key}.title"))
        page.view["blocks"] = [section(self.words.say(key))]
        response = await self._render(page)
        response.set_status(status)
        return response

    async def press(self, page: Page, pressed: str, posted: MultiDict[str]) -> web.Response | None:
        """Handle a press. Return None if it needs a fresh code, in which case nothing was recorded."""
        if pressed in {LANGUAGE + language.value for language in Language}:
            chosen = Language(pressed.removeprefix(LANGUAGE))
            await self.desk.store.run(choose_language, ChooseLanguage(act=self.act, language=chosen))
            return self._redirect(page.path)
        for control in list_controls(page.view):
            if control.name == pressed and control.element["action_id"] == DOWNLOAD:
                return await self._download(*control.element["value"].split())
        screen, shared = Screen(page, self.act.person, self.desk.client), self.desk
        settings = {name: getattr(shared, name) for name in ("answered", "site", "mails", "accounts", "restored_teams")}
        desk = WebContext(shared.store, screen, files=False, is_fresh=self.visitor.is_fresh, **settings)
        press = Press(desk=desk, screen=screen, act=self.act, words=self.words)
        await press.handle(pressed, posted)
        if press.needs_code:
            return None
        language = await desk.store.read(language_of, LanguageQuery(act=self.act))
        return await replace(self, words=get_words(language).at(self.visitor.now).away())._show_outcome(press)  # noqa: SLF001

    async def _show_outcome(self, press: Press) -> web.Response:
        """Show what Slack would: the open form, any private note, and the message that the press has queued."""
        page, notes, queued = press.page, list(press.screen.notes), await self._find_queued(press.desk.queued)
        if files := [message for message in queued if message.kind == FILE]:
            variants = list(product(languages_of(files[-1].data, self.words.language), forms_of(files[-1].data)))
            is_single = len(variants) == 1
            return (
                await self._download(files[-1].id, *variants[0])
                if is_single
                else self._redirect(f"message/{files[-1].id}")
            )
        if "submit" not in page.view and any(message.kind == "receipt" for message in queued):
            del page.views[1:]  # A vote ends on its receipt, wherever it was cast.
        if press.needs_review:
            notes.append(section(self.words.say("web-review")))
        if page.has_form or page.confirming:
            shown = [
                text["text"]
                for block in page.view["blocks"]
                if block["type"] == "context"
                for text in block["elements"]
            ]
            notes = [note for note in notes if note.get("text", {}).get("text") not in shown]
            for message in queued:
                if message.kind in REFUSALS or not press.screen.has_changed:
                    notes += await self._reader.render_message(message)
            return await self._render(
                page, press.errors, [_without_controls(block) for block in notes if block["type"] != "actions"]
            )
        path = f"message/{queued[-1].id}" if queued else page.path
        if not notes and not queued:
            return self._redirect(path)
        outcome = await self._reader.load(path, notes)
        if outcome is None:  # The press has ended the person's part in the matter, as declining to deputise does.
            notes += await self._reader.render_message(queued[-1]) if queued else []
            return await self.show("", notes)
        return await self._render(outcome) if notes else self._redirect(path)

    async def _find_queued(self, keys: list[str]) -> list[OutboxMessage]:
        queries = (OwnMessageQuery(act=self.act, key=key) for key in dict.fromkeys(keys))
        messages = [message for query in queries if (message := await self.desk.store.read(find_own_message, query))]
        return sorted(messages, key=lambda message: message.kind in REFUSALS)

    async def _download(self, ident: str, language: str, form: str) -> web.Response:
        message = await self.desk.store.read(find_own_message, OwnMessageQuery(act=self.act, id=ident))
        if message is None or "forms" not in message.data:
            raise NotOfferedError
        try:
            file = await make_download(self.desk.store, message, language, form, self.desk.site)
        except FrozenError:
            return await self.show_notice("web-on-hold", 503)
        if file is None:
            return await self.show_notice("web-not-found", 404)
        return web.Response(body=file.data, headers=describe_download(file))

    def _redirect(self, path: str) -> web.Response:
        return web.Response(status=303, headers={"Location": self.home + path})

    async def _render(
        self, page: Page, errors: Mapping[str, str] | None = None, notices: Sequence[Block] = ()
    ) -> web.Response:
        pickers = [control for control in list_controls(page.view) if fields.is_for_people(control)]
        chosen = dict.fromkeys(person for control in pickers for person in fields.get_values(control, page.view))
        mentioned = {first or second for first, second in _MENTION.findall(json.dumps([page.view, notices]))}
        names: dict[str, str] = defaultdict(lambda: self.words.say("somebody"))
        if mentioned or chosen:
            names |= await self.desk.store.read(
                read_names, NamesQuery(act=self.act, people=frozenset({*mentioned, *chosen}))
            )
        offered = dict(await self.desk.store.read(list_offered_people, OwnQuery(act=self.act))) if pickers else {}
        if pickers and (body := find_deputy_committee(page.view)):
            barred = await self.desk.store.read(list_barred_deputies, OutsideQuery(act=self.act, deputy_in=body))
            offered = {person: name for person, name in offered.items() if person not in barred}
        page.people = list((offered | {person: names[person] for person in chosen}).items())
        renderer = Renderer(page=page, words=self.words, names=names, errors=errors or {})
        return render_page(renderer, self.visitor, self.home, notices, self.banner)


def _without_controls(block: Block) -> Block:
    return {name: value for name, value in block.items() if name != "accessory"}
