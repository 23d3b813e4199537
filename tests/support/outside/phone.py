"""A browser without scripts, in plain HTTP: it reads a page's text and forms, and presses buttons by their labels."""

import re
from dataclasses import dataclass, field
from html import unescape
from html.parser import HTMLParser
from http.cookies import SimpleCookie
from urllib.parse import urlencode, urlsplit

import aiohttp

from tests.support.stories.workspace import Workspace, text_of

HUW = "huw.bevan@dental.example"


@dataclass
class Item:
    """A button, field or option. `label` is what a person would call it."""

    tag: str
    attributes: dict[str, str]
    form: int
    label: str = ""
    group: str = ""
    """The label of the select or fieldset that it belongs to."""


class Shown(HTMLParser):
    """One response. `text` is what can be read on it."""

    def __init__(self, status: int, headers, body: bytes, url: str) -> None:
        super().__init__()
        self.status, self.headers, self.body, self.url = status, headers, body, url
        self.method = "GET"
        self.items: list[Item] = []
        self.actions: list[str] = []
        self.links: list[str] = []
        self.tags: set[str] = set()
        self._words: list[str] = []
        self._inside, self._caption, self._select = "", "", ""
        self.html = body.decode() if headers.get("Content-Type", "").startswith("text/") else ""
        self.feed(self.html)
        self.text = " ".join("".join(self._words).split())

    def handle_starttag(self, tag, attrs) -> None:
        attributes = {name: value or "" for name, value in attrs}
        self.tags.add(tag)
        self._words.append("" if tag in {"strong", "em", "a", "code"} else " ")
        if tag == "form":
            self.actions.append(attributes["action"])
        elif tag == "a":
            self.links.append(attributes["href"])
        elif tag == "select":
            self._select = attributes["name"]
        elif tag == "legend" or (tag == "label" and "for" in attributes):
            self._inside, self._caption = "caption", ""
        elif tag in {"button", "input", "textarea", "option"}:
            named = {"name": self._select} if tag == "option" else {}
            self.items.append(Item(tag, attributes | named, len(self.actions) - 1, group=self._caption))
            self._inside = "item" if tag != "input" or attributes["type"] in {"radio", "checkbox"} else ""
        elif tag in {"style", "small"}:
            self._inside = tag

    def handle_endtag(self, tag) -> None:
        if tag in {"button", "label", "legend", "textarea", "option", "style"}:
            self._inside = ""

    def handle_data(self, data) -> None:
        if self._inside == "caption":
            self._caption += data
        elif self._inside == "item":
            self.items[-1].label += data
        if self._inside != "style":
            self._words.append(data)

    @property
    def buttons(self) -> list[Item]:
        return [item for item in self.items if item.tag == "button" and item.label]

    def button(self, label: str) -> Item:
        found = next((item for item in self.buttons if item.label == label), None)
        assert found, f"no button {label!r} in {self.text!r}"
        return found

    def options(self, label: str) -> list[Item]:
        choices = (
            item for item in self.items if item.tag == "option" or item.attributes.get("type") in {"radio", "checkbox"}
        )
        return [item for item in choices if item.group.startswith(label) and item.attributes.get("value") != ""]

    def encode(self, button: Item, entries: dict[str, str | list[str]] | None = None) -> list[tuple[str, str]]:
        """Return what a browser would post. `entries` are by the start of a field's label, and options by theirs."""
        sent, unused = [("press", button.attributes["value"])], dict(entries or {})
        for item in (item for item in self.items if item.form == button.form and item.tag != "button"):
            attributes, kind = item.attributes, item.attributes.get("type")
            label = next((label for label in entries or {} if item.group.startswith(label) and kind != "hidden"), None)
            wanted = None if label is None else entries[label]
            if item.tag == "option" or kind in {"radio", "checkbox"}:
                is_chosen = "checked" in attributes or "selected" in attributes
                if wanted is not None:
                    is_chosen = item.label.startswith(tuple([wanted] if isinstance(wanted, str) else wanted))
                if not is_chosen:
                    continue
                sent.append((attributes["name"], attributes.get("value", "on")))
            else:
                value = item.label.removeprefix("\n") if item.tag == "textarea" else attributes.get("value", "")
                sent.append((attributes["name"], value if wanted is None else wanted))
            unused.pop(label, None)
        assert not any(unused.values()), f"{unused} is not offered in {self.text!r}"
        return sent


@dataclass
class Phone:
    """One browser. It follows redirects and keeps cookies. `servers` answer in turn."""

    workspace: Workspace
    servers: list[str] = field(default_factory=list)
    cookies: dict[str, str] = field(default_factory=dict)
    set_cookies: SimpleCookie = field(default_factory=SimpleCookie)
    origin: str = ""
    page: Shown = field(init=False)

    def __post_init__(self) -> None:
        self.servers = self.servers or [self.workspace.demo.bot.url]
        self.origin = self.origin or self.workspace.demo.bot.url

    @property
    def home(self) -> str:
        return f"/me/{self.workspace.slack.world.team_id}/"

    async def request(self, method: str, path: str, form=None, **headers: str | None) -> Shown:
        sent = {"Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items())}
        if method == "POST":
            sent |= {"Origin": self.origin, "Content-Type": "application/x-www-form-urlencoded"}
        sent = {name: value for name, value in (sent | headers).items() if value}
        self.servers.append(self.servers.pop(0))
        data = None if form is None else urlencode(form)
        async with (
            aiohttp.ClientSession(cookie_jar=aiohttp.DummyCookieJar()) as session,
            session.request(
                method, self.servers[-1] + path, data=data, headers=sent, allow_redirects=False
            ) as response,
        ):
            self.page = Shown(response.status, response.headers, await response.read(), path)
            self.set_cookies.update(response.cookies)
            self.cookies |= {name: cookie.value for name, cookie in response.cookies.items()}
            self.page.method = method
        return await self.request("GET", self.page.headers["Location"]) if self.page.status == 303 else self.page

    async def open(self, where: str = "") -> Shown:
        """Open a link, or a path below Home."""
        return await self.request("GET", urlsplit(where).path if "/me/" in where else self.home + where)

    async def follow(self, label: str) -> Shown:
        """Follow the link whose text starts with `label`."""
        (link,) = re.findall(rf'<a href="([^"]*)"[^>]*>{re.escape(label)}', self.page.html)
        return await self.request("GET", unescape(link))

    async def press(self, label: str | Item, entries: dict | None = None, page: Shown | None = None) -> Shown:
        page = page or self.page
        button = page.button(label) if isinstance(label, str) else label
        return await self.request("POST", page.actions[button.form], page.encode(button, entries))

    async def ask_code(self, email: str = HUW) -> str:
        """Type the address on the open sign-in page, and return the code that arrives."""
        before = len(list_codes(self.workspace, email))
        await self.press("Send code", {"Email address": email})
        return (await self.workspace.until(lambda: list_codes(self.workspace, email)[before:], "a code"))[0]

    async def type_code(self, code: str, *, own: bool = True) -> Shown:
        button = self.page.button("Sign in")
        form = [("press", button.attributes["value"]), ("code", code), *([("own", "on")] if own else [])]
        return await self.request("POST", self.page.actions[button.form], form)

    async def sign_in(self, where: str = "", email: str = HUW, *, own: bool = True) -> Shown:
        await self.open(where)
        page = await self.type_code(await self.ask_code(email), own=own)
        assert "Send code" not in page.text
        return page


def list_codes(workspace: Workspace, email: str = HUW) -> list[str]:
    texts = (text_of(letter) for letter in workspace.demo.mailbox.letters if email in letter["To"])
    return [match[0] for text in texts if (match := re.match(r"\d{8}\b", text))]
