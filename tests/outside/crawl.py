"""Walks the web page: presses each kind of button once, and submits each form with its required answers."""

import json
import re
from collections import deque
from dataclasses import asdict, dataclass, field

from bot.web.portal.page import Page, list_controls
from bot.web.portal.presses import CONFIRM, CONTINUE, SUBMIT, WebContext
from tests.support.outside.phone import Item, Phone, Shown
from tests.support.waiting import LoopLimit

SIGNPOSTS = {
    *((False, name) for name in ("decision.needed", "agenda.show", "home.go settings", "committee.open")),
    *((True, f"committee.{page}") for page in ("decisions", "meetings", "interests", "duties")),
    *((True, name) for name in ("decision.needed", "home.acting")),
}
"""The buttons that are pressed again on each run, because what lies behind them changes."""
READ_ONLY = {"committee.decisions", "committee.meetings", "committee.members", "committee.rules", "home.go settings"}
"""Some pages that are only read, and that are always on offer."""


@dataclass
class Watch:
    """What a browser can't see: the views behind each sealed page, and the services that were run."""

    pages: dict[str, Page] = field(default_factory=dict)
    services: list[str] = field(default_factory=list)

    def start(self, monkeypatch) -> Watch:
        seal, run = Page.seal, WebContext.run

        def keep_page(page, key):
            sealed = seal(page, key)
            self.pages[sealed] = Page(**json.loads(json.dumps(asdict(page))))
            return sealed

        async def keep_service(context, service, command):
            self.services.append(getattr(service, "func", service).__name__)
            return await run(context, service, command)

        monkeypatch.setattr(Page, "seal", keep_page)
        monkeypatch.setattr(WebContext, "run", keep_service)
        return self

    def find_page(self, shown: Shown) -> Page | None:
        return next(
            (self.pages[i.attributes["value"]] for i in shown.items if i.attributes.get("name") == "page"), None
        )


def read_main(shown: Shown) -> str:
    return re.sub(r"<[^>]+>", " ", shown.html.partition('<main id="main">')[2].partition("</main>")[0])


def fill_in(shown: Shown) -> dict[str, str]:
    """Answer each required question that is still empty: with a few words, or with its first option."""
    entries: dict[str, str] = {}
    chosen = {item.group for item in shown.items if {"checked", "selected"} & item.attributes.keys()}
    for item in shown.items:
        if not item.group or item.group.endswith("(optional)") or item.group in chosen:
            continue
        kind, value = item.attributes.get("type"), item.attributes.get("value")
        if (kind == "text" and not value) or (item.tag == "textarea" and not item.label.strip()):
            entries[item.group] = "A few words"
        elif value and (item.tag == "option" or kind in {"radio", "checkbox"}):
            entries.setdefault(item.group, item.label)
    return entries


@dataclass
class Crawl:
    """`reached` has the action ID of each button offered, and the callback ID of each form, after `form:`."""

    watch: Watch
    spared: frozenset[str] = frozenset()
    """What is not pressed, because it would end the state that is being crawled."""
    reached: set[str] = field(default_factory=set)
    pages: list[Shown] = field(default_factory=list)
    pressed: set[tuple[bool, str]] = field(default_factory=set)
    """A button counts once inside a form and once outside, because its handler answers differently there."""
    unanswered: list[str] = field(default_factory=list)
    """The presses that ran a service and then showed the same page."""

    async def run(self, phone: Phone, *paths: str) -> Crawl:
        """Start from Home and these pages. A page can be pressed again later, as after a browser's Back."""
        queue: deque[tuple[str, Shown, Item]] = deque()
        self.pressed -= SIGNPOSTS

        def visit(shown: Shown, cause: str = "") -> None:
            self.pages.append(shown)
            for in_form, name, button in self._list_presses(shown, cause):
                self.reached.add(name)
                if (in_form, name) not in self.pressed and name not in self.spared:
                    self.pressed.add((in_form, name))
                    queue.append((name, shown, button))

        for path in ("", *paths):
            visit(await phone.open(path))
        while queue:
            name, before, button = queue.popleft()
            count = len(self.watch.services)
            after = await phone.press(button, fill_in(before) if name.startswith("form:") else None, before)
            limit = LoopLimit()
            while name.startswith("form:") and button.attributes["value"] == CONTINUE:
                limit.count_turn()
                before = after
                button = next(item for item in after.buttons if item.attributes["value"] in {CONTINUE, SUBMIT})
                visit(after, name)
                after = await phone.press(button, fill_in(after))
                assert read_main(after) != read_main(before) or button.attributes["value"] == SUBMIT
            assert after.status == 200, f"{name}: {after.text}"
            assert after.method == "GET" or "Content-Disposition" in after.headers, f"Reload would repeat {name}"
            if name in READ_ONLY and "/form/" not in before.url:
                assert re.search(r"/view/[\w-]+$", after.url), f"{name} has no address of its own"
            if self.watch.services[count:] and read_main(after) == read_main(before):
                self.unanswered.append(name)
            visit(after, name)
        return self

    def _list_presses(self, shown: Shown, cause: str):
        if (page := self.watch.find_page(shown)) is None:
            return
        buttons = {button.attributes["value"]: button for button in shown.buttons}
        if page.confirming:
            yield True, f"sure:{cause}", buttons[CONFIRM]
            return
        for control in list_controls(page.view):
            element = control.element
            if control.name in buttons and element["type"] == "button":
                yield page.has_form, _name(element["action_id"], element.get("value", "")), buttons[control.name]
            for index, option in enumerate(element.get("options", ())):
                if button := buttons.get(f"{control.name}.{index}"):
                    yield page.has_form, _name(*option["value"].split("|", 1)), button
        if button := buttons.get(SUBMIT) or buttons.get(CONTINUE):
            yield True, f"form:{page.view['callback_id']}", button


def _name(action: str, value: str = "") -> str:
    """Name a button by its action, and by its page or kind of task if the action opens several."""
    if action == "task.open":
        return f"{action} {value.split(':')[1]}"
    return f"{action} {value}" if action == "home.go" else action
