"""What a cluster sends to the planning group: on its agenda, with what is asked, and back with what became of it."""

from datetime import UTC, date, datetime, timedelta
from itertools import count

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import THIRD_EDITION, Choice
from bot.services.agenda.unfinished_business import last_tried
from bot.services.bodies.parents import NamedParent, NameParent, name_parent
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.casting_vote import EndTie, GiveCastingVote, give_casting_vote
from bot.services.duties.parent_reports import SendingQuery, WentUp, sending
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from storage.facts import ItemState
from storage.transaction import Transaction
from tests.services.between.helpers.sending_up import LEAD, UPDATE, above, send, two
from tests.services.duties.owing import owed
from tests.services.registers.written import lines
from tests.support.services.meeting_world import called, close, matters, put
from tests.support.services.planning import CHAIR, PCPG
from tests.support.services.registers.a_year import tree
from tests.support.services.world import CHANNEL, COLLEAGUE, PEOPLE, SECRETARY, refused

__all__ = ["two"]
MET = datetime(2027, 2, 25, 14, 0, tzinfo=UTC)


async def held(world, meeting=""):
    """The planning group meets, with all its members."""
    world.now, meeting = MET, meeting or world.meeting
    await world.do(begin, Begin, CHAIR, meeting=meeting)
    await world.do(note_others, NoteOthers, CHAIR, meeting=meeting, seats=dict.fromkeys(PCPG, "present"))
    return {item.title: item for item in await matters(world, meeting)}


async def over(world):
    await world.do(close_meeting, CloseMeeting, CHAIR, meeting=world.meeting, confirmed=False, log="")
    return [(one["to"], one["data"]["title"], one["data"]["became"]) for one in await world.parcels("report-answered")]


async def test_only_a_later_report_refers_to_the_last_one(two):
    assert "# Decisions in the last three months" in lines(await tree(two, "report"))
    await send(two)
    two.now += timedelta(days=1)
    assert "# Decisions since the last report" in lines(await tree(two, "report"))


async def test_a_report_settles_its_duty_reaches_the_secretary_and_stands_on_the_agenda(two):
    assert UPDATE in await owed(two, MET)
    went = await send(two)
    assert isinstance(went, WentUp), went
    assert (went.to, went.here, went.held_at) == ("Planning Group", True, MET.isoformat())
    assert UPDATE not in await owed(two, MET)
    (came,) = await two.parcels("report-came")
    assert (came["to"], came["data"]["asks"], came["data"]["text"]) == (COLLEAGUE, "note", "No fault.")
    (item,) = [one for one in await matters(two, two.meeting) if "Update" in one.title]
    assert (item.title, item.words) == ("Cwm Taf North Cluster: Update", "No fault.")


async def test_a_plan_is_approved_there_and_its_senders_hear_of_it(two):
    await send(two, duty="", title="Respiratory plan", asks="approve")
    items = await held(two)
    plan = items["Cwm Taf North Cluster: Respiratory plan"]
    facts = {"title": "Respiratory plan", "text": "That it is approved.", "consensus": "agreed"}
    answer = await put(two, two.meeting, by=CHAIR, item=plan.id, **facts)
    assert answer.result == "carried", answer
    assert sorted(await over(two)) == [
        (LEAD, "Respiratory plan", "approved"),
        (SECRETARY, "Respiratory plan", "approved"),
    ]


@pytest.mark.parametrize(("asks", "became"), [("note", "noted"), ("approve", "discussed")])
async def test_without_a_decision_it_is_noted_or_only_discussed(two, asks, became):
    await send(two, asks=asks)
    item = (await held(two))["Cwm Taf North Cluster: Update"]
    await two.do(settle_item, SettleItem, CHAIR, item=item.id, outcome=ItemState.DONE, note="Thank you.")
    assert (LEAD, "Update", became) in await over(two)


@pytest.mark.parametrize("step", [1, -1], ids=["rising", "falling"])
async def test_the_last_motion_is_the_answer_whatever_its_id(two, monkeypatch, step):
    await send(two, duty="", title="Respiratory plan", asks="approve")
    plan = (await held(two))["Cwm Taf North Cluster: Respiratory plan"]
    ids = count(5_555_555_555, step)
    monkeypatch.setattr(Transaction, "new_id", lambda _: str(next(ids)))
    for text, choice in (("That it is sent back.", Choice.AGAINST), ("That it is approved.", Choice.FOR)):
        motion = await put(two, two.meeting, by=CHAIR, item=plan.id, title=text, text=text)
        await two.vote(motion.decision, PCPG["cluster-lead"], choice)
        await close(two, motion.decision, CHAIR)
    assert await two.look(lambda tx: last_tried(tx, plan)) == motion.decision
    assert (LEAD, "Respiratory plan", "approved") in await over(two)


async def tied_plan(two):
    await send(two, duty="", title="Respiratory plan", asks="approve")
    plan = (await held(two))["Cwm Taf North Cluster: Respiratory plan"]
    tied = await put(two, two.meeting, by=CHAIR, item=plan.id, title="The plan", text="That it is approved.")
    for seat, choice in (("director-of-social-services", Choice.FOR), ("cluster-lead", Choice.AGAINST)):
        await two.vote(tied.decision, PCPG[seat], choice)
    assert (await close(two, tied.decision, CHAIR)).result == "tied"
    return tied


async def test_a_plan_whose_casting_vote_lapses_is_not_approved(two):
    await tied_plan(two)
    assert (LEAD, "Respiratory plan", "not-approved") in await over(two)


async def test_a_tie_without_a_deadline_is_no_answer_before_the_casting_vote_is_given(two):
    tied = await tied_plan(two)
    as_stored_then = {"casting_until": None, "edition": THIRD_EDITION}  # Only an old tie has no deadline.
    await two.do(lambda tx, _: tx.update_decision(tied.decision, **as_stored_then), EndTie, "", decision="")
    assert await over(two) == []
    cast = {"decision": tied.decision, "choice": Choice.FOR}
    await two.do(give_casting_vote, GiveCastingVote, CHAIR, **cast)
    cluster, two.body = two.body, two.group
    await called(two, by=CHAIR, kind="ordinary", date="2027-04-29", matters="")
    two.body = cluster
    (told, _) = await two.parcels("report-answered")
    assert (told["data"]["became"], told["data"]["decided"]) == ("approved", "That it is approved.")


async def test_what_is_not_come_to_waits_for_the_next_agenda_and_nobody_is_told_yet(two):
    await send(two)
    await held(two)
    assert await over(two) == []
    cluster, two.body = two.body, two.group
    later = await called(two, by=CHAIR, kind="ordinary", date="2027-04-29", matters="")
    two.body = cluster
    assert [one.title for one in await matters(two, later)].count("Cwm Taf North Cluster: Update") == 1


async def test_with_no_meeting_called_the_next_one_takes_it(either):
    either.group = await above(either)
    went = await send(either, duty="")
    assert went.held_at == ""
    cluster, either.body = either.body, either.group
    meeting = await called(either, by=CHAIR, kind="ordinary", matters="Flu clinics")
    either.body = cluster
    assert "Cwm Taf North Cluster: Update" in [one.title for one in await matters(either, meeting)]


async def test_what_asks_for_nothing_is_told_and_stands_on_no_agenda(two):
    await send(two, asks="nothing")
    assert len(await two.parcels("report-came")) == 1
    assert not [one for one in await matters(two, two.meeting) if "Update" in one.title]


async def test_the_yearly_review_of_a_clusters_terms_stands_on_the_agenda_and_is_done_there(two):
    """Due on 10 February; the planning group's chair and secretary owe it."""
    review = "terms-review:2027-02-10"
    assert set((await owed(two, MET))[review].owners) == {CHAIR, COLLEAGUE}
    title = "Cwm Taf North Cluster: Review of the Cluster's terms of reference"
    item = (await held(two))[title]
    assert review in await owed(two, MET)
    await two.do(settle_item, SettleItem, CHAIR, item=item.id, outcome=ItemState.DONE, note="")
    assert (LEAD, "Review of the Cluster's terms of reference", "reviewed") in await over(two)
    assert review not in await owed(two, MET)


async def test_a_body_outside_gets_it_by_hand(either):
    await above(either)
    named = {"body": either.body, "parent": "outside", "name": "Regional Board", "email": "board@example.org"}
    assert isinstance(await either.do(name_parent, NameParent, SECRETARY, **named), NamedParent)
    went = await send(either, duty="")
    assert (went.to, went.here, went.email) == ("Regional Board", False, "board@example.org")
    assert await either.parcels("report-came") == []


async def test_typing_the_outside_committees_name_is_enough(world):
    answer = await world.do(name_parent, NameParent, SECRETARY, body=world.body, parent="", name="Regional Board")
    assert answer.name == "Regional Board"
    answer = await world.do(name_parent, NameParent, SECRETARY, body=world.body, parent="", email="a@example.org")
    assert set(answer.errors) == {"above_name"}


async def test_it_is_refused_without_a_body_above_to_others_and_without_words(world):
    refused(await send(world), "no-parent")
    await above(world)
    refused(await send(world, PEOPLE["gp"]), "not-in-charge")
    answer = await send(world, title=" ", words="", asks="")
    assert isinstance(answer, FieldErrors)
    assert set(answer.errors) == {"title", "words", "asks"}
    assert isinstance(await send(world, body="NOWHERE"), Refusal)


async def test_a_body_stands_above_none_that_stands_above_it(world):
    group = await above(world)
    answer = await world.do(name_parent, NameParent, CHAIR, body=group, parent=world.body)
    assert isinstance(answer, FieldErrors)
    answer = await world.do(name_parent, NameParent, SECRETARY, body=world.body, parent=group)
    assert (answer.parent, answer.name) == (group, "Planning Group")


async def test_a_report_begins_with_what_was_decided_and_never_with_what_is_confidential(two):
    deadline = {"date": "2027-02-01", "time": "17:00"}
    opened = [
        await two.opened(title="Wound clinic", **deadline),
        await two.opened(title="Posts", confidential="It names staff", **deadline, if_asked="different"),
    ]
    for decision in opened:
        await two.close(decision, datetime(2027, 2, 1, 17, 0, tzinfo=UTC))
    brief = await two.ask(sending, SendingQuery, LEAD, body=two.body)
    assert [one.decision.title for one in brief.decided] == ["Wound clinic"]


async def test_the_form_offers_what_is_owed_and_what_was_decided_since(two):
    two.now = MET
    brief = await two.ask(sending, SendingQuery, LEAD, channel=CHANNEL, body=two.body, duty=UPDATE)
    assert brief.chosen is not None
    assert brief.chosen.on == date(2027, 2, 10)
    assert {one.key.partition(":")[0] for one in brief.owed} >= {"programme-update", "improvement-plans"}
    assert {one.asks for one in brief.owed} == {"note", "approve"}
    assert (await two.ask(sending, SendingQuery, PEOPLE["gp"], body=two.body)).refusal is not None
    assert await two.ask(sending, SendingQuery, "U99", channel=CHANNEL) is None
