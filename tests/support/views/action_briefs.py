"""Sample screens of the action log."""

from bot.services.minutes.action_log import PAGE_SIZE, ActionLine, ActionLog
from bot.services.minutes.actions import Arising
from bot.text import words
from bot.views.minutes import actions as action_views
from bot.views.minutes.actions import Position, render_log
from tests.support.views import briefs as b
from tests.support.views.meetings.meeting_briefs import action, closed

SAY = words()


def views(own: str):
    meeting, body = closed(own), b.body(name=own)
    actions = tuple(action(own, id=f"A{number}") for number in range(200))
    lines = tuple(ActionLine(action=row, body=body, late=True, mine=False, can_keep=True) for row in actions)
    log = ActionLog(lines=lines[:PAGE_SIZE], total=200, meetings=((body, "M0"),), has_arising=True, has_others=True)
    yield "action log", render_log(log, Position(), SAY)
    yield "action log, empty", render_log(ActionLog(), Position(), SAY)
    yield "add action, from the log", action_views.render_add(meeting, SAY, back="/open/0")
    yield "change action", action_views.render_change(meeting, actions[0], SAY)
    yield "remove action", action_views.render_remove(meeting, actions[0], SAY)
    yield (
        "earlier actions",
        action_views.render_form(meeting, Arising(actions=actions[:15], names={"U0DENTAL": own}), SAY),
    )
