"""The HTML around every page, and the headers that every response carries."""

from __future__ import annotations

import hashlib
from base64 import b64encode
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

import htpy as h
from aiohttp import web
from markupsafe import Markup

from bot.portal.addresses import get_address
from bot.portal.blocks import render_button
from bot.portal.markup import render_text
from bot.portal.page import list_controls
from bot.portal.presses import CLOSE, CONFIRM, CONTINUE, DENY, SUBMIT, find_control
from bot.portal.questions import cut_to_page, find_page_end
from bot.text import BOTH, tongues
from bot.writers.page import STYLE

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.portal.blocks import Renderer
    from bot.services.web.sign_in import Visitor
    from bot.text import Words
    from bot.views.components.blocks import Block

SEALED, SIGN_OUT, LANGUAGE = "page", "sign-out", "language-"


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
