"""Render Block Kit as an HTML page that needs no JavaScript, with its headers. htpy escapes what people wrote."""

import hashlib
import re
from base64 import b64encode
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cache
from itertools import groupby
from pathlib import Path
from typing import TYPE_CHECKING, Any

import htpy as h
from aiohttp import web
from markupsafe import Markup

from bot.documents.writers.page import STYLE
from bot.text import BOTH, tongues
from bot.views.components.blocks import get_options
from bot.web.portal import fields
from bot.web.portal.addresses import get_address
from bot.web.portal.page import cut_to_page, find_page_end, is_answered, list_block_controls, list_controls
from bot.web.portal.presses import CHANGE, CLOSE, CONFIRM, CONTINUE, DENY, SUBMIT, find_control

if TYPE_CHECKING:
    from bot.services.web.sign_in import Visitor
    from bot.text import Words
    from bot.views.components.blocks import Block
    from bot.web.portal.page import Control, Page

_TOKEN = re.compile(r"<@(\w+)>|<!date\^[^|>]*\|([^>]*)>|`([^`\n]+)`")
_STYLES = {"bold": h.strong, "italic": h.em, "code": h.code}
_CONTAINERS = {"rich_text_section": h.p, "rich_text_quote": h.blockquote, "rich_text_preformatted": h.pre}

PRESS = "press"
"""The name of every button. Its value says which was pressed."""
REFUSED = "refused"
"""The key that marks the blocks of a refusal, so that it can't be mistaken for a receipt."""

SEALED, SIGN_OUT, LANGUAGE = "page", "sign-out", "language-"


def render_text(text: Mapping[str, Any], names: Mapping[str, str]) -> h.Node:
    """Render a text object. In Quorate's mrkdwn an asterisk is always markup, and they come in pairs."""
    if text["type"] == "plain_text":
        return str(text["text"])
    parts = enumerate(str(text["text"]).split("*"))
    return [
        h.strong[list(_render_tokens(part, names))] if index % 2 else list(_render_tokens(part, names))
        for index, part in parts
    ]


def _render_tokens(text: str, names: Mapping[str, str]) -> Iterator[h.Node]:
    at = 0
    for match in _TOKEN.finditer(text):
        yield unescape(text[at : match.start()])
        person, date, code = match.groups()
        yield names[person] if person else h.code[unescape(code)] if code else unescape(date)
        at = match.end()
    yield unescape(text[at:])


def unescape(text: str) -> str:
    """Undo Slack's escaping, which covers only these three characters."""
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")


def render_rich_text(part: Mapping[str, Any], names: Mapping[str, str]) -> h.Node:
    """Render one paragraph, quotation or list of a rich text block."""
    if part["type"] == "rich_text_list":
        items = [h.li[[_render_run(run, names) for run in item["elements"]]] for item in part["elements"]]
        start = part["offset"] + 1 if part.get("offset") else None
        return h.ol(start=start)[items] if part["style"] == "ordered" else h.ul[items]
    return _CONTAINERS[part["type"]][[_render_run(run, names) for run in part["elements"]]]


def _render_run(run: Mapping[str, Any], names: Mapping[str, str]) -> h.Node:
    node: h.Node
    match run["type"]:
        case "text":
            node = run["text"]
        case "user":
            node = names[run["user_id"]]
        case "date":
            node = run["fallback"]
        case "link":
            node = render_link(run["url"], run.get("text") or run["url"])
        case other:
            raise ValueError(f"the web page cannot render rich text of type {other}")
    for style, element in _STYLES.items():
        node = element[node] if run.get("style", {}).get(style) else node
    return node


def render_link(url: str, label: str) -> h.Node:
    """Render a link. Any scheme that could run a script is shown as text."""
    is_safe = url.lower().startswith(("https://", "http://", "webcal://", "mailto:"))
    return h.a(href=url, rel="noreferrer")[label] if is_safe else label


def render_button(label: str, value: str, *, primary: bool = False, **attributes: Any) -> h.Element:
    return h.button(name=PRESS, value=value, class_={"primary": primary}, **attributes)[label]


@dataclass(frozen=True, slots=True, kw_only=True)
class Renderer:
    """Renders the blocks of a page's top view. `names` are those of the people mentioned, and `errors` by block ID."""

    page: Page
    words: Words
    names: Mapping[str, str]
    errors: Mapping[str, str] = field(default_factory=dict)

    def render(self, blocks: Sequence[Block], skip: int | None = None) -> list[h.Node]:
        """Render the blocks, except the one at position `skip`."""
        nodes: list[h.Node] = []
        shown = (entry for entry in enumerate(blocks) if entry[0] != skip)
        for is_refusal, group in groupby(shown, lambda entry: REFUSED in entry[1]):
            rendered = [self._render_block(block, list_block_controls(position, block)) for position, block in group]
            nodes.append(h.div(".notice.wrong", role="alert")[rendered] if is_refusal else rendered)
        return nodes

    def _render_block(self, block: Block, controls: list[Control]) -> h.Node:
        rendered = [self._render_control(control) for control in controls]
        match block["type"]:
            case "header":
                return h.h2[block["text"]["text"]]
            case "section":
                texts = [block["text"]] if "text" in block else []
                lines = [h.p[render_text(text, self.names)] for text in (*texts, *block.get("fields", ()))]
                return h.div(".row")[h.div[lines], rendered]
            case "context":
                return [h.p(".quiet")[render_text(text, self.names)] for text in block["elements"]]
            case "rich_text":
                return h.div(".rich")[[render_rich_text(part, self.names) for part in block["elements"]]]
            case "divider":
                return h.hr
            case "actions":
                return h.div(".buttons")[rendered]
            case "input":
                return rendered
            case other:
                raise ValueError(f"the web page cannot render a block of type {other}")

    def _render_control(self, control: Control) -> h.Node:
        element = control.element
        if is_answered(control, self.page.view):
            return self._render_answer(control)
        if fields.is_field(control):
            return self._render_field(control)
        match element["type"]:
            case "button" if "url" in element:
                return render_link(element["url"], element["text"]["text"])
            case "button":
                is_primary, spoken = element.get("style") == "primary", element.get("accessibility_label")
                return render_button(element["text"]["text"], control.name, primary=is_primary, aria_label=spoken)
            case "overflow" | "static_select":
                label = element["placeholder"]["text"] if "placeholder" in element else self.words.say("web-more")
                options = enumerate(get_options(element))
                choices = [
                    render_button(option["text"]["text"], f"{control.name}.{index}") for index, option in options
                ]
                return h.details[h.summary[label], h.div(".buttons")[choices]]
            case kind if kind in fields.SLACK_ONLY:
                label = h.strong[control.block["label"]["text"]]
                return h.p[label, "\n", self.words.say("web-slack-only"), self._render_error(control)]
            case other:
                raise ValueError(f"the web page cannot render an element of type {other}")

    def _render_answer(self, control: Control) -> h.Node:
        """Render what was entered on an earlier page of the form, with a button that leads back there."""
        label, say = control.block["label"]["text"], self.words.say
        answers: list[Any] = fields.get_values(control, self.page.view)
        if control.element["type"] not in fields.TYPED:
            options = fields.list_options(control, self.page)
            answers = [render_text(option["text"], self.names) for option in options if option["value"] in answers]
        elif answers and control.element["type"] == "datepicker":
            answers = [self.words.day(date.fromisoformat(answers[0]))]
        spoken = say("colon", label=say("web-change"), said=label)
        return h.div(".row.answer")[
            h.div[h.strong[label], [h.p[answer] for answer in answers or [say("web-not-answered")]]],
            render_button(say("web-change"), CHANGE + control.name, aria_label=spoken),
        ]

    def _render_field(self, control: Control) -> h.Node:
        block, element, ident = control.block, control.element, f"field-{control.name}"
        label = (block.get("label") or element.get("placeholder") or {"text": self.words.say("web-choose")})["text"]
        label = self.words.say("web-optional", label=label) if block.get("optional") else label
        hint = [h.p(".quiet")[render_text(block["hint"], self.names)]] if "hint" in block else []
        notes = h.div(id=f"{ident}-notes")[hint, self._render_error(control)]
        update = None
        if fields.needs_own_button(control, self.page.view):
            spoken = self.words.say("colon", label=self.words.say("web-continue"), said=label)
            update = render_button(self.words.say("web-continue"), control.name, aria_label=spoken)
        attributes = {"id": ident, "aria_describedby": f"{ident}-notes"}
        look = {"field": True, "wrong": control.block_id in self.errors}
        if element["type"] == "radio_buttons" or fields.takes_several(control):
            return h.fieldset(class_=look, **attributes)[h.legend[label], notes, self._render_choices(control), update]
        return h.div(class_=look)[h.label(for_=ident)[label], notes, self._render_input(control, attributes), update]

    def _render_error(self, control: Control) -> h.Node:
        error = self.errors.get(control.block_id)
        return h.p(".error")[error] if error else None

    def _render_choices(self, control: Control) -> h.Node:
        kind = "checkbox" if fields.takes_several(control) else "radio"
        values = fields.get_values(control, self.page.view)
        return [
            h.label(".choice")[
                h.input(type=kind, name=control.name, value=index, checked=option["value"] in values),
                h.span[
                    render_text(option["text"], self.names),
                    h.small[render_text(option["description"], self.names)] if "description" in option else None,
                ],
            ]
            for index, option in enumerate(fields.list_options(control, self.page))
        ]

    def _render_input(self, control: Control, attributes: dict[str, Any]) -> h.Node:
        """Render a text box or a select. It has no `maxlength`, which would cut pasted text without a word."""
        element, values = control.element, fields.get_values(control, self.page.view)
        is_wrong = "true" if control.block_id in self.errors else None
        attributes = {**attributes, "name": control.name, "aria_invalid": is_wrong}
        if element.get("multiline"):
            return h.textarea(rows=4, **attributes)["\n", values]  # A browser drops the first line break.
        if element["type"] in fields.TYPED:
            return h.input(type=fields.TYPED[element["type"]], value="".join(values), **attributes)
        options = [
            h.option(value=index, selected=option["value"] in values)[option["text"]["text"]]
            for index, option in enumerate(fields.list_options(control, self.page))
        ]
        return h.select(**attributes)[h.option(value="")[self.words.say("web-choose")], options]


@cache
def _load_style() -> str:
    return "".join(path.read_text(encoding="utf-8") for path in (STYLE, Path(__file__).with_name("portal.css")))


@cache
def get_headers() -> dict[str, str]:
    """Return the security headers. With `no-referrer`, browsers would send `Origin: null` on every form."""
    style = b64encode(hashlib.sha256(_load_style().encode()).digest()).decode()
    policy = f"default-src 'none'; style-src 'sha256-{style}'; img-src data:; base-uri 'none'"
    return {
        "Cache-Control": "no-store",
        "Content-Security-Policy": f"{policy}; form-action 'self'; frame-ancestors 'none'",
        "Referrer-Policy": "same-origin",
        "Strict-Transport-Security": "max-age=31536000",
        "X-Content-Type-Options": "nosniff",
        "X-Robots-Tag": "noindex, nofollow",
    }


def respond(title: str, content: h.Node, words: Words, status: int = 200) -> web.Response:
    document = h.html(lang="cy" if words.language == "cy" else "en-GB")[
        h.head[
            h.meta(charset="utf-8"),
            h.meta(name="viewport", content="width=device-width, initial-scale=1"),
            h.link(rel="icon", href="data:,"),
            h.title[f"{title} – Quorate"],
            h.style[Markup(_load_style())],  # noqa: S704  Quorate's own files
        ],
        h.body[content],
    ]
    return web.Response(text=str(document), content_type="text/html", status=status)


def render_error(key: str, words: Words, status: int, *, home: str = "", **facts: str) -> web.Response:
    """Render an error for anyone, signed in or not. It names no committee."""
    title = words.say(f"{key}.title")
    link = h.nav[h.a(href=home)[words.say("web-home")]] if home else None
    content = [h.header[h.strong["Quorate"], link], h.main[h.h1[title], h.p[words.say(key, **facts)]]]
    return respond(title, content, words, status)


def render_page(
    renderer: Renderer, visitor: Visitor, home: str, notices: Sequence[Block] = (), banner: h.Node = None
) -> web.Response:
    """Render a signed-in page. `home` is the path of Home, and `notices` go above an open form."""
    page, words = renderer.page, renderer.words
    view = cut_to_page(page.view)
    title = view["title"]["text"] if page.has_form else page.title
    content: h.Node
    is_caption = not page.has_form and not page.confirming
    if page.confirming:
        dialog = find_control(view, page.confirming)[0].element["confirm"]
        buttons = [render_button(dialog[name]["text"], name, primary=name == CONFIRM) for name in (CONFIRM, DENY)]
        title, content = (
            dialog["title"]["text"],
            [h.p[render_text(dialog["text"], renderer.names)], h.div(".buttons")[buttons]],
        )
    else:
        notice = h.div(".notice", role="status")[renderer.render(notices)] if notices else None
        repeat = _find_repeated_title(view["blocks"], title)
        blocks, is_caption = renderer.render(view["blocks"], skip=repeat), is_caption and repeat is None
        content = [_render_errors(renderer), notice, blocks, _render_form_buttons(renderer)]
    sealed = h.input(type="hidden", name=SEALED, value=page.seal(visitor.browser.seal))
    body_name = page.body_name or words.listing(body.name for body in visitor.bodies)
    has_submit = "submit" in view and not page.confirming
    default = CONTINUE if find_page_end(view) else SUBMIT
    # The question goes above the page and not in front of it, so that it never stands between a link and a vote.
    asks_language = not visitor.has_chosen_language and visitor.is_fresh and not page.has_form and not page.confirming
    form = h.form(method="post", action=f"{home}{get_address(page)}", novalidate=True)[
        # Enter presses a form's first button.
        render_button("", default, tabindex=-1, aria_hidden="true", id="default") if has_submit else None,
        sealed,
        h.header[
            h.strong[body_name], h.nav[_render_navigation(visitor, home, words, offers_language=not asks_language)]
        ],
        _render_language_question() if asks_language else None,
        h.main(id="main")[h.h1(class_={"caption": is_caption})[title], content],
        h.footer[
            h.p[words.say("web-signed-in", name=visitor.person.name)],
            h.div(".buttons")[render_button(words.say("web-sign-out"), SIGN_OUT)],
        ],
    ]
    return respond(words.say("web-error-title", title=title) if renderer.errors else title, [banner, form], words)


def _find_repeated_title(blocks: Sequence[Block], title: str) -> int | None:
    """Return the position of the first heading, if it says the same as the page's title."""
    first = next((position for position, block in enumerate(blocks) if block["type"] == "header"), None)
    return first if first is not None and blocks[first]["text"]["text"] == title else None


def _render_language_question() -> h.Node:
    welsh, english = (h.span(lang=words.language)[words.say("web-choose-language")] for words in tongues(BOTH))
    return h.section(".language", aria_labelledby="language")[
        h.div(".notice")[
            h.strong(id="language")[welsh, " / ", english],
            h.div(".buttons")[map(_render_language, tongues(BOTH))],
        ]
    ]


def _render_language(words: Words) -> h.Node:
    return render_button(words.say("web-language"), LANGUAGE + words.language, lang=words.language)


def _render_navigation(visitor: Visitor, home: str, words: Words, *, offers_language: bool) -> h.Node:
    """Offer the other language, or both until one has been chosen."""
    offered = [other for other in tongues(BOTH) if other.language != words.language or not visitor.has_chosen_language]
    return [
        h.a(href=home)[words.say("web-home")],
        h.a(href=f"{home}help")[words.say("web-help")],
        map(_render_language, offered) if offers_language else None,
    ]


def _render_errors(renderer: Renderer) -> h.Node:
    """List the errors at the top, where a phone shows them, each with a link to its field."""
    if not renderer.errors:
        return None
    controls = {control.block_id: control for control in list_controls(cut_to_page(renderer.page.view))}
    items = []
    for block_id, error in renderer.errors.items():
        control = controls.get(block_id)
        label = control.block.get("label", {}).get("text") if control else None
        text = f"{label} – {error}" if label else error
        items.append(h.li[h.a(href=f"#field-{control.name}")[text] if control else text])
    return h.div(".notice.wrong", role="alert")[h.strong[renderer.words.say("web-not-saved")], h.ul[items]]


def _render_form_buttons(renderer: Renderer) -> h.Node:
    view = renderer.page.view
    if not renderer.page.has_form:
        return None
    submit = render_button(view["submit"]["text"], SUBMIT, primary=True) if "submit" in view else None
    if find_page_end(view):
        submit = render_button(renderer.words.say("web-continue"), CONTINUE, primary=True)
    close = view["close"]["text"] if "close" in view else renderer.words.say("close-page")
    return h.div(".buttons.last")[submit, render_button(close, CLOSE)]
