"""Commands that open a screen which also has a button."""

from __future__ import annotations

from dataclasses import replace

from bot.handlers.bodies import written_terms
from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral, make_decision_command
from bot.handlers.decisions import choosing, looking_up, ratifying
from bot.handlers.personal import away, duties, home_buttons
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.ratification_outcomes import RatifiableQuery, list_decisions_to_ratify
from bot.services.votes.my_votes import MeantQuery, meant_here
from bot.views.votes.further_buttons import which


def _make_details_command(otherwise: Handler) -> Handler:
    """Return a command that opens a vote's Details, or runs `otherwise` if no vote is named or open."""
    open_details = make_decision_command(looking_up.needed)

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        if tap.text:
            return await open_details(desk, tap)
        votes = await desk.read(meant_here, MeantQuery(act=tap.act, typed="", channel=tap.channel))
        return await (open_details if votes else otherwise)(desk, tap)

    return handle


async def _ratify(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open Record outcome for the decision that is named, or else for the meeting that has some to ratify."""
    if tap.text:
        return await make_decision_command(ratifying.open_outcome_form, ended=True)(desk, tap)
    pending = await desk.read(list_decisions_to_ratify, RatifiableQuery(act=tap.act, channel=tap.channel))
    if len(pending) == 1:
        return await ratifying.open_outcome_form(desk, replace(tap, value=pending[0].id))
    words = await desk.words(tap)
    if not pending:
        return words.say("outcome-nothing")
    refs = tuple(decision.ref for decision in pending)
    chooser = which(refuse_unknown("which-decision", refs=refs).finding, tap.name, pending, words)
    return build_ephemeral(chooser.text, chooser.blocks)


VERBS = {
    "away": away.ACTIONS["away.open"],
    "new": choosing.open_chooser,
    "extraordinary": choosing.open_meeting_form,
    "admin": home_buttons.open_admin,
    "todo": duties.show,
    "status": _make_details_command(duties.show),
    "quorum": _make_details_command(written_terms.read),
    "ratify": _ratify,
}
