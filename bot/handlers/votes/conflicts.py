"""Rulings on declared interests, and requests to abstain."""

from __future__ import annotations

from bot.handlers.core.answers import respond_to_form
from bot.handlers.core.context import Answer, HandlerContext, get_meeting_below
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import RUN, refresh_current_modal, respond_to_meeting_form, show_result_page
from bot.handlers.votes.declaring import open_form
from bot.rules.facts.record import Ruling
from bot.services.conflicts.abstaining import AskedToAbstain, AskToAbstain, ask_to_abstain
from bot.services.conflicts.changed_rulings import ChangeRuling, RulingQuery, change_ruling, find_ruling_to_change
from bot.services.conflicts.covering import ExtendRuling, extend_ruling
from bot.services.conflicts.declaration_options import DeclarationQuery, SubjectQuery, find_name
from bot.services.conflicts.on_decisions import RuleOnConflict, rule_on_conflict
from bot.services.conflicts.on_items import RuleOnItem, rule_on_item
from bot.services.conflicts.withdrawing import (
    AnswerWithdrawal,
    InterestWithdrawal,
    WithdrawInterest,
    answer_withdrawal,
    withdraw_interest,
)
from bot.services.people.meeting_facts import ItemQuery
from bot.services.read_models.meeting import meeting_of_item
from bot.services.read_models.register import BriefQuery, brief
from bot.text import own, person
from bot.views.components import pages
from bot.views.components.blocks import note
from bot.views.decisions.in_error import AGREE
from bot.views.people.declaration_form import MEETING
from bot.views.votes import abstaining, earlier_rulings
from storage.facts import InError

_RULINGS = {f"{subject}.rule.{ruling.value}": ruling for subject in ("conflict", "item") for ruling in Ruling}


async def rule(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a ruling on an interest. Changing an earlier ruling may need a reason first."""
    ruling = _RULINGS[tap.name]
    if await _ask_for_reason(desk, tap, ruling):
        return None
    on_run_meeting = tap.view.get("callback_id") == RUN
    act = tap.act_on_page if on_run_meeting else tap.act
    result = await (
        desk.run(rule_on_item, RuleOnItem(act=act, conflict=tap.value, ruling=ruling))
        if tap.name.startswith("item.")
        else desk.run(rule_on_conflict, RuleOnConflict(act=act, conflict=tap.value, ruling=ruling))
    )
    if on_run_meeting:
        await refresh_current_modal(desk, tap, result, "run-ruling-done")
    return None


async def _ask_for_reason(desk: HandlerContext, tap: Interaction, ruling: Ruling) -> bool:
    """Open the form if this button would change a ruling from an earlier occasion, and return whether it opened."""
    current = await desk.read(find_ruling_to_change, RulingQuery(act=tap.act, conflict=tap.value))
    if current is None or not current.needs_reason or current.ruling is ruling:
        return False
    await desk.open_modal(tap, earlier_rulings.render_form(current, await desk.words(tap)))
    return True


async def open_ruling_form(desk: HandlerContext, tap: Interaction) -> Answer:
    current = await desk.read(find_ruling_to_change, RulingQuery(act=tap.act, conflict=tap.value))
    is_for_part = tap.name == "ruling.change-part"
    await desk.open_modal(tap, earlier_rulings.render_form(current, await desk.words(tap), is_for_part=is_for_part))
    return None


async def submit_ruling_form(desk: HandlerContext, tap: Interaction) -> Answer:
    ruling = _RULINGS.get(f"conflict.rule.{tap.entered('ruling')}")
    if ruling is None:
        return {"response_action": "errors", "errors": {"ruling": (await desk.words(tap)).say("change-ruling-choose")}}
    conflict = tap.entered("part") or tap.value
    command = ChangeRuling(act=tap.act, conflict=conflict, ruling=ruling, reason=tap.entered("reason"))
    result = await desk.run(change_ruling, command)
    if meeting := get_meeting_below(tap):
        return await respond_to_meeting_form(desk, tap, result, "change-ruling-done", meeting)
    return await respond_to_form(desk, tap, result, "change-ruling-done")


async def extend(desk: HandlerContext, tap: Interaction) -> Answer:
    """Make the lines down to the chosen one parts of the item whose ruling is requested."""
    conflict, _, last = tap.value.partition(" ")
    await desk.run(extend_ruling, ExtendRuling(act=tap.act, conflict=conflict, last=last))
    return None


async def ask_for_item(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open "Declare an interest" for an agenda item of the button's meeting, or of the next one."""
    query = DeclarationQuery(act=tap.act, meeting=tap.value, channel=tap.channel)
    await open_form(desk, tap, query, {"about": f"{MEETING}:{tap.value}" if tap.value else MEETING})
    return None


async def ask_to_withdraw(desk: HandlerContext, tap: Interaction) -> Answer:
    """Ask to withdraw an interest that was declared in error, and say who must agree."""
    is_on_page = tap.view.get("type") == "modal"
    act = tap.act_on_page if is_on_page else tap.act
    result = await desk.run(withdraw_interest, WithdrawInterest(act=act, conflict=tap.value))
    if isinstance(result, InterestWithdrawal):
        words = await desk.words(tap)
        if result.asked is not None:
            who = own(await desk.read(find_name, SubjectQuery(act=tap.act, id=result.asked))) or person(result.asked)
            outcome = words.say("in-error-sent", who=who)
        else:
            outcome = words.say("in-error-agreed" if result.state is InError.AGREED else "interest-done.no-one")
        reply = note([outcome])
        if not (is_on_page and await desk.update_modal(tap, pages.receipt(outcome, words))):
            await desk.send_ephemeral(tap, reply.text, reply.blocks)
    else:
        await show_result_page(desk, tap, result, "")
    return None


async def answer_request_to_withdraw(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(answer_withdrawal, AnswerWithdrawal(act=tap.act, conflict=tap.value, agree=tap.name == AGREE))
    return None


async def ask_abstain(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form in which the Chair asks a member to abstain on a decision or on the current agenda item."""
    words = await desk.words(tap)
    located = await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))
    if located is not None:
        seats = (seat.id for seat in located[0].terms.seats if seat.votes and seat.id not in located[1].recused)
        title = located[1].about.title if located[1].about else located[1].item.title
        await desk.open_modal(
            tap, abstaining.asking(tap.value, title, seats, located[0].terms, words.naming(located[0].held))
        )
        return None
    query = BriefQuery(act=tap.act, decision=tap.value, reader=tap.act.person, outlook=False, names=True)
    about = await desk.read(brief, query)
    if about is None:
        await desk.open_modal(tap, pages.not_found(words))
        return None
    voting = (member.seat for member in about.seats if not member.recused and member.seat in about.terms.voters)
    await desk.open_modal(
        tap, abstaining.asking(tap.value, about.decision.title, voting, about.terms, words.naming(about.held))
    )
    return None


async def abstain(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record the Chair's request that a member abstains."""
    command = AskToAbstain(act=tap.act, about=tap.value, seat=tap.entered("seat"), reason=tap.entered("reason"))
    result = await desk.run(ask_to_abstain, command)
    located = await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))
    who = person(result.person) if isinstance(result, AskedToAbstain) else ""
    if located is not None:
        return await respond_to_meeting_form(desk, tap, result, "abstain-done", located[0].meeting.id, who=who)
    return await respond_to_form(desk, tap, result, "abstain-done", who=who)


ACTIONS = {
    "abstain.ask": ask_abstain,
    "conflict.rule.take-part": rule,
    "conflict.rule.speak": rule,
    "conflict.rule.withdraw": rule,
    "conflict.rule.send-alternate": rule,
    "item.rule.take-part": rule,
    "item.rule.speak": rule,
    "item.rule.withdraw": rule,
    "item.rule.send-alternate": rule,
    "item.conflict": ask_for_item,
    "conflict.in-error": ask_to_withdraw,
    "conflict.in-error.agree": answer_request_to_withdraw,
    "conflict.in-error.refuse": answer_request_to_withdraw,
    "ruling.change": open_ruling_form,
    "ruling.change-part": open_ruling_form,
    "ruling.extend": extend,
}
VIEWS = {
    "abstain.ask": abstain,
    "ruling.change": submit_ruling_form,
}
