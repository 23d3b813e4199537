"""Commands that open a screen which also has a button."""

from __future__ import annotations

from bot.handlers.bodies import written_terms
from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import make_decision_command
from bot.handlers.decisions import choosing, looking_up, ratifying
from bot.handlers.personal import away, duties, home_buttons
from bot.rules.facts.findings import Waiting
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


VERBS = {
    "away": away.ACTIONS["away.open"],
    "new": choosing.open_chooser,
    "extraordinary": choosing.open_meeting_form,
    "admin": home_buttons.open_admin,
    "todo": duties.show,
    "status": _make_details_command(duties.show),
    "quorum": _make_details_command(written_terms.read),
    "ratify": make_decision_command(ratifying.open_outcome_form, ended=True, waits=Waiting.RATIFICATION),
}
