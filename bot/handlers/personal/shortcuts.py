"""Commands that open a screen which also has a button."""

from __future__ import annotations

from bot.handlers.bodies import written_terms
from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import make_decision_command
from bot.handlers.decisions import choosing, looking_up, ratifying
from bot.handlers.personal import away, duties, home_buttons
from bot.rules.facts.findings import Waiting
from bot.services.meetings.ratification import STILL_OPEN
from bot.services.votes.my_votes import MeantQuery, meant_here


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
    """Open Record outcome for the decision that is named, or else for the latest that may await ratification."""
    query = MeantQuery(act=tap.act, typed="", channel=tap.channel, ended=True, waits=Waiting.RATIFICATION)
    if not tap.text:
        outcomes = (decision.outcome for decision in await desk.read(meant_here, query))
        if all(outcome is None or outcome.waiting_for.isdisjoint(STILL_OPEN) for outcome in outcomes):
            return (await desk.words(tap)).say("outcome-nothing")
    return await make_decision_command(ratifying.open_outcome_form, ended=True, waits=query.waits)(desk, tap)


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
