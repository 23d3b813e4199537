"""Two items with one title are two matters until someone says otherwise, and they are asked before any result."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.order import is_listed
from bot.services.meetings.absences import PROXY, ReportAbsence, report_absence
from bot.services.meetings.agenda_editing import EditItem, edit_item
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from storage.facts import ItemState
from tests.services.agenda.helpers.leftovers import extraordinary, matters_of, refused_once
from tests.services.matters.helpers.namesakes import MOTION, TITLE
from tests.services.matters.helpers.typed_again import list_asked, list_questions, load
from tests.services.matters.questions import confirm_same
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE
from tests.support.services.conflicts.item_conflicts import conflicts, declare, item_of, rule
from tests.support.services.meeting_world import HELD, LEAD, add, attended, called, close, gathered, here, matters, put
from tests.support.services.world import MEETING, PEOPLE, SEATS, SECRETARY

PAPER = "https://example.org/bid.pdf"
NEXT = HELD + timedelta(days=6)


def read_presets(response) -> dict[str, str | None]:
    return {matter: response.errors[f"same.{matter}"].facts.get("preset") for matter in list_questions(response)}


async def list_matters(world, meeting) -> list[str]:
    return [item.matter for item in await matters(world, meeting) if is_listed(item)]


async def start(world, meeting, at=NEXT) -> None:
    world.now = at
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting, SEATS[1:-1])


async def lodge(world, meeting, answers) -> None:
    world.now += timedelta(minutes=1)
    proxy = {"target": f"meeting:{meeting}", "cover": PROXY, "person": LEAD, "answers": answers}
    await world.do(report_absence, ReportAbsence, PEOPLE[SEATS[-1]], body=world.body, **proxy)


async def defer(world, agenda=TITLE, outcome=ItemState.DEFERRED, reason="") -> tuple[list[str], str]:
    """Hold a meeting at which every item has this outcome. Return the items, and the next meeting."""
    first = await gathered(world, matters=agenda)
    items = await list_matters(world, first)
    for item in items:
        if reason:
            await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason=reason)
        if outcome is not None:
            await world.do(settle_item, SettleItem, SECRETARY, item=item, outcome=outcome)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=first, confirmed=True)
    return items, await called(world, kind="ordinary", date=NEXT.date().isoformat(), matters="")


@pytest.mark.parametrize(("answer", "barred"), [("different", []), ("same", ["pharmacy"])])
async def test_a_ruling_reaches_a_namesake_only_if_someone_says_so(world, answer, barred):
    meeting = await called(world, kind="ordinary", matters="")
    hers, other = [(await add(world, meeting, by, TITLE, can_ask=True)).item for by in ("pharmacy", "gp")]
    await rule(world, await declare(world, hers))
    await start(world, meeting, HELD)
    assert read_presets(await put(world, meeting, item=other, **MOTION)) == {hers: None}
    motion = await put(world, meeting, item=other, **MOTION, same_matter={hers: answer})
    assert [entry.seat for entry in await conflicts(world, motion.decision)] == barred


async def test_a_pasted_title_does_not_bring_the_ruling_on_a_lost_bid(world):
    first = await gathered(world, SEATS[1:], matters="Funding bids")
    hers = await item_of(world, first)
    await rule(world, await declare(world, hers))
    lost = (await put(world, first)).decision
    await world.vote(lost, "gp", Choice.AGAINST)
    assert (await close(world, lost)).result == "lost"
    await world.do(settle_item, SettleItem, LEAD, item=hers, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=first, confirmed=True)
    second = await called(world, kind="ordinary", date=NEXT.date().isoformat(), matters="Funding bids")
    await start(world, second)
    assert read_presets(await put(world, second, **MOTION)) == {hers: None}
    motion = await put(world, second, **MOTION, same_matter={hers: "different"})
    assert await conflicts(world, motion.decision) == ()


@pytest.mark.parametrize("outcome", [ItemState.DEFERRED, None])
@pytest.mark.parametrize("answer", ["same", "different"])
async def test_business_that_is_due_back_is_asked_about_once_and_stays_unless_it_is_the_same(world, outcome, answer):
    (deferred,), second = await defer(world, outcome=outcome)
    assert read_presets(await add(world, second, title=TITLE, can_ask=True)) == {deferred: "same"}
    added = await add(world, second, title=TITLE, can_ask=True, same_matter={deferred: answer})
    assert await list_matters(world, second) == ([deferred] if answer == "same" else [deferred, added.item])
    await start(world, second)
    assert (await put(world, second, item=added.item, **MOTION)).decision


@pytest.mark.parametrize(
    ("outcome", "title"), [(ItemState.DONE, "Village hall roof"), (ItemState.DEFERRED, "Village hall insurance")]
)
async def test_nothing_is_asked_about_a_finished_namesake_or_a_similar_deferral(world, outcome, title):
    _, second = await defer(world, "Village hall roof", outcome)
    assert (await add(world, second, title=title, can_ask=True)).item
    assert await list_asked(world) == []


async def test_several_deferred_namesakes_are_all_asked_about_and_none_is_preset(world):
    deferred, second = await defer(world, "\n".join([TITLE] * 3))
    assert await list_matters(world, second) == deferred
    assert read_presets(await add(world, second, title=TITLE, can_ask=True)) == dict.fromkeys(deferred)
    await start(world, second)
    assert (await put(world, second, **MOTION)).decision


async def test_renaming_joins_nothing_unasked(world):
    (deferred,), second = await defer(world)
    one, two = [(await add(world, second, title=title)).item for title in ("Parking", "Rota")]
    await world.do(edit_item, EditItem, SECRETARY, item=two, title="Parking")
    assert read_presets(await world.do(edit_item, EditItem, SECRETARY, item=one, title=TITLE)) == {deferred: "same"}
    assert await list_matters(world, second) == [deferred, one, two]


@pytest.mark.parametrize(
    ("notice", "answer", "result"),
    [
        ("Falls pilot", "same", "disputed"),
        ("The falls pilot", "different", "referred"),
        ("3. Falls pilot\n3.1 Equipment", "same", "disputed"),
    ],
)
async def test_a_referral_that_a_notice_names_is_asked_about_before_the_vote(world, notice, answer, result):
    """PMG 4.3: a second failure to agree goes to the dispute procedure."""
    first, _, referred = await refused_once(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    extra = await extraordinary(world, notice)
    *_, item = (await matters_of(world, extra)).values()
    world.now = MEETING.replace(day=7)
    await world.do(begin, Begin, CHIEF, meeting=extra)
    for person in (COUNCIL, FINANCE):
        await here(world, extra, person)
    (earlier,) = await world.look(lambda tx: tx.matter_decisions(referred))
    (which,) = list_questions(await put(world, extra, CHIEF, item.id, **MOTION))
    answers = {which: earlier.id if answer == "same" else answer}
    if answer != "same":  # Only a motion that continues nothing is asked a second question.
        assert read_presets(await put(world, extra, CHIEF, item.id, **MOTION, same_matter=answers)) == {
            referred: "same"
        }
        answers[referred] = answer
    motion = await put(world, extra, CHIEF, item.id, **MOTION, same_matter=answers)
    await world.vote(motion.decision, COUNCIL, Choice.FOR)
    await world.vote(motion.decision, FINANCE, Choice.AGAINST)
    assert (await close(world, motion.decision, CHIEF)).result == result


@pytest.mark.parametrize("answered_by", ["proposer", "reviewer", "recorder"])
async def test_an_item_that_takes_over_keeps_the_confidentiality_papers_and_proxy_votes(world, answered_by):
    (deferred,), second = await defer(world, reason="Commercial")
    await world.do(edit_item, EditItem, SECRETARY, item=await item_of(world, second), papers=PAPER)
    await lodge(world, second, {await item_of(world, second): "against"})
    same = {deferred: "same"}
    added = await add(
        world, second, title=TITLE, same_matter=same if answered_by == "proposer" else {}, if_asked="different"
    )
    if answered_by == "reviewer":
        await confirm_same(world)
    await start(world, second)
    motion = await put(world, second, item=added.item, **MOTION, same_matter=same if answered_by == "recorder" else {})
    assert (await load(world, motion.decision)).confidential == "Commercial"
    assert (await load(world, added.item)).papers == PAPER
    await close(world, motion.decision)
    assert (await load(world, motion.decision)).outcome.votes_against == 1


@pytest.mark.parametrize(
    ("votes", "afterwards", "against"),
    [(("against", "for"), "", 1), (("for", "against"), "", 1), (("against", "for"), "for", 0)],
)
async def test_a_proxy_against_either_item_survives_until_the_member_changes_it(world, votes, afterwards, against):
    _, second = await defer(world)
    items = await item_of(world, second), (await add(world, second, title=TITLE, if_asked="different")).item
    for item, vote in zip(items, votes, strict=True):
        await lodge(world, second, {item: vote})
    await confirm_same(world)
    if afterwards:
        await lodge(world, second, {items[1]: afterwards})
    await start(world, second)
    motion = await put(world, second, item=items[1], **MOTION)
    await close(world, motion.decision)
    assert (await load(world, motion.decision)).outcome.votes_against == against


async def test_a_part_is_not_asked_about_its_heading_or_an_interest_that_it_shares(world):
    meeting = await called(world, kind="ordinary", matters="3. Vaccine bids\n3.1 Vaccine bid A\n3.2 Vaccine bid B")
    heading, first, _ = await list_matters(world, meeting)
    await rule(world, await declare(world, heading))
    assert (await add(world, meeting, title="3.3 Vaccine bid C", can_ask=True)).item
    await start(world, meeting, HELD)
    motion = await put(world, meeting, item=first, **MOTION | {"title": ""})
    assert [entry.seat for entry in await conflicts(world, motion.decision)] == ["pharmacy"]
    assert await list_asked(world) == []
