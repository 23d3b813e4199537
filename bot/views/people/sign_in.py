"""Pages, forms and messages about signed-in browsers, email addresses and moving to Slack."""

from collections.abc import Sequence
from datetime import datetime

from bot.services.web.sign_in import Access
from bot.text import Words, own, person, strong
from bot.views.components import form, pages
from bot.views.components.blocks import (
    OPEN_WEB,
    Block,
    Message,
    actions,
    asking_first,
    button,
    menu,
    note,
    row_button,
    section,
)
from bot.views.components.message_parts import Data, renders, text_of
from storage.facts.addresses import Address

MAX_EMAIL, MAX_NAME = 254, 80


def render_own(access: Access | None, this_browser: str, words: Words) -> Block:
    """Render the reader's browsers, below their address if they have one."""
    blocks = []
    if access is not None and access.email and this_browser:
        change = button("address.own", words.say("button-address-change"), "own")
        blocks.append(section(words.say("address-now", email=own(access.email, MAX_EMAIL))))
        blocks.append(actions("address", change, button("account.link", words.say("button-link"), "own")))
    if access is None or not access.browsers:
        return _render_page([*blocks, section(words.say("access-no-browsers"))], "access", words)
    for browser in access.browsers:
        key = "access-this-browser" if browser.id == this_browser else "access-browser"
        name = words.say(key, when=words.deadline(browser.made_at, access.zone))
        end = row_button("browser.end", "button-browser-end", browser.id, name, words)
        used = words.say("access-last-used", day=words.past(browser.seen_at, access.zone))
        blocks.append(section(name) if browser.id == this_browser else section(name, used, accessory=end))
    return _render_page(blocks, "access", words)


def render_people(body: str, entries: Sequence[Access], words: Words, *, attaches_files: bool) -> Block:
    """Render the officers' list of people who use the web page, or who need an address."""
    has_emails = attaches_files or any(entry.email for entry in entries)
    blocks = [_offer_attaching(body, words, is_on=attaches_files)] if has_emails else []
    for entry in entries:
        value, can_change = f"{body}:{entry.person.id}", entry.can_change
        choices = menu(
            button("address.change", words.say("button-address-change"), value) if can_change else None,
            button("browser.end-all", words.say("button-browser-end-all"), value) if entry.browsers else None,
        )
        address = own(entry.email, MAX_EMAIL) or (words.say("address-none") if can_change else "")
        count = words.say("access-browsers", count=len(entry.browsers))
        blocks.append(section(strong(own(entry.person.name, MAX_NAME)), address, count, accessory=choices))
    return _render_page(blocks or [section(words.say("access-no-one"))], "access", words)


def _offer_attaching(body: str, words: Words, *, is_on: bool) -> Block:
    if is_on:
        return section(
            words.say("attaching-on"), accessory=button("attaching.stop", words.say("button-attaching-stop"), body)
        )
    label = words.say("button-attaching-start")
    start = asking_first(
        button("attaching.start", label, body), label, words.say("attaching-sure"), label, words.say("close-form")
    )
    return section(words.say("attaching-off"), accessory=start)


def _render_page(blocks: Sequence[Block], name: str, words: Words) -> Block:
    title, close = words.say(f"title-{name}"), words.say("close-page")
    return form.modal(f"page.{name}", title, blocks, close=close, rest=words.say("cut-list"))


def render_address_form(body: str, entry: Access, words: Words) -> Block:
    """Render the officers' form. Only an existing address can pass to a successor."""
    name, email = own(entry.person.name, MAX_NAME), own(entry.email, MAX_EMAIL)
    blocks = [
        section(strong(name), email or words.say("address-none")),
        form.typed(form.question("email", "address-new", words, optional=bool(email)), most=MAX_EMAIL),
    ]
    if email:
        choices = [(what, words.say(f"address-{what}"), "") for what in ("same", "successor")]
        blocks.insert(1, form.picked(form.question("what", "address-what", words), choices))
        blocks.append(form.typed(form.question("name", "address-name", words, optional=True), most=MAX_NAME))
    return form.sheet("address.change", "address", blocks, words, about=f"{body}:{entry.person.id}")


def render_own_form(words: Words) -> Block:
    field = form.typed(form.question("email", "address-own", words), most=MAX_EMAIL)
    return form.sheet("address.own", "own-address", [field], words)


def render_next_step(email: str, words: Words) -> Block:
    return pages.page(words, "own-address", [words.say("address-own-next", email=own(email, MAX_EMAIL))])


def render_web_code(url: str, code: str, words: Words) -> Message:
    """Render the answer to `/quorate web`. The code stays out of the text, which notifications show."""
    link = {**button(OPEN_WEB, words.say("button-open-web"), "web"), "url": url}
    lines = section(words.say("web-code-how", url=url), strong(code), words.say("web-code-secret"))
    return Message(words.say("web-code-how", url=url), [lines, actions("web", link)])


def render_link_code(code: str, words: Words) -> Block:
    return pages.page(words, "link", [*words.say("link-code-how", code=code).splitlines(), words.say("link-code-then")])


@renders("browser-new")
def render_new_browser(_brief: object, data: Data, words: Words) -> Message:
    when = words.deadline(datetime.fromisoformat(text_of(data, "at")), text_of(data, "zone"))
    disown = button("browser.disown", words.say("button-browser-disown"), text_of(data, "browser"))
    return note([words.say("browser-new", when=when), words.say("browser-new-next")], actions("browser", disown))


@renders("code-unsent")
def render_unsent_code(_brief: object, _data: Data, words: Words) -> Message:
    return note([words.say("code-unsent"), words.say("code-unsent.next")])


@renders("browser-disowned")
def render_disowned(_brief: object, data: Data, words: Words) -> Message:
    lines = [words.say("browser-disowned", who=person(text_of(data, "person")))]
    if not data.get("by_email"):
        return note(lines)
    change = button("address.change", words.say("button-address-change"), f"{data['body']}:{data['person']}")
    return note([*lines, words.say("browser-disowned-mailbox")], actions("address", change))


@renders("address-asked", "address-answered")
def render_request(_brief: object, data: Data, words: Words) -> Message:
    """Render a request to change an address or, once it has been answered, its outcome."""
    state, ident, successor = text_of(data, "state"), text_of(data, "change"), text_of(data, "successor")
    people = {name: person(text_of(data, name)) for name in ("by", "person", "answered_by")}
    facts = {"who": people["person"], "email": own(text_of(data, "email"), MAX_EMAIL), "name": own(successor, MAX_NAME)}
    lines = [
        words.say("address-asked", by=people["by"], who=people["person"]),
        words.say("address-asked-successor" if successor else "address-asked-same", **facts),
        words.say(f"address-state-{state}", who=people["answered_by"]),
        words.say("address-appoint") if successor and state == "agreed" else "",
    ]
    agree = button("address.agree", words.say("button-handover-agree"), ident)
    stop = words.say("button-handover-decline" if state == "asked" else "button-address-stop")
    row = actions("address", agree if state == "asked" else None, button("address.decline", stop, ident))
    return note(lines, row) if state in ("asked", "waiting") else note([lines[2], *lines[:2], lines[3]])


@renders("address-check")
def render_check(_brief: object, data: Data, words: Words) -> Message:
    """Ask an officer to confirm a deputy's address, or show the answer. A refused address can still be put right."""
    state, facts = text_of(data, "state"), _read_check(data)
    entered = words.say("address-entered", email=own(text_of(data, "email"), MAX_EMAIL), **facts)
    lines = [words.say(f"address-check-{state}", **facts), entered, words.say(f"address-check-{state}.effect", **facts)]
    if state == "confirmed":
        return note(lines)
    return note(
        lines,
        _render_check_buttons(text_of(data, "body"), text_of(data, "person"), words, can_refuse=state == "waiting"),
    )


def render_check_page(body: str, address: Address, words: Words) -> Block:
    facts = {"who": person(address.person), "by": person(address.entered_by), "email": own(address.email, MAX_EMAIL)}
    page = pages.page(
        words, "own-address", [words.say(f"address-check-waiting.{part}", **facts) for part in ("page", "effect")]
    )
    return {**page, "blocks": [*page["blocks"], _render_check_buttons(body, address.person, words, can_refuse=True)]}


@renders("address-check-news")
def render_check_news(_brief: object, data: Data, words: Words) -> Message:
    """Tell a deputy or their member how the check of the address stands."""
    key, facts = f"address-check-{text_of(data, 'state')}", _read_check(data)
    part = "" if key == "address-check-no-one" else ".deputy" if data.get("is_own") else ".member"
    return note([words.say(key + part, **facts), facts["body"]])


def _read_check(data: Data) -> dict[str, str]:
    fields = {"who": "person", "by": "by", "officer": "answered_by"}
    return {name: person(text_of(data, key)) for name, key in fields.items()} | {
        "body": own(text_of(data, "body_name"), 100)
    }


def _render_check_buttons(body: str, deputy: str, words: Words, *, can_refuse: bool) -> Block:
    names = ("confirm", "refuse" if can_refuse else "change")
    return actions(
        "address",
        *(button(f"address.{name}", words.say(f"button-address-{name}"), f"{body}:{deputy}") for name in names),
    )


@renders("address-changed")
def render_change(_brief: object, data: Data, words: Words) -> Message:
    """Tell a channel how someone's address changed, and who agreed."""
    facts = {"who": person(text_of(data, "person")), "successor": person(text_of(data, "successor"))}
    facts["name"] = own(text_of(data, "name"), MAX_NAME) or facts["who"]
    return note([words.say(f"address-changed-{text_of(data, 'how')}", **facts), _name_approvers(data, words)])


@renders("address-ended")
def render_ended(_brief: object, data: Data, words: Words) -> Message:
    """Tell an old address that it no longer works."""
    lines = [words.say("address-ended", who=person(text_of(data, "person"))), _name_approvers(data, words)]
    return note([*lines, words.say("address-ended-next", body=own(text_of(data, "body_name"), 100))])


@renders("address-given")
def render_given(_brief: object, data: Data, words: Words) -> Message:
    """Tell a new address whose it is."""
    lines = [words.say("address-given", who=person(text_of(data, "person"))), _name_approvers(data, words)]
    return note(lines)


def _name_approvers(data: Data, words: Words) -> str:
    people = data.get("by")
    if not isinstance(people, list | tuple) or data.get("how") == "own":
        return ""
    return words.say("handover-agreed-where", agreed=words.listing(person(str(ident)) for ident in people))
