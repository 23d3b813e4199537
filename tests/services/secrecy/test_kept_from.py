"""Confidential business can be kept from a secretary or a signatory, and so is whatever follows from it."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.papers import AddPaper, PaperAdded, add_paper
from bot.services.checks.fields import FieldErrors
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.decisions.confidentiality import ChangeKeptOut, change_kept_out
from bot.services.decisions.signature import Sign, sign
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.duties.tasks import owed_by
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.meetings.running import CloseMeeting, SettleItem, WriteUpAnswers, close_meeting, settle_item
from bot.services.minutes.corrections import Correct, correct
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.services.participants.acting_chair import list_officers
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.kept_out import KeptOutChange, KeptOutQuery, read_kept_out_choices
from bot.services.participants.meeting_roles import unsettled
from bot.text import words
from bot.views.components.kept_out import ask_who_is_kept_out
from bot.views.papers.stored_minutes import current_minutes
from storage.facts import ItemState
from tests.services.secrecy.helpers.deputies_and_leavers import cover
from tests.support.services.bodies.boards import ANN, make_board
from tests.support.services.meeting_world import LEAD, add, called, gathered, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SEATS, SECRETARY, SIGNATORY, Query

WHY, GP, DENTIST = "Staffing", PEOPLE["gp"], PEOPLE["dental"]
KEPT = {"confidential": WHY, "kept_from": (SECRETARY,)}


async def reads(world, ident, person=SECRETARY):
    def check(tx):
        decision = tx.decision(ident)
        assert decision or tx.item(ident)
        return can_read_decision(tx, decision, person) if decision else not is_item_hidden(tx, ident, person)

    return await world.look(check)


async def change(world, item, by=LEAD, reason=WHY, **people):
    return await world.do(
        keep_confidential, KeepConfidential, by, item=item, reason=reason, kept_out=KeptOutChange(**people)
    )


async def offered(world, about, by=LEAD):
    choices = await world.ask(read_kept_out_choices, KeptOutQuery, by, about=about)
    return {person: person in choices.chosen for person in choices.names}


def get_error(result):
    assert isinstance(result, FieldErrors), result
    return result.errors["kept_from"].code


async def test_an_item_is_kept_from_the_secretary_until_an_officer_lets_her_in(world):
    meeting = await called(world)
    item = accepted(await add(world, meeting, "dental", "Her pay", **KEPT)).item
    other = accepted(await add(world, meeting, "dental", "A tender", confidential=WHY)).item
    assert [await reads(world, item), await reads(world, item, GP), await reads(world, other)] == [False, True, True]
    assert await offered(world, item) == {SECRETARY: True}

    assert isinstance(await change(world, item, SECRETARY, removed=(SECRETARY,)), Refusal)
    assert get_error(await change(world, item, DENTIST, removed=(SECRETARY,))) == "kept-from-by-officer"
    assert get_error(await change(world, other, DENTIST, added=(SECRETARY,))) == "kept-from-by-officer"
    assert await offered(world, item, DENTIST) == await offered(world, item, SECRETARY) == {}
    assert not await reads(world, item)
    accepted(await change(world, item, removed=(SECRETARY,)))
    assert await reads(world, item)


@pytest.mark.parametrize("channel", [Channel.REMOTE, Channel.URGENT])
async def test_a_vote_or_chairs_action_is_kept_from_her(world, channel):
    urgent = {"date": "", "time": "", "reason": "It can't wait."} if channel is Channel.URGENT else {}
    vote = await world.opened(channel=channel, **urgent, **KEPT)
    assert [await reads(world, vote), await reads(world, vote, GP)] == [False, True]


@pytest.mark.parametrize(
    ("person", "reason", "code"),
    [
        (GP, WHY, "kept-from-voter"),
        (LEAD, WHY, "kept-from-voter"),
        (COLLEAGUE, WHY, "kept-from-voter"),
        (SIGNATORY, WHY, "kept-from-signatory"),
        (SECRETARY, "", "kept-from-public"),
    ],
    ids=["member", "chair", "deputy", "last signatory", "no reason"],
)
async def test_nothing_is_stored_if_the_answer_is_not_allowed(world, person, reason, code):
    meeting = await called(world)
    await cover(world)
    answer = {"confidential": reason, "kept_from": (person,)}
    assert get_error(await add(world, meeting, title="Her pay", **answer)) == code
    assert get_error(await world.open(**answer)) == code
    assert [item.title for item in await matters(world, meeting)] == ["Winter pressures", "Flu clinics"]
    assert await offered(world, meeting) == {SECRETARY: False}


async def test_a_secretary_who_becomes_a_deputy_reads_what_she_votes_on(world):
    vote = await world.opened(**KEPT)
    await cover(world, SECRETARY)
    assert await reads(world, vote)
    assert await offered(world, world.body) == {}


async def name_officer(world, office, person):
    await world.do(lambda tx, _: tx.name_officer(world.body, office, person), Query, LEAD)


async def test_one_of_two_signatories_can_be_kept_out_and_is_not_asked_to_sign(world):
    await name_officer(world, "signatory", OTHER)
    assert await offered(world, world.body) == {SECRETARY: False, SIGNATORY: False, OTHER: False}
    assert get_error(await world.open(confidential=WHY, kept_from=(SIGNATORY, OTHER))) == "kept-from-signatory"
    vote = await world.opened(confidential=WHY, kept_from=(SIGNATORY,))
    second = await world.do(change_kept_out, ChangeKeptOut, LEAD, decision=vote, kept_out=KeptOutChange(added=(OTHER,)))
    assert get_error(second) == "kept-from-signatory"
    await world.votes(vote, SEATS[:10])
    await world.close(vote)
    assert [message["to"] for message in await world.parcels("signature-request")] == [OTHER]
    assert isinstance(await world.do(sign, Sign, SIGNATORY, decision=vote, signed=True), Refusal)
    assert [await reads(world, vote, SIGNATORY), await reads(world, vote, OTHER)] == [False, True]


async def test_the_form_says_why_a_secretary_who_is_the_only_signatory_is_not_offered(world):
    async def render():
        choices = await world.ask(read_kept_out_choices, KeptOutQuery, LEAD, about=world.body)
        return str(ask_who_is_kept_out(choices, words()))

    assert "only signatory" not in await render()
    await name_officer(world, "secretariat", SIGNATORY)
    assert SIGNATORY not in await offered(world, world.body)
    assert "first appoint a second signatory" in await render()
    await name_officer(world, "signatory", OTHER)
    assert SIGNATORY in await offered(world, world.body)
    assert "only signatory" not in await render()


async def test_a_councils_clerk_is_offered_even_as_its_only_signatory(world):
    await make_board(world, "council")
    await name_officer(world, "secretariat", SIGNATORY)
    assert await world.look(lambda tx: tx.officers(world.body, "signatory")) == (SIGNATORY,)
    assert SIGNATORY in await offered(world, world.body, ANN)


async def test_the_list_takes_nothing_from_a_member(world):
    item = accepted(await add(world, await called(world), title="Her pay", **KEPT)).item
    await name_officer(world, "secretariat", GP)
    await world.do(lambda tx, _: tx.update_item(item, kept_from=f"{GP} {SECRETARY}"), Query, LEAD)
    assert [await reads(world, item, GP), await reads(world, item)] == [True, False]


@pytest.mark.parametrize("is_kept_first", [True, False])
async def test_a_sub_item_is_kept_from_her_whichever_came_first(world, is_kept_first):
    meeting = await called(world, matters="1. Staffing\n2. Flu clinics")
    heading = (await matters(world, meeting))[0].id
    if is_kept_first:
        accepted(await change(world, heading, added=(SECRETARY,)))
    part = accepted(await add(world, meeting, "lead", "1.1 Her grade", confidential="Its own reason")).item
    if not is_kept_first:
        assert await reads(world, part)
        accepted(await change(world, heading, added=(SECRETARY,)))
    assert not await reads(world, part)
    accepted(await change(world, heading, removed=(SECRETARY,)))
    assert await reads(world, part)


async def test_a_public_headings_motion_is_kept_from_her_if_it_covers_her_part(world):
    meeting = await gathered(world, matters="1. Payments\n1.1 Her expenses\n1.2 Hall hire")
    heading, part, _ = (item.id for item in await matters(world, meeting))
    accepted(await change(world, part, added=(SECRETARY,)))
    assert (await put(world, meeting, SECRETARY, heading, covers=(part,))).finding.code == "item-hidden"
    motion = accepted(await put(world, meeting, "lead", heading, covers=(part,))).decision
    assert [await reads(world, motion), await reads(world, motion, GP)] == [False, True]


async def close(world, meeting, by=SECRETARY):
    return await world.do(close_meeting, CloseMeeting, by, meeting=meeting, confirmed=True, write_up=WriteUpAnswers())


async def list_write_ups(world):
    tasks = await world.look(lambda tx: owed_by(tx, tx.body(world.body), world.now, world.now + timedelta(days=30)))
    return [task for task in tasks if task.name == "write-up-item"]


async def gather_without_her(world):
    """Return a meeting that is under way, and its last item, which is kept from the secretary."""
    meeting = await gathered(world)
    item = (await matters(world, meeting))[-1].id
    accepted(await change(world, item, added=(SECRETARY,)))
    return meeting, item


@pytest.mark.parametrize(("second", "asked"), [(OTHER, [OTHER]), ("", [LEAD])], ids=["two secretaries", "one"])
async def test_her_work_goes_to_another_secretary_before_the_chair(world, second, asked):
    if second:
        await name_officer(world, "secretariat", second)
    meeting = await gathered(world)
    item = (await matters(world, meeting))[0].id
    accepted(await change(world, item, added=(SECRETARY,)))
    link = {"item": item, "title": "Scales", "link": "https://example.org/scales"}
    assert isinstance(await world.do(add_paper, AddPaper, asked[0], **link), PaperAdded)
    assert await list_write_ups(world) == []
    for _ in range(2):
        finding = (await close(world, meeting)).finding
        assert (finding.code, list(finding.facts["people"])) == ("write-up-awaited", asked)
    assert [message["to"] for message in await world.parcels("hidden-item-request")] == asked
    tasks = [(task.owners, task.act) for task in await list_write_ups(world)]
    assert tasks == ([] if second else [((LEAD,), "meeting-run")])
    accepted(await world.do(settle_item, SettleItem, asked[0], item=item, outcome=ItemState.DEFERRED))
    assert await list_write_ups(world) == []
    accepted(await close(world, meeting))
    assert await list_write_ups(world) == []
    accepted(await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting))
    accepted(await world.do(correct, Correct, DENTIST, meeting=meeting, words="Item 1 is wrong."))
    assert [message["to"] for message in await world.parcels("minutes-correction")] == asked


async def test_she_can_close_once_the_chair_has_left_notes(world):
    meeting, item = await gather_without_her(world)
    assert isinstance(await close(world, meeting), Refusal)
    await world.do(lambda tx, _: tx.update_item(item, note="It was discussed."), Query, LEAD)
    assert await list_write_ups(world) == []
    accepted(await close(world, meeting))
    assert (await matters(world, meeting))[-1].state is ItemState.DONE


async def test_the_chair_can_say_that_it_was_not_reached(world):
    meeting, _ = await gather_without_her(world)
    accepted(await close(world, meeting, LEAD))
    assert await list_write_ups(world) == []
    assert "No outcome was recorded" not in await read_minutes(world, meeting, GP)


async def read_minutes(world, meeting, reader):
    return repr(current_minutes(await look(world, meeting, reader), words()))


@pytest.mark.parametrize("is_written_up", [True, False])
async def test_a_meeting_does_not_wait_for_officers_who_are_away(world, is_written_up):
    meeting, item = await gather_without_her(world)
    for other in await world.look(lambda tx: unsettled(tx.items(meeting))):
        if other.id != item:
            accepted(await world.do(settle_item, SettleItem, LEAD, item=other.id, outcome=ItemState.DONE))
    officers = await world.look(lambda tx: list_officers(tx, tx.body(world.body)))
    for officer in officers:
        assert list((await close(world, meeting)).finding.facts["people"]) == [officer]
        accepted(await world.do(report_absence, ReportAbsence, officer, body=world.body, target="period"))
    accepted(await close(world, meeting))
    assert "No outcome was recorded" in await read_minutes(world, meeting, GP)
    for reader in (GP, SECRETARY):
        assert "Not reached" not in await read_minutes(world, meeting, reader)

    (task,) = await list_write_ups(world)
    assert (task.owners, task.act) == ((LEAD,), "write-up-item")
    done = {"body": world.body, "duty": task.key}
    assert isinstance(await world.do(say_duty_done, SayDutyDone, SECRETARY, **done), Refusal)
    if is_written_up:
        accepted(await world.do(reopen_meeting, ReopenMeeting, LEAD, meeting=meeting, reason="One item is missing."))
        accepted(await world.do(settle_item, SettleItem, LEAD, item=item, outcome=ItemState.DONE))
        accepted(await close(world, meeting, LEAD))
        assert "No outcome was recorded" not in await read_minutes(world, meeting, GP)
    else:
        accepted(await world.do(say_duty_done, SayDutyDone, LEAD, **done))
    assert await list_write_ups(world) == []


async def test_an_officer_lets_her_back_into_a_vote(world):
    vote = await world.opened(confidential=WHY)
    for person, answer, can_read in ((LEAD, "added", False), (DENTIST, "removed", False), (LEAD, "removed", True)):
        kept_out = KeptOutChange(**{answer: (SECRETARY,)})
        await world.do(change_kept_out, ChangeKeptOut, person, decision=vote, kept_out=kept_out)
        assert await reads(world, vote) is can_read
