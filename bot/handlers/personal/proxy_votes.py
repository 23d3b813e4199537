"""An officer lodges a member's proxy votes for a meeting, and the member disputes them."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import respond_to_meeting_form
from bot.handlers.core.stored_minutes import disown_and_store, lodge_and_store
from bot.rules.facts.findings import Refusal
from bot.services.alternates.lodged_votes import WithdrawProxyVotes, withdraw_proxy_votes
from bot.services.meetings.proxy_votes import ProxyVotesLodged
from bot.services.meetings.recorded_proxy_votes import DisownProxyVotes, RecordProxyVotes
from bot.services.read_models.proxy_votes import (
    CommitteeQuery,
    ProxyVotesQuery,
    find_meeting_to_lodge_for,
    read_proxy_votes_form,
)
from bot.services.read_models.typed_cover import TypedCover
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.meetings.proxy_votes import check_later_votes, read_votes, render_recording_form
from storage.facts import ReceivedBy


async def _render(desk: HandlerContext, tap: Interaction, meeting: str, member: str = "") -> Block:
    options = await desk.read(read_proxy_votes_form, ProxyVotesQuery(act=tap.act, meeting=meeting, member=member))
    words = await desk.words(tap)
    return pages.not_found(words) if options is None else render_recording_form(options, words)


async def open_form(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await _render(desk, tap, tap.value))
    return None


async def open_for_officer(desk: HandlerContext, tap: Interaction, typed: TypedCover) -> bool:
    """Open the form for an officer who has no vote to give away. Return whether it opened."""
    meeting = await desk.read(
        find_meeting_to_lodge_for, CommitteeQuery(act=tap.act, channel=tap.channel, key=typed.key)
    )
    if meeting:
        await desk.open_modal(tap, await _render(desk, tap, meeting, typed.person))
    return bool(meeting)


async def change_member(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting = tap.view["private_metadata"].partition(" ")[0]
    await desk.update_modal(tap, await _render(desk, tap, meeting, tap.entered("member")))
    return None


async def submit_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """Lodge the votes. If the form was not showing what that member has already, show it instead."""
    (meeting, _, shown), member = tap.value.partition(" "), tap.entered("member")
    if errors := check_later_votes(tap.all_entered, await desk.words(tap)):
        return {"response_action": "errors", "errors": errors}
    command = RecordProxyVotes(
        act=tap.act,
        meeting=meeting,
        member=member,
        holder=tap.entered("holder"),
        received=ReceivedBy(tap.entered("received")),
        received_on=tap.entered("received_on"),
        answers=read_votes(tap.all_entered, tap.view.get("blocks", ())),
        shown=shown,
        is_rest_free=bool(tap.entered("rest")),
        reason=(await desk.words(tap)).say("proxy-votes-reason"),
    )
    result = await desk.run(lodge_and_store, command)
    if isinstance(result, Refusal) and result.finding.code == "step-changed":
        return {"response_action": "update", "view": await _render(desk, tap, meeting, member)}
    done = _name_outcome(result) if isinstance(result, ProxyVotesLodged) else ""
    return await respond_to_meeting_form(desk, tap, result, done, meeting)


def _name_outcome(lodged: ProxyVotesLodged) -> str:
    if lodged.is_recounted:
        return "proxy-votes-waiting-done" if lodged.is_waiting else "proxy-votes-recounted-done"
    return "proxy-votes-removed-done" if lodged.is_removed else "proxy-votes-recorded-done"


async def disown(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(disown_and_store, DisownProxyVotes(act=tap.act, meeting=tap.value))
    return None


async def withdraw(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(withdraw_proxy_votes, WithdrawProxyVotes(act=tap.act, meeting=tap.value))
    return None


ACTIONS = {
    "proxyvotes.record": open_form,
    "proxyvotes.member": change_member,
    "proxyvotes.disown": disown,
    "proxyvotes.withdraw": withdraw,
}
VIEWS = {"proxyvotes.record": submit_form}
