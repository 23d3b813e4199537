"""Bodies and the ones above them: which stands above, and what goes there."""

from __future__ import annotations

from bot.handlers.bodies.members import not_recorded
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.services.bodies.parent_naming import NameParent, ParentQuery, name_parent, parent_brief
from bot.services.common.fields import FieldErrors
from bot.services.duties.sending_up import SendingQuery, SendUp, send_up, sending
from bot.services.read_models.drafts import DraftsQuery, bodies_in_charge_of
from bot.text import own
from bot.views.bodies import parents
from bot.views.components import pages
from bot.views.components.blocks import note
from bot.views.duties import sending as views
from bot.views.people.members import nothing_to_appoint, which_body


async def ask_report(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate report`, or the button of a duty that is owed to the body above."""
    body, _, duty = tap.value.partition(":") if tap.name == "report.up" else ("", "", "")
    brief = await desk.read(sending, SendingQuery(act=tap.act, channel=tap.channel, body=body, duty=duty))
    said = await desk.words(tap)
    await desk.open_modal(tap, pages.not_found(said) if brief is None else views.sending(brief, said))
    return None


async def report(desk: HandlerContext, tap: Interaction) -> Answer:
    body, _, duty = tap.value.partition(":")
    brief = await desk.read(sending, SendingQuery(act=tap.act, body=body, duty=duty or tap.entered("duty")))
    command = SendUp(
        act=tap.act,
        body=body,
        duty=duty or tap.entered("duty"),
        title=tap.entered("title"),
        words=tap.entered("words"),
        attention=tap.entered("attention"),
        concern=tap.entered("concern"),
        known=views.known(brief, await desk.words(tap)) if brief is not None else "",
        asks=tap.entered("asks"),
    )
    result = await desk.run(send_up, command)
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    return {"response_action": "update", "view": views.went(result, await desk.words(tap))}


async def ask_parent(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate parent`; of several bodies, ask which is meant."""
    said = await desk.words(tap)
    body = tap.value if tap.name == "parent.ask" else ""
    found = await desk.read(bodies_in_charge_of, DraftsQuery(act=tap.act, channel=tap.channel, body=body))
    if len(found) != 1:
        several = [(one.id, one.name) for one in found]
        await desk.open_modal(tap, which_body(several, "parent.ask", said) if found else nothing_to_appoint(said))
        return None
    brief = await desk.read(parent_brief, ParentQuery(act=tap.act, body=found[0].id))
    await desk.open_modal(tap, pages.not_found(said) if brief is None else parents.naming(brief, said))
    return None


async def name(desk: HandlerContext, tap: Interaction) -> Answer:
    """From now on reports go there."""
    given = {"parent": tap.entered("parent"), "name": tap.entered("above_name"), "email": tap.entered("above_email")}
    result = await desk.run(name_parent, NameParent(act=tap.act, body=tap.value, **given))
    if isinstance(result, FieldErrors | Refusal):
        return await not_recorded(desk, tap, result)
    said = await desk.words(tap)
    return await desk.confirm(tap, note([said.say("parent-named", name=own(result.name))]))


ACTIONS = {"report.up": ask_report, "parent.ask": ask_parent}
VIEWS = {"report.up": report, "parent.name": name}
VERBS = {"report": ask_report, "parent": ask_parent}
