"""Serve one request from a signed-in browser: show a page, or handle a press and show what came of it.

A press is answered with a redirect, which makes Back and Reload safe. An answer that has no address of its own is
stored in the inbox table for the redirect to fetch, encrypted with a key that comes from the browser's cookie.
"""

import json
import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, cast

from aiohttp import web

from bot.services.bodies.languages import ChooseLanguage, Language, choose_language
from bot.services.bodies.profiles import LanguageQuery, language_of
from bot.services.participants.contacts import NamesQuery, read_names
from bot.services.shared_writes.files import FILE, list_variants
from bot.services.web.pages import OwnMessageQuery, OwnQuery, describe_roles, find_own_message
from bot.text import words as get_words
from bot.views.components.blocks import get_options, section
from bot.web.portal import fields, page
from bot.web.portal.addresses import MAX_STEPS, Address, get_address, get_steps, hash_content, list_steps, set_origin
from bot.web.portal.page import (
    ANSWERED,
    ENTERED,
    OFFERED,
    ORIGIN,
    UNSENT,
    KeptPages,
    NotOfferedError,
    Outcome,
    Page,
    cut_to_page,
    list_controls,
    list_people,
)
from bot.web.portal.presses import GuardedStore, Press, Screen, WebContext, find_control
from bot.web.portal.reading import CHANGE_VOTE, DOWNLOAD, MAX_MESSAGES, Reader
from bot.web.portal.rendering import LANGUAGE, Renderer, render_page
from bot.web.secret_links import describe_download, make_download
from storage.database.failures import FrozenError, NotStoredError
from storage.facts import Act
from storage.message_kinds import has_trait
from storage.message_traits import Sending

if TYPE_CHECKING:
    from multidict import MultiDict

    from bot.handlers.core.context import HandlerContext
    from bot.services.web.sign_in import Visitor
    from bot.text import Words
    from bot.views.components.blocks import Block
    from bot.web.portal.page import Control, View
    from bot.web.portal.signing_in import SignInPages
    from storage.facts import OutboxMessage
    from storage.store import Store

_IDENTITY = ("id", "previous_view_id", "hash")
"""The keys that make a form's idempotency key, so that it is one request in either language."""

_JUST_KEPT = "outcome"
"""The cookie that names the outcome to which a POST has just redirected. Fetching that outcome removes it."""
_MENTION = re.compile(r'<@(\w+)>|"user_id": "(\w+)"')


# Carries an open form over into another language.
# Only its handlers can word a form. So it is opened again, and its answers are given again with nothing allowed to
# change. The result is used only if it asks exactly the same questions about the same subject.


async def rebuild_form(press: Press, old: Page) -> bool:
    """Bring a newly opened form to where `old` had got to, and return whether that worked. `press` only reads."""
    page, tried = press.page, set[tuple[str, str]]()
    for _ in range(MAX_STEPS):
        if len(page.views) != len(old.views) or page.view.get("callback_id") != old.view.get("callback_id"):
            return False
        if _describe_form(page.view) == _describe_form(old.view):
            return _can_confirm(page, old)
        if (control := _find_next_press(page.view, old.view, tried)) is None:
            return False
        tried.add(_name_control(control))
        await press.press_control(control, None)
        if press.screen.guard.has_tried_writing:
            return False
    return False


def copy_answers(old: Page, new: Page) -> None:
    """Give a rebuilt form what was entered in the old one, and its place among its pages."""
    for before, view in zip(old.views, new.views, strict=True):
        view.update({name: before[name] for name in _IDENTITY if name in before})
        if view is new.view or _describe_form(view) == _describe_form(before):
            shown = filter(fields.is_field, list_controls(cut_to_page(before)))
            view[ENTERED] = before.get(ENTERED, {}) | {item.key: fields.get_values(item, before) for item in shown}
            view.update({name: before[name] for name in (ANSWERED, UNSENT) if name in before})
        else:  # A form beneath keeps its language rather than lose its answers.
            view.update({**before, ORIGIN: view.get(ORIGIN, {})})
    new.confirming = old.confirming


def _find_next_press(view: View, old: View, tried: set[tuple[str, str]]) -> Control | None:
    """Enter a field's earlier answer and return the field. Failing that, return a used button, such as More options."""
    before = {control.key: control for control in list_controls(old)}
    controls = [control for control in list_controls(view) if _name_control(control) not in tried]
    for control in controls:
        if fields.is_field(control) and fields.sends_changes(control) and control.key in before:
            answer = fields.get_values(before[control.key], old)
            if answer != fields.get_values(control, view):
                view[ENTERED] = view.get(ENTERED, {}) | {control.key: answer}
                return control
    kept = set(map(_name_control, list_controls(old)))
    buttons = (item for item in controls if item.element["type"] == "button" and "confirm" not in item.element)
    return next((button for button in buttons if _name_control(button) not in kept), None)


def _name_control(control: Control) -> tuple[str, str]:
    return control.key, str(control.element.get("value", ""))


def _describe_form(view: View) -> object:
    """Return what a form is about and what it asks, without its wording."""
    questions = [
        (
            control.key,
            control.element["type"],
            {option["value"] for option in get_options(control.element)},
            {ident for ident, _ in control.element.get(OFFERED, ())},
        )
        for control in filter(fields.is_field, list_controls(view))
    ]
    return view.get("callback_id"), view.get("private_metadata"), "submit" in view, questions


def _can_confirm(page: Page, old: Page) -> bool:
    """Return whether "Are you sure?", if it is being asked, would still be about the same button."""
    if not old.confirming:
        return True
    asked = find_control(old.view, old.confirming)[0]
    same = (control for control in list_controls(page.view) if control.name == asked.name)
    return any(_name_control(control) == _name_control(asked) and "confirm" in control.element for control in same)


@dataclass(frozen=True, slots=True)
class Visit:
    """`home` is the path of the visitor's Home. A press is answered with a redirect, so Reload never repeats it."""

    context: HandlerContext
    visitor: Visitor
    home: str
    words: Words
    sign_in: SignInPages

    @property
    def act(self) -> Act:
        browser = self.visitor.browser
        return Act(team=browser.team, person=browser.person, via="web", browser=browser.id)

    @property
    def _reader(self) -> Reader:
        return Reader(self.context.store, self.act, self.words)

    @property
    def _kept_pages(self) -> KeptPages:
        return KeptPages(self.context.store, self.act, self.sign_in.cookie)

    async def show(self, address: Address) -> web.Response:
        if address.kept and (outcome := await self._find_outcome(address.kept)):
            response = await self._render(outcome.page, outcome.errors, outcome.notices)
            if self.sign_in.get_cookie(_JUST_KEPT) == address.kept:
                self.sign_in.set_cookie(response, _JUST_KEPT, "", 0)
            return response
        if page := await self._follow(address.path, address.steps):
            return await self._render(page)
        if address.steps and await self._reader.load(address.path):
            if address.subject and await self._reader.load(address.subject):
                return self._redirect(address.subject)
            return await self.show_notice("web-gone", 404)
        return await self.show_notice("web-not-found", 404)

    async def _find_outcome(self, ident: str) -> Outcome | None:
        """Return what to show for a kept page.

        After Back or Reload, the presses that opened it are repeated, to check that the person may still see it.
        If they now give anything different, that is shown instead.
        """
        outcome = await self._kept_pages.find(ident)
        if outcome is None or self.sign_in.get_cookie(_JUST_KEPT) == ident:
            return outcome
        view = outcome.page.view
        if (fresh := await self._follow(outcome.page.path, get_steps(view))) is None:
            return None
        if outcome.has_acted:  # A blank form in place of its receipt would invite the same act again.
            return self._restart(fresh) if fresh.view.get("callback_id") == view.get("callback_id") else None
        is_unchanged = hash_content(fresh.view) == view.get(ORIGIN, {}).get("digest")
        is_asking = "submit" in view or outcome.page.confirming
        if is_asking and is_unchanged:
            # Its errors may no longer be true, and nor may "Not sent yet".
            notices = [section(self.words.say("web-review.again"))] if outcome.needs_review else []
            return Outcome(outcome.page, notices=notices)
        is_translated = is_asking and outcome.language not in ("", self.words.language)
        if is_translated and (translated := await self._translate(outcome.page)):
            return Outcome(translated)
        return self._restart(fresh)

    async def _translate(self, page: Page) -> Page | None:
        """Return a form in the current language with its answers, or None unless it still asks the same questions."""
        fresh = await self._follow(page.path, get_steps(page.view))
        if fresh is None or not await rebuild_form(self._start_press(fresh, is_read_only=True), page):
            return None
        copy_answers(page, fresh)
        return fresh

    def _restart(self, fresh: Page) -> Outcome:
        """Show a page in place of a kept one, and say so if it is a form. "Run meeting" has saved what was entered."""
        if "submit" not in fresh.view or fresh.view.get("notify_on_close"):
            return Outcome(fresh)
        page.clear_choices(fresh.view)
        return Outcome(fresh, notices=[section(self.words.say("web-restarted"))])

    async def _follow(self, path: str, steps: Sequence[str]) -> Page | None:
        """Load a page and press these buttons in turn. Return None unless each is offered, and only opens a view."""
        if (page := await self._reader.load(path)) is None:
            return None
        set_origin(page.view, ())
        for count, step in enumerate(steps, 1):
            offer = next((offer[1:] for offer in list_steps(page.view) if offer[0] == step), None)
            if offer is None:
                return None
            press = self._start_press(page, is_read_only=True)
            await press.press_control(*offer)
            if press.screen.guard.has_tried_writing:
                return None
            if not press.screen.has_changed:  # Change vote opens no view. Its buttons come in a note.
                is_change = offer[0].element["action_id"] == CHANGE_VOTE and not page.has_form
                if not is_change or (page := await self._reader.load(path, press.screen.notes)) is None:
                    return None
            set_origin(page.view, steps[:count])
        return page

    def _start_press(self, page: Page, *, is_read_only: bool = False) -> Press:
        shared, store = self.context, GuardedStore(self.context.store, is_read_only=is_read_only)
        screen = Screen(page, self.act.person, shared.client, store)
        settings = {name: getattr(shared, name) for name in ("answered", "site", "mails", "accounts", "restored_teams")}
        context = WebContext(cast("Store", store), screen, files=False, is_fresh=self.visitor.is_fresh, **settings)
        return Press(context=context, screen=screen, act=self.act, words=self.words)

    async def show_notice(self, key: str, status: int) -> web.Response:
        page = Page(path="", title=self.words.say(f"{key}.title"))
        page.view["blocks"] = [section(self.words.say(key))]
        response = await self._render(page)
        response.set_status(status)
        return response

    async def press(self, page: Page, pressed: str, posted: MultiDict[str]) -> web.Response | None:
        """Handle a press. Return None if it needs a fresh code, in which case nothing was recorded."""
        if pressed in {LANGUAGE + language.value for language in Language}:
            return await self._change_language(page, Language(pressed.removeprefix(LANGUAGE)), posted)
        for control in list_controls(page.view):
            if control.name == pressed and control.element["action_id"] == DOWNLOAD:
                return await self._download(*control.element["value"].split())
        press, is_from_form = self._start_press(page), "submit" in page.view
        await press.handle(pressed, posted)
        if press.needs_code:
            return None
        if is_from_form:
            press.step = ""  # An address can't hold what was entered in the form.
        language = await self.context.store.read(language_of, LanguageQuery(act=self.act))
        return await replace(self, words=get_words(language).at(self.visitor.now).away())._show_outcome(press)  # noqa: SLF001

    async def _change_language(self, page: Page, language: Language, posted: MultiDict[str]) -> web.Response:
        """Show the same page in another language. A form keeps its answers, and none of them is acted on."""
        is_asking, as_shown = "submit" in page.view or bool(page.confirming), deepcopy(page)
        if is_asking and not page.confirming:
            fields.read_fields(page, posted)
        steps = get_steps(page.view)
        before = await self._follow(page.path, steps) if is_asking else None
        await self.context.store.run(choose_language, ChooseLanguage(act=self.act, language=language))
        if not is_asking or await self._reader.load(page.path) is None:
            return self._redirect(get_address(page))
        visit = replace(self, words=get_words(language.value).at(self.visitor.now).away())
        if (fresh := await visit._follow(page.path, steps)) is not None:  # noqa: SLF001
            origin = fresh.view[ORIGIN]
            if await rebuild_form(visit._start_press(fresh, is_read_only=True), as_shown):  # noqa: SLF001
                copy_answers(page, fresh)
                return await visit._keep(Outcome(fresh))  # noqa: SLF001
            if before and hash_content(before.view) == page.view.get(ORIGIN, {}).get("digest"):
                page.view[ORIGIN]["digest"] = origin["digest"]  # Reload must not take the new wording for a change.
        return await visit._keep(Outcome(page, notices=[section(visit.words.say("web-language-later"))]))  # noqa: SLF001

    async def _show_outcome(self, press: Press) -> web.Response:
        """Lead to what Slack would show: the open form, any private note, and the message that the press has queued."""
        page, notes, queued = press.page, list(press.screen.notes), await self._find_queued(press.context.queued)
        if files := [message for message in queued if message.kind == FILE]:
            variants = list_variants(files[-1].data, self.words.language)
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
                if has_trait(message.kind, Sending.ANSWER) or not press.screen.has_changed:
                    notes += await self._reader.render_message(message)
            notices = [_without_controls(block) for block in notes if block["type"] != "actions"]
            if await self._find_origin(press) and not (notices or press.errors or page.confirming):
                return self._redirect(get_address(page))
            has_acted = press.screen.guard.has_tried_writing and not press.errors
            return await self._keep(Outcome(page, press.errors, notices, has_acted, needs_review=press.needs_review))
        return await self._show_landing(press, notes, queued)

    async def _show_landing(self, press: Press, notes: list[Block], queued: Sequence[OutboxMessage]) -> web.Response:
        """Lead on from a press that leaves no form open."""
        path = await self._find_landing(press, queued)
        if not notes and not queued:
            return self._redirect(path)
        steps = (*get_steps(press.page.view), press.step)
        if press.step and not press.screen.guard.has_tried_writing and await self._follow(path, steps):
            return self._redirect(Address(path, steps))
        landing = await self._reader.load(path, notes)
        if landing is None:  # The press has ended the person's part in the matter, as declining to deputise does.
            for message in _select_news(press, queued):
                notes += await self._reader.render_message(message)
            landing = await self._reader.load("", notes)
        return await self._keep(Outcome(landing, has_acted=True)) if landing and notes else self._redirect(path)

    async def _find_landing(self, press: Press, queued: Sequence[OutboxMessage]) -> str:
        """Return the path that a finished press leads to. A form that is sent twice leads to the same place twice."""
        request = press.context.form_request
        if not queued:
            return (request and await self._kept_pages.find_landing(request)) or press.page.path
        path = "message/" + "-".join(message.id for message in _select_news(press, queued))
        if request:
            await self._kept_pages.keep_landing(request, path)
        return path

    async def _find_origin(self, press: Press) -> bool:
        """Note how to reach a view that the press has opened. Return whether the view has an address of its own."""
        view = press.page.view
        is_opened = bool(press.step) and press.screen.has_changed
        steps = (*get_steps(view), press.step) if is_opened else get_steps(view)
        if len(steps) > MAX_STEPS or ("submit" in view and not is_opened):
            return False
        fresh = await self._follow(press.page.path, steps)
        if fresh is None or fresh.view.get("callback_id") != view.get("callback_id"):
            return False
        if is_opened:
            view[ORIGIN] = fresh.view[ORIGIN]
        return "submit" not in view and hash_content(fresh.view) == hash_content(view)

    async def _keep(self, outcome: Outcome) -> web.Response:
        try:
            ident = await self._kept_pages.keep(replace(outcome, language=self.words.language))
        except NotStoredError:  # The person must still learn what came of their press.
            return await self._render(outcome.page, outcome.errors, outcome.notices)
        response = self._redirect(replace(get_address(outcome.page), kept=ident))
        self.sign_in.set_cookie(response, _JUST_KEPT, ident, None)
        return response

    async def _find_queued(self, keys: list[str]) -> list[OutboxMessage]:
        queries = (OwnMessageQuery(act=self.act, key=key) for key in dict.fromkeys(keys))
        messages = [message for query in queries if (message := await self.context.store.read(find_own_message, query))]
        return sorted(messages, key=lambda message: has_trait(message.kind, Sending.ANSWER))

    async def _download(self, ident: str, language: str, form: str) -> web.Response:
        message = await self.context.store.read(find_own_message, OwnMessageQuery(act=self.act, id=ident))
        if message is None or "forms" not in message.data:
            raise NotOfferedError
        try:
            file = await make_download(self.context.store, message, language, form, self.context.site)
        except FrozenError:
            return await self.show_notice("web-on-hold", 503)
        if file is None:
            return await self.show_notice("web-not-found", 404)
        return web.Response(body=file.data, headers=describe_download(file))

    def _redirect(self, address: Address | str) -> web.Response:
        return web.Response(status=303, headers={"Location": f"{self.home}{address}"})

    async def _render(
        self, page: Page, errors: Mapping[str, str] | None = None, notices: Sequence[Block] = ()
    ) -> web.Response:
        pickers = [control for control in list_controls(page.view) if fields.is_for_people(control)]
        chosen = dict.fromkeys(person for control in pickers for person in fields.get_values(control, page.view))
        mentioned = {first or second for first, second in _MENTION.findall(json.dumps([page.view, notices]))}
        names: dict[str, str] = defaultdict(lambda: self.words.say("somebody"))
        if mentioned or chosen:
            names |= await self.context.store.read(
                read_names, NamesQuery(act=self.act, people=frozenset({*mentioned, *chosen}))
            )
        preset = {person: names[person] for person in chosen}
        page.people = await list_people(self.context.store, self.act, page.view, preset) if pickers else []
        page.roles = await self.context.store.read(describe_roles, OwnQuery(act=self.act)) if pickers else {}
        renderer = Renderer(page=page, words=self.words, names=names, errors=errors or {})
        banner = self.sign_in.render_code_prompt(is_own=self.visitor.browser.own_device)
        return render_page(renderer, self.visitor, self.home, notices, banner)


def _select_news(press: Press, queued: Sequence[OutboxMessage]) -> Sequence[OutboxMessage]:
    """Return the messages that say what a press has done: all of its new ones, or else the last that it updated."""
    new = [message for message in queued if message.key in press.context.new or has_trait(message.kind, Sending.ANSWER)]
    return new[:MAX_MESSAGES] or queued[-1:]


def _without_controls(block: Block) -> Block:
    return {name: value for name, value in block.items() if name != "accessory"}
