import dataclasses

from bot.services.briefs.meeting_lists import NamedMeeting
from bot.services.console.steps import Stage
from bot.text import words
from bot.views.meetings import guests as inviting
from bot.views.meetings import pages as meeting_pages
from bot.views.meetings import rescheduling
from bot.views.messages import AT_MEETINGS
from bot.views.minutes import minutes
from storage.facts import MinutesState
from storage.facts.around_meetings import Sending
from tests.support.views.meetings import own_minutes_briefs
from tests.support.views.meetings.around_briefs import around, items_with_recusal, move
from tests.support.views.meetings.consoles import screen
from tests.support.views.meetings.meeting_briefs import HELD, brief, called, closed, correction
from tests.support.views.meetings.meetings import NO

SAY, CYMRAEG = words(), words("cy")
DATA = {"meeting": "M0", "moving": "V1", "view": "W1", "item": "I2", "by": "U0LEAD", "seat": "lead", "guest": "U0AHP"}
DATA |= {"doing": "in", "why": "restricted_action", "sending": "S1", "settled": [], "correction": "C1"}
DATA |= {"refused": [["C9", "no-address", "5.1.1 No such mailbox"], ["U0AHP", "full", ""]]}
SENDING = Sending(
    team="T0", id="S1", meeting="M0", seat="medicines", member="U0DENTAL", person="U0AHP", said_by="U0LEAD", sent=True, at=HELD
)  # fmt: skip


def views(own):
    for state, made in (("called", called(own)), ("sitting", brief(own)), ("closed", closed(own))):
        full = dataclasses.replace(made, around=around(own), items=(*made.items[:1], *items_with_recusal(own)))
        if state == "sitting":
            yield "discussion with interests and views", screen(full, Stage.DISCUSSION)
        for page in (meeting_pages.agenda, minutes.minutes):
            yield f"{page.__name__} {state}", page(full, SAY)
        yield f"invite {state}", inviting.inviting(full, SAY, "Recorded.")
        about = NamedMeeting(brief=full, names={"U0DENTAL": own, "U0AHP": own})
        yield f"copying {state}", minutes.copying(about, SAY)
        yield f"copying by mail {state}", minutes.copying(about, SAY, mails=True)
    yield from own_minutes_briefs.views(own, SAY)
    yield (
        "move",
        rescheduling.moving(move(own), SAY, {"reason": own, "place": own, "date": "2026-12-03", "time": "14:00"}),
    )
    yield "move, earliest", rescheduling.moving(move(own, notice=None), SAY)
    yield "move, no notice", rescheduling.moving(move(own, notice=None, earliest=None), SAY)
    yield "move, venue only", rescheduling.moving(move(own, is_venue_only=True), SAY)
    yield "move, refused", rescheduling.moving(move(own, refusal=NO), SAY)


def messages(own, said=SAY):
    yield from own_minutes_briefs.messages(own, said)
    states = {"called": called(own), "sitting": brief(own), "closed": closed(own)}
    states["approved"] = closed(own, MinutesState.APPROVED)
    for state, made in states.items():
        answered = dataclasses.replace(correction(own), id="C2", answers="C1", taken=True)
        full = dataclasses.replace(
            made, around=around(own, sendings=(SENDING,)), items=items_with_recusal(own), corrections=(correction(own), answered)
        )  # fmt: skip
        for kind, draw in AT_MEETINGS.items():
            drawn = draw(full, DATA, said)
            if drawn is not None:
                yield f"{kind} ({state})", drawn
