"""The agenda, the summary, the item, the financial log and the registers give a decision the same status."""

from dataclasses import replace

import pytest

from bot.documents.model.kept import said_in
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.briefs.documents import Document
from bot.services.checks.visibility import Readers
from bot.services.decisions.objections import Deny, deny
from bot.views.meetings.agenda import describe_item
from bot.views.meetings.closing import money_lines
from bot.views.papers.downloads import drawn
from bot.views.papers.minutes import minutes
from storage.facts import PresenceState
from storage.facts.around_meetings import Denies
from tests.model.counting import CLUSTER_SEATS
from tests.model.life import Life
from tests.services.meetings.helpers.show_of_hands import MATTER, OTHER_LEADS, Motion
from tests.services.minutes.helpers.one_status import EN, close, load, read


def test_a_disputed_decision_is_disputed_everywhere():
    motion = Motion(amount=4000)
    motion.record(motion.enter(against=CLUSTER_SEATS[9:]))
    motion.dispute("dental")
    meeting = close(motion.life)
    for kind, readers in (
        (Document.MINUTES, Readers.MEMBERS),
        (Document.MINUTES, Readers.OUTSIDE),
        (Document.NOTE, Readers.MEMBERS),
    ):
        text = read(motion.life, kind, meeting, readers=readers)
        assert ("\n- Disputed: " in text) is (kind is Document.NOTE)
        assert "£4,000" in text
        assert "DISPUTED (9 for, 3 against):" in text
        assert "disputed the vote recorded for them." in text
        assert [wrong for wrong in ("Carried:", "not yet final:", "did not affect") if wrong in text] == []
    assert "Disputed (announced as “Carried”)" in said_in(drawn(load(motion.life, Document.DECISIONS), EN))
    (meetings,) = (sheet for sheet in drawn(load(motion.life, Document.LOG), EN).sheets if sheet.key == "meetings")
    assert "Includes £4,000 that is disputed." in said_in(meetings)
    motion.life.run(name_parent, NameParent, "lead", body=motion.life.body, parent="outside", name="The Board")
    assert "Includes £4,000 that is disputed." in read(motion.life, Document.REPORT, "")


def test_a_vote_is_not_unanimous_while_a_member_disputes_their_hand():
    motion = Motion()
    motion.record(motion.enter())
    meeting = close(motion.life)
    assert "RESOLVED, unanimously:" in read(motion.life, Document.MINUTES, meeting)
    motion.dispute("dental")
    text = read(motion.life, Document.MINUTES, meeting)
    assert "RESOLVED (12 for, 0 against):" in text
    assert f"Carried: {MATTER}" in read(motion.life, Document.NOTE, meeting)
    brief = load(motion.life, Document.MINUTES, meeting).about
    ending = "disputed the vote recorded for them. This did not affect the result."
    assert f"a show of hands was taken. {brief.names['dental']} {ending}".lower() in text.lower()
    items = tuple(
        replace(item, put=tuple(replace(put, names_voters=False) for put in item.put)) for item in brief.items
    )
    assert f"1 member {ending}" in said_in(minutes(replace(brief, items=items), EN))


@pytest.mark.parametrize(
    ("said", "fact"),
    [(Denies.ABSENT, "said that they were absent"), (Denies.AGREEING, "disputed being recorded as not voting")],
)
def test_a_member_with_no_vote_recorded_is_not_said_to_dispute_one(said, fact):
    motion = Motion()
    motion.record(motion.enter(none=["dental"]))
    motion.life.run(deny, Deny, "dental", decision=motion.id, said=said)
    text = read(motion.life, Document.MINUTES, close(motion.life))
    assert f"{fact}. This did not affect the result." in text
    assert "disputed the vote" not in text


def test_a_casting_vote_is_in_the_decision_log_and_is_not_given_as_the_cause_of_a_dispute():
    motion = Motion("pcpg")
    life = motion.life
    assert life.show_hands(life.chair, "for", dict.fromkeys(OTHER_LEADS[:3], "against") | {OTHER_LEADS[3]: "none"})
    assert life.give_casting_vote("motion", life.chair, "for")
    meeting = close(life)
    assert "At a meeting, by vote. Decided by casting vote" in said_in(drawn(load(life, Document.DECISIONS), EN))
    motion.dispute("county-director")
    text = read(life, Document.MINUTES, meeting)
    assert "DISPUTED (3 for, 3 against):" in text
    assert "The tie was decided by casting vote." in text


def ratify_spending(*, is_signed=True, against=()):
    life = Life("cluster")
    assert life.start_vote("clinic", MATTER, "financial", 12_500, False)
    assert life.vote("for", list(CLUSTER_SEATS))
    life.close_vote()
    assert not is_signed or life.sign("clinic", True)
    assert life.open_meeting([], [], [])
    assert life.ratify("clinic", list(against), [], False)
    return life


def read_screens(life, meeting):
    """Return the ratification's status on the Agenda page, and its line in the financial log of the closing form."""
    brief = load(life, Document.MINUTES, meeting).about
    (item,) = (item for item in brief.items if item.answer)
    return describe_item(item, brief, EN)[0].split(" · ")[-1], money_lines(brief, EN)[0].split(":")[0]


@pytest.mark.parametrize(("against", "status"), [(2, "Ratified"), (3, "Disputed"), (4, "Not ratified")])
def test_a_ratification_that_turns_on_a_disputed_hand_is_disputed_everywhere(against, status):
    """Spending needs 9 of the 12 members."""
    life = ratify_spending(against=CLUSTER_SEATS[-against:])
    meeting = close(life)
    life.run(deny, Deny, CLUSTER_SEATS[1], decision=next(iter(life.ids.values())), said=Denies.ABSENT)
    assert read_screens(life, meeting) == (status.lower(), status)
    assert f"£12,500 | {status}" in read(life, Document.MINUTES, meeting)


@pytest.mark.parametrize("is_signed", [True, False])
def test_a_ratification_claims_no_vote_and_says_if_a_signature_is_awaited(is_signed):
    life = ratify_spending(is_signed=is_signed)
    meeting = close(life)
    text = read(life, Document.MINUTES, meeting)
    status = "Ratified" if is_signed else "Ratified, awaiting signature"
    assert f"{status}: {MATTER}, £12,500" in read(life, Document.NOTE, meeting)
    assert f"£12,500 | {status.replace('awaiting', 'subject to')}\n" in text
    assert read_screens(life, meeting) == (status.lower(), status)
    assert ("This was subject to signature." in text) is not is_signed
    assert "RESOLVED: to ratify" in text
    (vote,) = (item.answer.vote for item in load(life, Document.MINUTES, meeting).about.items if item.answer)
    assert (vote.voted, vote.against) == (False, ())


@pytest.mark.parametrize(("one_leaves", "when"), [(False, ""), (True, " when it closed")])
def test_the_quorum_is_qualified_only_if_it_depended_on_latecomers(one_leaves, when):
    """The cluster's quorum is 6 of its 12 members."""
    motion = Motion(absent=CLUSTER_SEATS[-6:])
    motion.record(motion.enter())
    if one_leaves:
        motion.mark("dental", PresenceState.LEFT)
    for seat in CLUSTER_SEATS[-6:]:
        motion.mark(seat, PresenceState.PRESENT)
    assert f"The meeting was quorate{when} (" in read(motion.life, Document.MINUTES, close(motion.life))
