"""Deputies and proxies for a meeting or period: list, answer and end them, and return to a meeting."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral
from bot.handlers.core.stored_minutes import answer_sending_and_store
from bot.handlers.votes.own_vote import show_outcome
from bot.rules.facts.record import Choice
from bot.rules.parsing.references import body_typed
from bot.services.alternates.mandate_answers import AnswerMandate, EndMandate, answer_mandate, end_mandate
from bot.services.alternates.overview import ActingQuery, read_cover_list
from bot.services.alternates.returns import AnswerReturn, AskToReturn, answer_return, ask_to_return
from bot.services.alternates.standing_deputies import AnswerStanding, answer_standing
from bot.services.meetings.alternate_confirmations import AnswerSending
from bot.services.votes.proxy_votes import CastForProxy, ProxyVoteCast, cast_for_proxy
from bot.views.components import home_pages
from bot.views.people import overview as views

_CHOICES = {f"proxyvote.{choice.value}": choice for choice in Choice}


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    """List the deputies and proxies in this channel's committee, or in the user's own (`/quorate acting [key]`)."""
    words = await desk.words(tap)
    query = ActingQuery(act=tap.act, channel=tap.channel, key=body_typed(tap.text))
    brief = await desk.read(read_cover_list, query)
    if brief is None:
        return words.say("acting-nobody")
    message = views.acting(brief, words)
    return build_ephemeral(message.text, message.blocks)


async def show_committee(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the list for the committee in `tap.value`, in place of any that is open."""
    brief, words = await desk.read(read_cover_list, ActingQuery(act=tap.act, body=tap.value)), await desk.words(tap)
    blocks = views.acting(brief, words).blocks if brief else home_pages.sentence(words.say("acting-nobody"))
    show_page = desk.update_modal if tap.view.get("type") == "modal" else desk.open_modal
    await show_page(tap, home_pages.page("acting", blocks, words))
    return None


async def refresh_list(desk: HandlerContext, tap: Interaction) -> None:
    """If a button was pressed in the list's modal, show what it has changed."""
    for block in tap.view.get("blocks", ()):
        if (block_id := block.get("block_id", "")).startswith(views.BUTTONS):
            await show_committee(desk, replace(tap, value=block_id.removeprefix(views.BUTTONS)))


async def on_standing_answer(desk: HandlerContext, tap: Interaction) -> Answer:
    command = AnswerStanding(act=tap.act, mandate=tap.value, only_when_away=tap.name == "standing.change")
    await desk.run(answer_standing, command)
    return None


async def answer(desk: HandlerContext, tap: Interaction) -> Answer:
    """Accept or decline a request to be a deputy or hold a proxy."""
    command = AnswerMandate(act=tap.act, mandate=tap.value, accept=tap.name == "mandate.accept")
    await desk.run(answer_mandate, command)
    return None


async def end(desk: HandlerContext, tap: Interaction) -> Answer:
    """End a deputy's or proxy holder's mandate."""
    await desk.run(end_mandate, EndMandate(act=tap.act, mandate=tap.value))
    await refresh_list(desk, tap)
    return None


async def choose(desk: HandlerContext, tap: Interaction) -> Answer:
    """Cast a vote as the holder of a proxy with no instruction. The outbox confirms it."""
    result = await desk.run(cast_for_proxy, CastForProxy(act=tap.act, proxy=tap.value, choice=_CHOICES[tap.name]))
    if tap.is_ephemeral:  # The outbox cannot update a temporary receipt, on which earlier versions put these buttons.
        show_outcome(desk, replace(tap, value=result.decision) if isinstance(result, ProxyVoteCast) else tap, result)
    return None


async def ask_return(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a member's request to return to a meeting in place of their deputy."""
    await desk.run(ask_to_return, AskToReturn(act=tap.act, mandate=tap.value))
    return None


async def answer_leave(desk: HandlerContext, tap: Interaction) -> Answer:
    """Allow or refuse a member's return to a meeting in place of their deputy."""
    command = AnswerReturn(act=tap.act, mandate=tap.value, agree=tap.name == "return.agree")
    await desk.run(answer_return, command)
    return None


async def answer_sent(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record whether a member really sent the person noted as their deputy, and whether that person may vote."""
    sent, attends = tap.name != "alternate.not-sent", tap.name == "alternate.attends"
    await desk.run(answer_sending_and_store, AnswerSending(act=tap.act, sending=tap.value, sent=sent, attends=attends))
    return None


ACTIONS = {
    "mandate.accept": answer,
    "mandate.decline": answer,
    "mandate.end": end,
    "acting.show": show_committee,
    "standing.change": on_standing_answer,
    "standing.keep": on_standing_answer,
    "alternate.sent": answer_sent,
    "alternate.attends": answer_sent,
    "alternate.not-sent": answer_sent,
    "return.ask": ask_return,
    "return.agree": answer_leave,
    "return.refuse": answer_leave,
    "proxyvote.for": choose,
    "proxyvote.against": choose,
    "proxyvote.abstain": choose,
}
VERBS = {"acting": show}
