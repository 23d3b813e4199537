"""The secretary records an interest that was declared aloud, and the ruling that was given in the room."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import (
    DeclareOnItem,
    RuleOnItem,
    WithdrawInterest,
    declare_on_item,
    rule_on_item,
    withdraw_interest,
)
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.text import words
from bot.views.messages import render
from bot.views.papers.downloads import drawn
from bot.views.papers.minutes import minutes
from bot.views.votes.explanation import render_modal
from storage.facts import ItemConflict
from tests.services.conflicts.helpers.recorded_interests import DENTIST, GP, NATURE, OTHERS, record, start
from tests.services.minutes.stored_world import change
from tests.services.participation.helpers.declared_in_error import assert_verifies
from tests.support.services.meeting_world import LEAD, close, gathered, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, terms_data
from tests.support.services.write_up_world import enter_motion, finish_meeting
from tests.support.views.reading import read


async def read_messages(world, kind):
    sent = {message["to"]: render(kind, None, message["data"], (words(),)) for message in await world.parcels(kind)}
    return {person: (message.text, "\n".join(read(message.blocks))) for person, message in sent.items()}


@pytest.mark.parametrize(
    ("ruling", "base"), [(Ruling.WITHDRAW, 11), (Ruling.SPEAK, 11), (Ruling.TAKE_PART, 12)], ids=str
)
async def test_the_ruling_is_the_chairs_and_applies_to_the_motion(world, tmp_path, ruling, base):
    meeting, item = await start(world)
    recorded = await record(world, item, ruling)
    entry = await world.look(lambda tx: tx.get(ItemConflict, recorded.conflict))
    assert (entry.declared_by, entry.ruling, entry.ruled_by) == (DENTIST, ruling, LEAD)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, OTHERS[:6])
    assert isinstance(await world.vote(decision, "dental"), Refusal) is ruling.recuses
    await close(world, decision)
    outcome = (await world.brief(decision)).outcome
    assert (outcome.needed, outcome.result) == (base // 2 + 1, "carried")
    await assert_verifies(world, tmp_path)


async def test_the_member_and_the_chair_are_told_who_recorded_it_and_can_answer(world):
    _, item = await start(world)
    recorded = await record(world, item)
    ((member, (text, shown)),) = (await read_messages(world, "item-ruled")).items()
    assert member == DENTIST
    assert f"<@{SECRETARY}> recorded that you declared an interest" in text
    assert NATURE not in text
    assert NATURE in shown
    assert "leaving the room" in shown
    ((chair, (_, shown)),) = (await read_messages(world, "item-ruling")).items()
    assert chair == LEAD
    assert f"@{SECRETARY} recorded this. It has the effect of a ruling by you." in shown
    assert (f"@{DENTIST} left the room for the item." in shown, "You ruled" in shown) == (True, False)
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=recorded.conflict, ruling=Ruling.SPEAK))
    assert (await world.do(withdraw_interest, WithdrawInterest, DENTIST, conflict=recorded.conflict)).asked == LEAD


async def test_it_can_be_recorded_days_later(world):
    _, item = await start(world)
    world.now += timedelta(days=2)
    assert (await record(world, item)).ruling is Ruling.WITHDRAW


async def test_without_a_ruling_the_chair_is_asked(world):
    _, item = await start(world)
    recorded = await record(world, item, None)
    assert (recorded.ruling, recorded.asked) == (None, LEAD)
    assert [message["to"] for message in await world.parcels("item-ruling")] == [LEAD]


@pytest.mark.parametrize(
    ("voter", "ruling", "is_recorded"),
    [("dental", Ruling.WITHDRAW, False), ("dental", Ruling.TAKE_PART, True), ("gp", Ruling.WITHDRAW, True)],
)
async def test_a_ruling_that_would_void_a_vote_is_left_to_the_chair(world, voter, ruling, is_recorded):
    meeting, item = await start(world)
    decision = (await put(world, meeting)).decision
    await world.vote(decision, voter)
    assert (await record(world, item, ruling)).ruling is (ruling if is_recorded else None)
    assert [ballot.seat for ballot in await world.look(lambda tx: tx.ballots(decision))] == [voter]


async def test_someone_with_an_interest_records_no_ruling_on_themselves_or_others(world):
    await change(world, lambda tx: tx.appoint(world.body, "gp", SECRETARY))
    _, item = await start(world)
    own, other = await record(world, item, Ruling.TAKE_PART, person=SECRETARY), await record(world, item)
    assert [(result.ruling, result.asked) for result in (own, other)] == [(None, LEAD)] * 2


async def test_only_those_who_run_the_meeting_record_it_and_only_for_someone_present(world):
    meeting, item = await start(world, OTHERS)
    assert isinstance(await record(world, item, person=PEOPLE["pharmacy"], by=GP), Refusal)
    assert list((await record(world, item)).errors) == ["member"]
    assert await world.look(lambda tx: tx.item_conflicts(meeting)) == ()


async def test_the_receipt_for_a_confidential_item_has_none_of_its_words(world):
    _, item = await start(world)
    await change(world, lambda tx: tx.update_item(item, confidential="Contracts"))
    await record(world, item)
    (receipt,) = (await read_messages(world, "item-ruled")).values()
    assert "Winter" not in str(receipt)
    assert NATURE not in str(receipt)


@pytest.mark.parametrize("ruling", [Ruling.WITHDRAW, None], ids=str)
@pytest.mark.parametrize("ticks", [[False], [True], [True, False], [False, True]], ids=str)
async def test_part_one_has_an_interest_in_part_two_only_if_it_was_last_recorded_as_open(world, ruling, ticks):
    meeting, item = await start(world)
    await change(world, lambda tx: tx.update_item(item, confidential="Contracts"))
    accepted(await record(world, item, ruling, is_open=ticks[0]))
    for is_open in ticks[1:]:
        accepted(await record(world, item, is_open=is_open))
    await finish_meeting(world, meeting)
    brief = await look(world, meeting, LEAD)
    part_one, _, part_two = said_in(minutes(brief, words())).partition("Part II (confidential)")
    assert (f"{brief.held['dental']} declared an interest" in part_one) is ticks[-1]
    assert (NATURE in part_one, NATURE in part_two) == (False, True)


@pytest.mark.parametrize("confidential", [None, "Contracts"])
@pytest.mark.parametrize("second", [Ruling.TAKE_PART, Ruling.WITHDRAW], ids=str)
async def test_members_share_a_sentence_only_if_they_declared_and_did_the_same(world, confidential, second):
    meeting, item = await start(world)
    await change(world, lambda tx: tx.update_item(item, confidential=confidential))
    for person, ruling in ((DENTIST, Ruling.TAKE_PART), (GP, second)):
        accepted(await record(world, item, ruling, person, is_open=bool(confidential)))
    await finish_meeting(world, meeting)
    brief = await look(world, meeting, LEAD)
    text, both = said_in(minutes(brief, words())), f"{brief.held['dental']} and {brief.held['gp']}"
    is_same = second is Ruling.TAKE_PART
    assert (f"{both} declared a financial interest" in text, text.count(NATURE)) == (is_same, 1 if is_same else 2)
    assert (f"{both} had an interest" in text, "left the room" in text) == (is_same, not is_same)
    assert "No declarations" not in text


async def test_where_members_decide_it_is_the_members_own_choice(world):
    terms = terms_data()
    terms["conflicts"]["members_decide"] = True
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body
    _, item = await start(world)
    assert isinstance(await record(world, item, None), FieldErrors)
    recorded = await record(world, item)
    assert (await world.look(lambda tx: tx.get(ItemConflict, recorded.conflict))).ruled_by == DENTIST
    assert not await world.parcels("item-ruling")


@pytest.mark.parametrize(
    ("declared", "voters", "expected"),
    [
        ("before", OTHERS, "had an interest and could take no part"),
        ("after", SEATS, "took part in the decision, and declared an interest afterwards. They were not left out"),
        ("after", OTHERS, "declared an interest after the decision, having not voted on it."),
    ],
    ids=["before the vote", "after voting", "after not voting"],
)
async def test_the_minutes_give_the_interest_and_say_truly_whether_the_member_voted(world, declared, voters, expected):
    meeting, item = await start(world)
    if declared == "before":
        assert not (await record(world, item)).is_after_decision
    decision = (await put(world, meeting)).decision
    await world.votes(decision, voters)
    await close(world, decision)
    if declared == "after":
        assert (await record(world, item)).is_after_decision
    brief = await look(world, meeting, LEAD)
    text = said_in(minutes(brief, words()))
    assert f"{brief.held['dental']} declared a financial interest" in text
    assert f"{brief.held['dental']} {expected}" in text
    assert ("could take no part" in text) is (declared == "before")
    assert "No interests were declared" not in text
    assert (await world.brief(decision)).outcome.votes_for == len(voters)


@pytest.mark.parametrize("first", ["own declaration", "no ruling", "wrong ruling"])
async def test_recording_it_again_gives_the_same_interest_its_ruling(world, first):
    meeting, item = await start(world)
    if first == "own declaration":
        accepted(await world.do(declare_on_item, DeclareOnItem, DENTIST, item=item, kind="personal", nature="Kin"))
    else:
        await record(world, item, Ruling.WITHDRAW if first == "wrong ruling" else None)
    assert (await record(world, item, Ruling.TAKE_PART)).was_declared
    (entry,) = await world.look(lambda tx: tx.item_conflicts(meeting))
    assert (entry.ruling, entry.ruled_by) == (Ruling.TAKE_PART, LEAD)
    assert (await world.parcels("item-ruled"))[-1]["data"]["ruling"] == "take-part"
    accepted(await world.vote((await put(world, meeting)).decision, "dental"))


async def test_she_cannot_replace_a_ruling_that_the_chair_gave_in_quorate(world):
    meeting, item = await start(world)
    recorded = await record(world, item, Ruling.TAKE_PART)
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=recorded.conflict, ruling=Ruling.WITHDRAW))
    assert (await record(world, item, Ruling.TAKE_PART)).errors["member"].code == "interest-recorded-already"
    assert [entry.ruling for entry in await world.look(lambda tx: tx.item_conflicts(meeting))] == [Ruling.WITHDRAW]


async def test_a_chair_who_left_the_room_is_not_minuted_as_ruled_out_by_the_secretary(world):
    meeting, item = await start(world)
    await record(world, item, person=LEAD)
    brief = await look(world, meeting, LEAD)
    assert f"{brief.held['lead']} chose to withdraw." in said_in(minutes(brief, words()))


async def test_only_someone_elses_interest_can_be_recorded_without_a_description(world, tmp_path):
    meeting, item = await start(world)
    facts = {"item": item, "kind": "financial", "nature": " ", "ruling": Ruling.WITHDRAW}
    refused = await world.do(record_interest, RecordInterest, LEAD, person=LEAD, **facts)
    assert refused.errors["nature"].code == "nature-empty"
    accepted(await world.do(record_interest, RecordInterest, SECRETARY, person=DENTIST, **facts))
    brief = await look(world, meeting, SECRETARY)
    withheld = replace(brief, items=tuple(entry.withhold_natures(lambda _: False) for entry in brief.items))
    for shown in (brief, withheld):
        assert re.search(r"declared a financial interest in item \d+\. ", said_in(minutes(shown, words())))
        assert re.search(r"fuddiant ariannol yn eitem \d+\. ", said_in(minutes(shown, words("cy"))))
    await assert_verifies(world, tmp_path)


async def test_an_interest_needs_no_type_and_staying_is_not_speaking(either):
    meeting = await gathered(either)
    item = (await matters(either, meeting))[0].id
    facts = {"item": item, "person": DENTIST, "kind": "", "nature": "", "ruling": Ruling.SPEAK}
    await either.do(record_interest, RecordInterest, SECRETARY, **facts)
    motion = await enter_motion(either, meeting)
    await finish_meeting(either, meeting)
    text = said_in(minutes(await look(either, meeting), words()))
    assert "declared an interest in item 3, and stayed but did not vote." in text
    assert "type not stated" in str(render_modal(await either.brief(motion), words()))
    register = await either.ask(document, DocumentQuery, SECRETARY, document=Document.INTERESTS, body=either.body)
    assert "unstated" not in str(drawn(register, words()))
