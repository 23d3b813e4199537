"""Handlers for signing in to the web page: browsers, email addresses, `/quorate web` and `/quorate link`."""

from __future__ import annotations

from bot.handlers.bodies.members import not_recorded
from bot.handlers.core.commands import build_ephemeral
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.people import read_person
from bot.handlers.core.web_codes import hash_long_code, new_long_code
from bot.rules.facts.findings import Refusal
from bot.services.checks.fields import FieldErrors
from bot.services.web import address_changes, deputy_addresses, sign_in
from bot.services.web.pages import OwnQuery
from bot.text import person
from bot.views.components import pages
from bot.views.components.blocks import Block, note
from bot.views.components.page_links import can_serve_pages, get_home_path
from bot.views.people import sign_in as views


async def show_own(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await _render_own(desk, tap))
    return None


async def _render_own(desk: HandlerContext, tap: Interaction) -> Block:
    access = await desk.read(sign_in.read_own_access, OwnQuery(act=tap.act))
    return views.render_own(access, tap.act.browser, await desk.words(tap))


async def end_own(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(sign_in.end_own_browser, sign_in.EndOwnBrowser(act=tap.act, browser=tap.value))
    await desk.update_modal(tap, await _render_own(desk, tap))
    return None


async def disown(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(sign_in.disown_browser, sign_in.EndOwnBrowser(act=tap.act, browser=tap.value))
    words = await desk.words(tap)
    await desk.open_modal(tap, pages.receipt(words.say("browser-disowned-done"), words))
    return None


def _read_subject(tap: Interaction) -> sign_in.AboutPerson:
    body, _, subject = tap.value.partition(":")
    return sign_in.AboutPerson(act=tap.act, body=body, person=subject)


async def show_people(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the officers' list of people who use the web page or, if the button names one, the form for an address."""
    query, words = _read_subject(tap), await desk.words(tap)
    entries = await desk.read(sign_in.list_access, query)
    if isinstance(entries, Refusal):
        view = pages.refusal(entries.finding, None, words)
    elif query.person and entries:
        view = views.render_address_form(query.body, entries[0], words)
    else:
        view = views.render_people(query.body, entries, words)
    await desk.open_modal(tap, view)
    return None


async def end_all(desk: HandlerContext, tap: Interaction) -> Answer:
    command, words = _read_subject(tap), await desk.words(tap)
    refusal = await desk.run(sign_in.end_browsers_of, command)
    done = pages.receipt(words.say("access-signed-out", who=person(command.person)), words)
    await desk.update_modal(tap, pages.refusal(refusal.finding, None, words) if refusal else done)
    return None


async def ask_to_change(desk: HandlerContext, tap: Interaction) -> Answer:
    subject = _read_subject(tap)
    command = address_changes.AskToChangeAddress(
        act=tap.act,
        body=subject.body,
        person=subject.person,
        is_successor=tap.entered("what") == "successor",
        email=tap.entered("email"),
        name=tap.entered("name"),
    )
    result = await desk.run(address_changes.ask_to_change_address, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    words = await desk.words(tap)
    return await desk.confirm(tap, note([words.say("address-sent", who=words.listing(map(person, result.asked)))]))


async def answer_request(desk: HandlerContext, tap: Interaction) -> Answer:
    command = address_changes.AnswerAddressChange(act=tap.act, change=tap.value, agree=tap.name == "address.agree")
    await desk.run(address_changes.answer_address_change, command)
    return None


async def review_address(desk: HandlerContext, tap: Interaction) -> Answer:
    query, words = _read_subject(tap), await desk.words(tap)
    address = await desk.read(deputy_addresses.read_address_to_check, query)
    if isinstance(address, Refusal):
        await desk.open_modal(tap, pages.refusal(address.finding, None, words))
    else:
        await desk.open_modal(tap, views.render_check_page(query.body, address, words))
    return None


async def answer_check(desk: HandlerContext, tap: Interaction) -> Answer:
    subject, confirm = _read_subject(tap), tap.name == "address.confirm"
    command = deputy_addresses.AnswerAddressCheck(
        act=tap.act_on_page, body=subject.body, person=subject.person, confirm=confirm
    )
    refusal = await desk.run(deputy_addresses.answer_address_check, command)
    if tap.view.get("type") == "modal":
        words = await desk.words(tap)
        done = words.say(f"address-check-{'confirmed' if confirm else 'refused'}.effect", who=person(subject.person))
        await desk.update_modal(
            tap, pages.refusal(refusal.finding, None, words) if refusal else pages.receipt(done, words)
        )
    return None


async def open_own_form(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, views.render_own_form(await desk.words(tap)))
    return None


async def change_own(desk: HandlerContext, tap: Interaction) -> Answer:
    command = address_changes.ChangeOwnAddress(act=tap.act, email=tap.entered("email"))
    if (problem := await desk.run(address_changes.change_own_address, command)) is not None:
        return await not_recorded(desk, tap, problem)
    return {"response_action": "update", "view": views.render_next_step(command.email, await desk.words(tap))}


async def give_web_code(desk: HandlerContext, tap: Interaction) -> Answer:
    """Answer `/quorate web`. The code is only in the acknowledgement, so it is never stored."""
    words, code = await desk.words(tap), new_long_code()
    if not can_serve_pages(desk.site):
        return words.say("web-no-page")
    command = sign_in.IssueCode(act=tap.act, digest=hash_long_code(code))
    if (refusal := await desk.run(sign_in.issue_web_code, command)) is not None:
        return words.refused(refusal)
    message = views.render_web_code(desk.site + get_home_path(tap.act.team), code, words)
    return build_ephemeral(message.text, message.blocks)


async def give_link_code(desk: HandlerContext, tap: Interaction) -> Answer:
    words, code = await desk.words(tap), new_long_code()
    command = sign_in.IssueCode(act=tap.act, digest=hash_long_code(code))
    refusal = await desk.run(sign_in.issue_link_code, command)
    view = pages.refusal(refusal.finding, None, words) if refusal else views.render_link_code(code, words)
    await desk.open_modal(tap, view)
    return None


async def link(desk: HandlerContext, tap: Interaction) -> Answer:
    """Answer `/quorate link`. The profile is fetched, because the stored one may be missing or out of date."""
    words = await desk.words(tap)
    if not tap.text.strip():
        return words.say("link-how")
    response = await desk.call_with_deadline(desk.client.users_info(user=tap.act.person))
    account = read_person(tap.act.team, response["user"])
    command = sign_in.LinkAccount(act=tap.act, digest=hash_long_code(tap.text), account=account)
    if (refusal := await desk.run(sign_in.link_account, command)) is not None:
        return words.reason(refusal.finding, None)
    await desk.store.linked_accounts.load(tap.act.team, fresh=True)
    return words.say("link-done")


ACTIONS = {
    "access.own": show_own,
    "access.people": show_people,
    "browser.end": end_own,
    "browser.end-all": end_all,
    "browser.disown": disown,
    "address.change": show_people,
    "address.agree": answer_request,
    "address.decline": answer_request,
    "address.review": review_address,
    "address.confirm": answer_check,
    "address.refuse": answer_check,
    "address.own": open_own_form,
    "account.link": give_link_code,
}
VIEWS = {"address.change": ask_to_change, "address.own": change_own}
VERBS = {"web": give_web_code, "link": link}
