"""Partners who must be unanimous do not settle each other's objections."""

from datetime import UTC, datetime

from bot.rules.facts.record import Choice
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.doubts import count_doubts
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.results.disputes import is_disputed
from tests.model.counting import PMG
from tests.model.reference import SECRETARY
from tests.support.form_mode import choose_chair
from tests.write_ups.description import ZONE, Meeting, Motion
from tests.write_ups.entering import enter_meeting


def test_the_next_meeting_is_not_asked_to_overrule_a_partner():
    hands = dict.fromkeys(PMG.seats, Choice.FOR.value)
    motion = Motion(subject="Rota", pounds=0, hands=hands, arrivals=(), leavers=())
    present = {"present": PMG.seats, "deputised": (), "proxies": (), "ratification": None}
    entry = enter_meeting(
        Meeting(committee=PMG, starts=datetime(2027, 3, 11, 14, tzinfo=ZONE), motions=(motion,), **present)
    )
    database = entry.database
    (tabled,) = database.read().tabled_at(entry.meeting)
    objector = next(vote.person for vote in database.read().recorded_votes(tabled.decision) if vote.person != PMG.chair)
    entry.require(object_to_vote, ObjectToVote, objector, decision=tabled.decision, claim="against")
    notice = {"kind": "ordinary", "date": "2027-04-15", "time": "14:00", "place": "Town hall", "matters": ""}
    following = entry.require(call_meeting, CallMeeting, PMG.chair, body=entry.body, **notice).meeting
    database.now = datetime(2027, 4, 15, 13, tzinfo=UTC)
    chair = choose_chair(database.read(), following, PMG.seats)
    entry.require(start_meeting, StartMeeting, SECRETARY, meeting=following, present=PMG.seats, chair=chair)

    tx = database.read(SECRETARY)
    assert is_disputed(tx, tx.decision(tabled.decision))
    assert count_doubts(tx, entry.meeting, SECRETARY) == 0
