"""Ratification around a meeting that is not run in Quorate: the notice, the prompts and "Record outcome"."""

from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.meeting import meeting_brief
from bot.services.checks.fields import FieldErrors
from bot.services.meetings.ratification_outcomes import (
    Answer,
    ItemOutcome,
    PendingQuery,
    find_pending,
)
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.meetings.notice import state_of
from bot.views.papers.minutes import minutes
from bot.views.votes.explanation import render_modal
from bot.views.votes.ratification import describe_errors, read_deputies, read_present, render_form
from tests.services.decisions.helpers.following_up import LEAD, show
from tests.services.duties.owing import named, owed
from tests.services.meetings.helpers.ratification_interests import item_of
from tests.services.meetings.helpers.ratification_roll import carry, convene, give_proxies
from tests.services.meetings.helpers.record_outcome import AFTER, record
from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.meetings.following import carried, prompted, state
from tests.support.services.meetings.roll import assert_verifies, name_deputy, rule_out
from tests.support.services.reminded import A_SECOND, goes_to, london
from tests.support.services.world import CHANNEL, COLLEAGUE, MEETING, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import audit
from tests.support.views.reading import buttons, read


async def test_a_refusal_keeps_the_votes_that_were_entered_and_must_agree_with_them(world):
    decision = await carried(world)
    world.now = AFTER
    pending = await world.ask(find_pending, PendingQuery, LEAD, about=decision)
    entered = {f"outcome.{decision}": "refused"}
    assert "Record as not ratified?" in read(render_form(pending, words(), entered)["blocks"])
    assert "Record as not ratified?" not in read(render_form(pending, words())["blocks"])
    assert "Who voted against?" not in read(render_form(pending, words(), entered)["blocks"])
    assert "Who voted against?" in read(
        render_form(pending, words(), {**entered, f"against.{decision}": "gp"})["blocks"]
    )
    three = await record(world, ItemOutcome(decision=decision, answer=Answer.REFUSED, against=tuple(SEATS[1:4])))
    assert three.errors[f"outcome.{decision}"].code == "vote-ratifies"  # Nine of twelve is 75% (clause 3.2.4).
    await record(world, ItemOutcome(decision=decision, answer=Answer.REFUSED, against=tuple(SEATS[1:5])))
    stored = await world.look(lambda tx: tx.ratification(decision))
    assert (stored.ratified, stored.vote.voted, stored.vote.against) == (False, True, tuple(SEATS[1:5]))
    await assert_verifies(world)


async def test_the_chair_gets_one_notice_three_days_ahead(world):
    await carried(world)
    await goes_to(world, london(12, 7) - A_SECOND)
    assert await world.parcels("ratification-notice") == []
    await goes_to(world, MEETING - A_SECOND)
    (notice,) = await world.parcels("ratification-notice")
    blocks = (await show(world, notice)).blocks
    assert (notice["to"], read(blocks)[0]) == (LEAD, "For ratification on Thu 10 Dec 2026")
    assert f"Item {notice['data']['item']} on the agenda" in read(blocks)
    assert [button["action_id"] for button in buttons(blocks)] == ["agenda.show", "decision.explain"]


async def test_the_form_lists_attendance_and_preselects_nothing(world):
    decision = await carried(world)
    world.now = AFTER
    pending = await world.ask(find_pending, PendingQuery, LEAD, about=decision)
    fields = [block["element"] for block in render_form(pending, words())["blocks"] if block["type"] == "input"]
    assert [field["type"] for field in fields] == ["checkboxes", "checkboxes", "radio_buttons"]
    assert not any(key.startswith("initial") for field in fields for key in field)
    with_votes = render_form(pending, words(), {f"outcome.{decision}": "votes"})
    assert "Who voted against?" in read(with_votes["blocks"])
    assert (await world.ask(find_pending, PendingQuery, PEOPLE["gp"], about=decision)).code == "not-the-recorder"


async def test_consensus_needs_a_quorum_and_sets_the_attendance(world):
    decision = await carried(world)
    world.now = AFTER
    agreed = ItemOutcome(decision=decision, answer=Answer.CONSENSUS)
    assert list((await record(world, agreed, present=SEATS[:5])).errors) == ["present"]
    assert isinstance(await record(world, agreed, who=PEOPLE["gp"]), Refusal)
    assert [outcome for _, outcome in (await record(world, agreed, present=SEATS[:6])).outcomes] == ["ratified"]
    assert await state(world, decision) == ("carried", {"signature"})
    present = await world.look(lambda tx: tx.present_seats(tx.meetings(world.body)[0].id))
    assert set(present) == set(SEATS[:6])


@pytest.mark.parametrize("was_run", [False, True])
@pytest.mark.parametrize(("agreeing", "is_ratified"), [(8, False), (9, True), (10, True)])
async def test_agreement_with_a_proxy_against_needs_nine_of_twelve(world, was_run, agreeing, is_ratified):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, Choice.AGAINST)
    if was_run:
        await convene(world, meeting, agreeing)
    else:
        world.now = AFTER
    entered = {"present": () if was_run else SEATS[:agreeing], "declared": "Asked at the start."}
    result = await record(world, ItemOutcome(decision=decision, answer=Answer.CONSENSUS), **entered)
    assert isinstance(result, FieldErrors) is not is_ratified
    assert await state(world, decision) == ("carried", {"signature"} if is_ratified else {"signature", "ratification"})


async def test_the_minutes_claim_no_vote_for_agreement_with_a_proxy_against(world, tmp_path):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, Choice.AGAINST)
    await convene(world, meeting, 9)
    await record(world, ItemOutcome(decision=decision, answer=Answer.CONSENSUS), declared="Asked at the start.")
    text = said_in(minutes(await world.ask(meeting_brief, MeetingQuery, LEAD, meeting=meeting), words()))
    assert "Agreed without a count; 9 present; 1 proxy vote against" in text
    assert "RESOLVED: " in text
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("instruction", "also_present"), [(Choice.FOR, ()), (Choice.AGAINST, SEATS[-1:])])
async def test_consensus_stands_if_the_proxy_is_in_favour_or_its_member_came(world, instruction, also_present):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, instruction)
    world.now = AFTER
    agreed = ItemOutcome(decision=decision, answer=Answer.CONSENSUS)
    recorded = await record(world, agreed, present=(*SEATS[:9], *also_present))
    assert [outcome for _, outcome in recorded.outcomes] == ["ratified"]


@pytest.mark.parametrize("cast", list(Choice))
async def test_consensus_asks_how_a_free_proxy_was_cast_and_records_that_answer(world, cast):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, None)
    world.now = AFTER
    pending = await world.ask(find_pending, PendingQuery, LEAD, about=decision)
    entered = {"present": ",".join(SEATS[:9]), f"outcome.{decision}": "consensus"}
    question = render_form(pending, words(), entered)["blocks"][-1]
    assert (question["block_id"], question.get("optional", False)) == (f"proxy.{SEATS[-1]}.{decision}", False)
    assert "initial_option" not in question["element"]
    agreed = ItemOutcome(decision=decision, answer=Answer.CONSENSUS, proxy_votes=((SEATS[-1], cast),))
    await record(world, agreed, present=SEATS[:9])
    stored = await world.look(lambda tx: tx.ratification(decision))
    assert [proxy.instruction for proxy in stored.vote.proxies] == [cast]


@pytest.mark.parametrize("outcome", [Answer.CONSENSUS, Answer.NOT_REACHED])
async def test_once_an_outcome_is_recorded_no_one_is_asked_whether_the_meeting_went_ahead(world, outcome):
    decision = await carried(world)
    world.now = AFTER
    (task,) = named(await owed(world), "begin")
    await record(world, ItemOutcome(decision=decision, answer=outcome))
    assert named(await owed(world), "begin") == []
    brief = await world.ask(meeting_brief, MeetingQuery, LEAD, meeting=task.subject, reader=LEAD)
    assert state_of(brief, words()) == "The meeting is over."
    refusal = await world.do(stand_down, StandDown, LEAD, meeting=task.subject, reason="The hall was flooded.")
    assert refusal.finding.code == "meeting-has-answered"


async def record_with_deputy(world, decision, *ticked):
    """Fill in the form's attendance with five members and the options that show these names, and record a consensus."""
    world.now = AFTER
    pending = await world.ask(find_pending, PendingQuery, LEAD, about=decision)
    fields = [block["element"] for block in render_form(pending, words())["blocks"] if block["type"] == "input"]
    options = {option["text"]["text"]: option["value"] for field in fields for option in field["options"]}
    member, deputy = pending.members["dental"], pending.asked.names[COLLEAGUE]
    names = {"member": member, "deputy": f"{deputy} (deputy for {member})"}
    five = [seat for seat in SEATS[:6] if seat != "dental"]
    entered = {"present": ",".join([*five, *(options[names[who]] for who in ticked)])}
    agreed = ItemOutcome(decision=decision, answer=Answer.CONSENSUS)
    return await record(world, agreed, present=read_present(entered), deputies=read_deputies(entered))


@pytest.mark.parametrize(
    ("ruling", "ticked", "sixth"),
    [
        (None, ["deputy"], COLLEAGUE),
        (None, ["member", "deputy"], PEOPLE["dental"]),
        (Ruling.WITHDRAW, ["deputy"], None),
        (Ruling.SEND_ALTERNATE, ["deputy"], COLLEAGUE),
        (Ruling.SEND_ALTERNATE, ["member"], None),
    ],
)
async def test_a_deputy_is_listed_by_name_and_counts_as_the_members_ruling_says(world, ruling, ticked, sixth):
    decision, meeting = await carry(world, ruling)
    await name_deputy(world, meeting, "dental")
    result = await record_with_deputy(world, decision, *ticked)
    assert isinstance(result, FieldErrors) is (sixth is None)
    assert (await world.look(lambda tx: tx.present_seats(meeting))).get("dental") == sixth
    await assert_verifies(world)


async def test_how_it_was_decided_leads_with_a_refusal_to_ratify(world):
    decision = await carried(world)
    world.now = AFTER
    await record(world, ItemOutcome(decision=decision, answer=Answer.REFUSED), present=SEATS[:10])
    lines = read(render_modal(await world.brief(decision), words().at(AFTER))["blocks"])
    assert lines[1].startswith("Not ratified on 10 Dec")
    assert lines.index("10 of 12 members were present.") < lines.index("Majority: met")


async def test_how_it_was_decided_names_the_deputy_who_was_present(world):
    decision, meeting = await carry(world)
    await name_deputy(world, meeting, "dental")
    await record_with_deputy(world, decision, "deputy")
    brief = await world.brief(decision)
    (present,) = (line for line in read(render_modal(brief, words())["blocks"]) if line.startswith("Present:"))
    deputy = (await world.look(lambda tx: tx.person(COLLEAGUE))).name
    assert f"{deputy} (deputy for {brief.held['dental']})" in present


@pytest.mark.parametrize(("ticked", "is_quorate"), [("deputy", False), ("member", True)])
async def test_a_deputy_who_is_ruled_out_is_not_the_sixth(world, ticked, is_quorate):
    decision, meeting = await carry(world)
    await name_deputy(world, meeting, "dental")
    await rule_out(world, (await item_of(world, meeting)).id, COLLEAGUE)
    assert isinstance(await record_with_deputy(world, decision, ticked), FieldErrors) is not is_quorate


async def test_someone_who_was_not_named_as_a_deputy_does_not_lift_a_ruling(world):
    decision, _ = await carry(world, Ruling.SEND_ALTERNATE)
    world.now = AFTER
    agreed = ItemOutcome(decision=decision, answer=Answer.CONSENSUS)
    assert list((await record(world, agreed, present=SEATS[:6], deputies=(("dental", COLLEAGUE),))).errors) == [
        "present"
    ]


async def test_the_form_does_not_ask_about_a_proxy_whose_member_is_ruled_out(world):
    decision, meeting = await carry(world, Ruling.WITHDRAW)
    await answer(world, await lodge(world, "gp", "dental", None, scope="meeting", meeting=meeting), "gp")
    world.now = AFTER
    pending = await world.ask(find_pending, PendingQuery, LEAD, about=decision)
    entered = {"present": ",".join(set(SEATS) - {"dental"}), f"outcome.{decision}": "consensus"}
    assert render_form(pending, words(), entered)["blocks"][-1]["block_id"] == f"outcome.{decision}"


async def test_nothing_is_recorded_if_one_outcome_breaks_the_rules(world):
    first = await world.opened(title="Flu posters", text="Print posters for the flu clinics.")
    await world.votes(first, SEATS)
    second = await carried(world)
    await world.close(first)
    world.now = AFTER
    short = ItemOutcome(decision=second, answer=Answer.VOTES, against=tuple(SEATS[:4]))
    refused = ItemOutcome(decision=first, answer=Answer.REFUSED)
    assert list((await record(world, refused, short)).errors) == [f"against.{second}"]
    assert await world.parcels("not-ratified") == []
    enough = ItemOutcome(decision=second, answer=Answer.VOTES, against=tuple(SEATS[:3]))
    assert {outcome for _, outcome in (await record(world, refused, enough)).outcomes} == {"ratified", "refused"}
    assert CHANNEL in {notice["to"] for notice in await world.parcels("not-ratified")}


async def test_a_decision_that_was_not_reached_moves_to_the_next_meeting(world):
    decision = await carried(world)
    await world.meets(MEETING + timedelta(days=60))
    await prompted(world, AFTER)
    (prompt,) = await world.parcels("ratification-prompt")
    await record(world, ItemOutcome(decision=decision, answer=Answer.NOT_REACHED), who=SECRETARY)
    assert await state(world, decision) == ("carried", {"signature", "ratification"})
    assert await prompted(world, AFTER + A_SECOND) == 0
    blocks = (await show(world, prompt)).blocks
    assert (read(blocks)[0], buttons(blocks)) == ("Ratification has moved to a later meeting.", [])
    items = await world.look(lambda tx: tx.items(tx.meetings(world.body)[1].id))
    assert decision in {item.decision for item in items}


@pytest.mark.parametrize(("was_run", "advice"), [(False, "choose “Not reached”"), (True, "Type /quorate run")])
async def test_without_a_quorum_the_error_names_a_way_on_that_exists(world, was_run, advice):
    decision, meeting = await carry(world)
    if was_run:
        await convene(world, meeting, 5)
    else:
        world.now = AFTER
    entered = {"present": () if was_run else SEATS[:5], "declared": "Asked at the start."}
    errors = (await record(world, ItemOutcome(decision=decision, answer=Answer.CONSENSUS), **entered)).errors
    pending = await world.ask(find_pending, PendingQuery, LEAD, about=decision)
    assert advice in describe_errors(errors, pending, ["present"], words())["present"]
    assert ("not-reached" in str(render_form(pending, words()))) is not was_run
