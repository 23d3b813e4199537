"""Every date about a committee is in its own time zone, wherever the person who enters something is."""

import re
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from bot.documents.model.kept import said_in
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.register import build_lines
from bot.services.duties.home import HomeQuery, home_of
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.shared_writes.restored_bodies import Freeze, freeze
from bot.text import words
from bot.views.decisions.log import entry
from bot.views.duties.home import home
from bot.views.messages import AT_MEETINGS, RENDER
from bot.views.papers.downloads import drawn
from bot.views.votes.explanation import explanation
from storage.database.failures import FrozenError
from tests.services.minutes.random_meeting import succeed
from tests.support.services.deciding import adopt
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, attended, called, close, put
from tests.support.services.reminded import lives_in
from tests.support.services.world import SEATS, SECRETARY, SIGNATORY, terms_data

NEAR_DAYS = re.compile(r"\b([234])(?:\s|\\xa0)Dec")


@pytest.mark.parametrize(("zone", "hour"), [("America/Chicago", 19), ("Pacific/Auckland", 9)])
async def test_a_meeting_on_3_december_has_that_date_everywhere(world, zone, hour):
    """In London, where the Lead's clock is, the meeting is on the day after or the day before."""
    await adopt(world, {**terms_data(), "time_zone": zone})
    await lives_in(world, LEAD, "Europe/London")
    meeting = await called(world, date="2026-12-03", time=f"{hour:02}:00")
    inbox = Inbox(world, *RENDER, *AT_MEETINGS)
    world.now = datetime(2026, 12, 3, hour, tzinfo=ZoneInfo(zone)).astimezone(ZoneInfo("UTC"))
    succeed(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, SEATS[1:])
    motion = succeed(await put(world, meeting, decision_class="financial", amount="750")).decision
    await world.votes(motion, SEATS)
    succeed(await close(world, motion))
    succeed(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))

    (line,) = await world.look(lambda tx: build_lines(tx, [tx.body(world.body)], [tx.decision(motion)]))
    brief, english = await world.brief(motion), words().at(world.now)
    dated = {"log": entry(line, english), "explanation": str(explanation(brief, english))}
    for kind, about in ((Document.MINUTES, meeting), (Document.NOTE, meeting), (Document.NOTICE, brief.decision.ref)):
        paper = await world.ask(document, DocumentQuery, SECRETARY, document=kind, body=world.body, about=about)
        dated[kind.value] = said_in(drawn(succeed(paper), words()))
    others = {"home": str(home(await world.ask(home_of, HomeQuery, SIGNATORY), english))}
    await inbox.deliver()
    await world.do(freeze, Freeze, "", "", body=world.body, missing=None)
    dated["restore"] = (await inbox.texts(SECRETARY))[-1]
    others |= {key: str(message) for key, (_, message) in inbox.sent.items()}

    assert {name: set(NEAR_DAYS.findall(text)) for name, text in dated.items()} == {name: {"3"} for name in dated}
    assert {name: text for name, text in others.items() if set(NEAR_DAYS.findall(text)) - {"3"}} == {}
    with pytest.raises(FrozenError) as frozen:
        await world.open(date="2026-12-15")
    assert frozen.value.body == world.body


async def test_a_deadline_is_typed_in_ones_own_zone_and_kept_in_the_committees(world):
    await adopt(world, {**terms_data(), "time_zone": "Pacific/Auckland"})
    await lives_in(world, LEAD, "Europe/London")
    ident = await world.opened(date="2026-12-01", time="17:00", zone="")
    decision = await world.look(lambda tx: tx.decision(ident))
    assert decision.closes_at == datetime(2026, 12, 1, 17, tzinfo=ZoneInfo("Europe/London"))
    assert (decision.closes_as_entered, decision.zone) == ("2026-12-02T06:00", "Pacific/Auckland")
