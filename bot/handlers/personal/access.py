"""Handlers for signing in to the web page: browsers, email addresses, `/quorate web` and `/quorate link`."""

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


async def show_own(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(interaction, await _render_own(context, interaction))
    return None


async def _render_own(context: HandlerContext, interaction: Interaction) -> Block:
    access = await context.read(sign_in.read_own_access, OwnQuery(act=interaction.act))
    return views.render_own(access, interaction.act.browser, await context.words(interaction))


async def end_own(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(sign_in.end_own_browser, sign_in.EndOwnBrowser(act=interaction.act, browser=interaction.value))
    await context.update_modal(interaction, await _render_own(context, interaction))
    return None


async def disown(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(sign_in.disown_browser, sign_in.EndOwnBrowser(act=interaction.act, browser=interaction.value))
    words = await context.words(interaction)
    await context.open_modal(interaction, pages.receipt(words.say("browser-disowned-done"), words))
    return None


def _read_subject(interaction: Interaction) -> sign_in.AboutPerson:
    body, _, subject = interaction.value.partition(":")
    return sign_in.AboutPerson(act=interaction.act, body=body, person=subject)


async def show_people(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the officers' list of people who use the web page or, if the button names one, the form for an address."""
    query, words = _read_subject(interaction), await context.words(interaction)
    entries = await context.read(sign_in.list_access, query)
    if isinstance(entries, Refusal):
        view = pages.refusal(entries.finding, None, words)
    elif query.person and entries:
        view = views.render_address_form(query.body, entries[0], words)
    else:
        attaches = await context.read(sign_in.is_attaching, query)
        view = views.render_people(query.body, entries, words, attaches_files=attaches)
    show = context.update_modal if interaction.name.startswith("attaching.") else context.open_modal
    await show(interaction, view)
    return None


async def choose_attaching(context: HandlerContext, interaction: Interaction) -> Answer:
    """Start or stop attaching papers and minutes to a committee's emails. The page shows any refusal."""
    attaches = interaction.name == "attaching.start"
    command = sign_in.SetAttaching(act=interaction.act, body=interaction.value, attaches_files=attaches)
    await context.run(sign_in.set_attaching, command)
    return await show_people(context, interaction)


async def end_all(context: HandlerContext, interaction: Interaction) -> Answer:
    command, words = _read_subject(interaction), await context.words(interaction)
    refusal = await context.run(sign_in.end_browsers_of, command)
    done = pages.receipt(words.say("access-signed-out", who=person(command.person)), words)
    await context.update_modal(interaction, pages.refusal(refusal.finding, None, words) if refusal else done)
    return None


async def ask_to_change(context: HandlerContext, interaction: Interaction) -> Answer:
    subject = _read_subject(interaction)
    command = address_changes.AskToChangeAddress(
        act=interaction.act,
        body=subject.body,
        person=subject.person,
        is_successor=interaction.entered("what") == "successor",
        email=interaction.entered("email"),
        name=interaction.entered("name"),
    )
    result = await context.run(address_changes.ask_to_change_address, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(context, interaction, result)
    words = await context.words(interaction)
    return await context.confirm(
        interaction, note([words.say("address-sent", who=words.listing(map(person, result.asked)))])
    )


async def answer_request(context: HandlerContext, interaction: Interaction) -> Answer:
    command = address_changes.AnswerAddressChange(
        act=interaction.act, change=interaction.value, agree=interaction.name == "address.agree"
    )
    await context.run(address_changes.answer_address_change, command)
    return None


async def review_address(context: HandlerContext, interaction: Interaction) -> Answer:
    query, words = _read_subject(interaction), await context.words(interaction)
    address = await context.read(deputy_addresses.read_address_to_check, query)
    if isinstance(address, Refusal):
        await context.open_modal(interaction, pages.refusal(address.finding, None, words))
    else:
        await context.open_modal(interaction, views.render_check_page(query.body, address, words))
    return None


async def answer_check(context: HandlerContext, interaction: Interaction) -> Answer:
    subject, confirm = _read_subject(interaction), interaction.name == "address.confirm"
    command = deputy_addresses.AnswerAddressCheck(
        act=interaction.act_on_page, body=subject.body, person=subject.person, confirm=confirm
    )
    refusal = await context.run(deputy_addresses.answer_address_check, command)
    if interaction.view.get("type") == "modal":
        words = await context.words(interaction)
        done = words.say(f"address-check-{'confirmed' if confirm else 'refused'}.effect", who=person(subject.person))
        await context.update_modal(
            interaction, pages.refusal(refusal.finding, None, words) if refusal else pages.receipt(done, words)
        )
    return None


async def open_own_form(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(interaction, views.render_own_form(await context.words(interaction)))
    return None


async def change_own(context: HandlerContext, interaction: Interaction) -> Answer:
    command = address_changes.ChangeOwnAddress(act=interaction.act, email=interaction.entered("email"))
    if (problem := await context.run(address_changes.change_own_address, command)) is not None:
        return await not_recorded(context, interaction, problem)
    return {
        "response_action": "update",
        "view": views.render_next_step(command.email, await context.words(interaction)),
    }


async def give_web_code(context: HandlerContext, interaction: Interaction) -> Answer:
    """Answer `/quorate web`. The code is only in the acknowledgement, so it is never stored."""
    words, code = await context.words(interaction), new_long_code()
    if not can_serve_pages(context.site):
        return words.say("web-no-page")
    command = sign_in.IssueCode(act=interaction.act, digest=hash_long_code(code))
    if (refusal := await context.run(sign_in.issue_web_code, command)) is not None:
        return words.refused(refusal)
    message = views.render_web_code(context.site + get_home_path(interaction.act.team), code, words)
    return build_ephemeral(message.text, message.blocks)


async def give_link_code(context: HandlerContext, interaction: Interaction) -> Answer:
    words, code = await context.words(interaction), new_long_code()
    command = sign_in.IssueCode(act=interaction.act, digest=hash_long_code(code))
    refusal = await context.run(sign_in.issue_link_code, command)
    view = pages.refusal(refusal.finding, None, words) if refusal else views.render_link_code(code, words)
    await context.open_modal(interaction, view)
    return None


async def link(context: HandlerContext, interaction: Interaction) -> Answer:
    """Answer `/quorate link`. The profile is fetched, because the stored one may be missing or out of date."""
    words = await context.words(interaction)
    if not interaction.text.strip():
        return words.say("link-how")
    response = await context.call_with_deadline(context.client.users_info(user=interaction.act.person))
    account = read_person(interaction.act.team, response["user"])
    command = sign_in.LinkAccount(act=interaction.act, digest=hash_long_code(interaction.text), account=account)
    if (refusal := await context.run(sign_in.link_account, command)) is not None:
        return words.reason(refusal.finding, None)
    await context.store.linked_accounts.load(interaction.act.team, fresh=True)
    return words.say("link-done")


ACTIONS = {
    "access.own": show_own,
    "access.people": show_people,
    "attaching.start": choose_attaching,
    "attaching.stop": choose_attaching,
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
