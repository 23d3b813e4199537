"""After an upgrade, a committee's officers are asked once about what earlier releases could have got wrong."""

from dataclasses import dataclass

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.decisions.confidentiality import Disclose, disclose
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import saved
from bot.upgrades.records import KIND
from storage.facts import Act, Draft
from tests.services.decisions.helpers.signatories import names
from tests.support.services.bodies.founding import ready
from tests.support.services.decisions.spending import start
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, add, called, gathered, matters
from tests.support.services.planning import call_planning_meeting
from tests.support.services.running.own_terms import where
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import OTHER, SECRETARY
from tests.support.services.write_up_world import MEMBERS, enter_motion, finish_meeting
from tests.support.upgrades import finish_upgrade, run_upgrade


@dataclass(frozen=True)
class Write:
    act: Act


async def write(world, change):
    await world.do(lambda tx, _: bool(change(tx)), Write, SECRETARY, request="")


async def upgrade(world):
    """Run the step, and return what the secretary reads."""
    await run_upgrade(world.store, "records")
    return await Inbox(world, KIND).texts(SECRETARY)


async def set_up(world, *, is_listed):
    draft = await ready(world)
    if is_listed:
        await write(
            world, lambda tx: saved(tx, tx.get(Draft, draft), listed=None, officers=tx.get(Draft, draft).officers)
        )
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    world.body = (await world.do(answer_draft, AnswerDraft, LEAD, draft=draft, activate=True)).body


async def test_officers_are_asked_once_about_the_voters_from_a_pasted_list(either):
    await set_up(either, is_listed=True)
    (text,) = await upgrade(either)
    assert "Check the records of North Cluster" in text
    assert "Voting members: @U01 and @U02." in text
    assert sorted(message["to"] for message in await either.parcels(KIND)) == sorted([LEAD, SECRETARY])


async def test_no_one_is_asked_if_the_members_were_picked(world):
    await set_up(world, is_listed=False)
    assert await upgrade(world) == []


async def test_no_one_is_asked_about_a_committee_that_is_newer_than_the_upgrade(world):
    await set_up(world, is_listed=True)
    await finish_upgrade(world.store)
    assert await world.parcels(KIND) == []


async def test_the_organisations_that_vote_are_listed(world):
    await call_planning_meeting(world)

    def log_a_list(tx):
        tx.log(world.body, "setup:draft:changed", {"draft": "D1", "parts": ["listed", "officers", "seats"]})
        tx.log(world.body, "setup:draft:answered", {"draft": "D1", "activated": True})

    await write(world, log_a_list)
    (text,) = await upgrade(world)
    terms = await world.look(lambda tx: tx.terms(tx.body(world.body).terms))
    assert "Organisations that vote:" in text
    assert all(terms.organisations[unit] in text for unit in terms.units)


@pytest.mark.parametrize("is_parent", [False, True])
async def test_a_signatory_is_listed_if_an_unrelated_committee_appointed_them(world, is_parent):
    people = {"seats": {"lead": "U71"}, "attendees": {}, "officers": {}, "meetings": ()}
    await world.adopt(key="pcpg", name="Planning Group", channel="C0PCPG", **people)
    accepted(await names(world, "U71"))
    if not is_parent:
        await world.do(name_parent, NameParent, LEAD, body=world.body, parent="", name="Powys Group", email="")
    listed = [f"@{OTHER}" in text for text in await upgrade(world)]
    assert listed == ([] if is_parent else [True])


async def test_public_business_that_followed_from_confidential_business_is_listed_without_its_words(world):
    await where(world)
    meeting = await gathered(world, MEMBERS, matters="Nurse Pangolin")
    item = (await matters(world, meeting))[0].id
    motion = await enter_motion(world, meeting, by=LEAD, text="That Nurse Pangolin be dismissed.")
    await finish_meeting(world, meeting)
    later = await called(world, kind="ordinary", date="2027-02-04", matters="")
    rescind = {"title": "Keep Pangolin", "text": "That Pangolin stays.", "amount": "", "decision_class": "ordinary"}
    vote = await start(world, after=motion, rescinds=True, **rescind)
    preset = "That decision talks-2026-1 (That Nurse Pangolin be dismissed.) is rescinded."
    accepted(await add(world, later, title="Think again", words=preset))
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing"))
    accepted(await world.do(disclose, Disclose, LEAD, decision=vote))
    (text,) = await upgrade(world)
    assert "followed from confidential business: talks-2026-2 and item " in text
    assert "4\N{NO-BREAK SPACE}Feb\N{NO-BREAK SPACE}2027" in text
    assert "Pangolin" not in text
