"""Move to rescind a decision: by a vote between meetings if the user can start one, or else at the next meeting."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from bot.handlers.core.meeting_answers import open_meeting_modal
from bot.handlers.decisions.opening import open_following_form
from bot.rules.facts.findings import Finding
from bot.services.read_models.earlier_decision import read_followed
from bot.services.read_models.register import BriefQuery, brief
from bot.services.record.matter_links import RESCINDS
from bot.views.components import pages
from bot.views.decisions.rescinding import to_rescind
from bot.views.meetings.forms import add_item

if TYPE_CHECKING:
    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction


async def move_to_rescind(desk: HandlerContext, tap: Interaction) -> Answer:
    query = BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False)
    about, followed = await desk.read(brief, query), await desk.read(read_followed, query)
    words = await desk.words(tap)
    if about is None or followed is None:
        await desk.open_modal(tap, pages.not_found(words))
    elif followed.in_force != about.decision.id:
        refusal = Finding(code="nothing-to-rescind", met=False, reading="state")
        await desk.open_modal(tap, pages.refusal(refusal, about.terms, words))
    elif followed.can_vote:
        await open_following_form(desk, tap, RESCINDS)
    elif about.next_meeting is None:
        await desk.open_modal(tap, pages.page(words, "refusal", [words.say("rescind-no-meeting")]))
    else:
        render = partial(add_item, entered=to_rescind(about, words), rescinds=about.decision.id)
        await open_meeting_modal(desk, replace(tap, value=about.next_meeting.id), render, "agenda-item")
    return None


ACTIONS = {"decision.rescind": move_to_rescind}
