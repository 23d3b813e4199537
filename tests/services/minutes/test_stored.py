"""What is approved is the draft that members were sent, and it reads the same from then on."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.documents.model.kept import alike, said_in
from bot.handlers.core.meeting_answers import answer_and_store
from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.erasure import Erase, erase
from bot.services.briefs.meeting import told_to
from bot.services.checks.visibility import Readers
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.documents.downloads import OfferQuery, offered
from bot.services.interests.publication import WithholdInterest, withhold_interest
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.actions import FinishAction, finish_action
from bot.services.minutes.corrections import AnswerCorrection, Correct, correct
from bot.services.minutes.minutes import approve_minutes
from bot.services.minutes.stored import Erasure, erase_from_minutes, find_stored, list_stored, load_copy
from bot.text import words
from bot.views.minutes.minutes import minutes_blocks
from bot.views.papers import minutes as layout
from bot.views.papers.stored_minutes import current_minutes
from storage.queries.log import _COMMIT_TEXT
from tests.services.conflicts.denying import by_the_secretary, says
from tests.services.minutes.stored_world import (
    DENTIST,
    DISPUTE_NOTE,
    GP,
    NATURE,
    NURSE,
    OPEN_NOTE,
    STAFFING_NOTE,
    Held,
    approve,
    approved_meeting,
    begin_next_meeting,
    change,
    hold_meeting,
    read,
    read_every_edition,
    send,
    text,
)
from tests.services.registers.helpers.publication import start as start_publishing
from tests.support.services.bodies.budgets import YEAR
from tests.support.services.meeting_world import LEAD, gathered, look, matters, put
from tests.support.services.world import CHANNEL, SEATS, SECRETARY, refused
from tests.support.upgrades import run_upgrade

ERASED = "[Erased: by request]"


async def rename(world, person, name):
    await change(world, lambda tx: tx.put_person(replace(tx.person(person), name=name)))


async def erase_words(world, typed):
    facts = {"body": world.body, "words": typed, "person": "", "reason": "by request", "instead": ERASED}
    return await world.do(erase, Erase, SECRETARY, **facts)


async def list_all_stored_text(world):
    """Return everything that can still be unpacked, superseded drafts included."""

    def unpack(tx):
        editions = [edition for stored in list_stored(tx, world.body) for edition in stored.editions]
        copies = filter(None, (load_copy(tx, key) for edition in editions for key in edition.hashes.values()))
        return "\n".join(f"{said_in(copy.unpack())} {copy.natures}" for copy in copies)

    return await world.look(unpack)


async def test_approved_minutes_read_the_same_after_the_record_and_the_layout_change(either, monkeypatch):
    held = await approved_meeting(either)
    before = await read_every_edition(either, held)
    page = minutes_blocks(await look(either, held.meeting, LEAD), words("en"))
    assert before["public", "en"].status.startswith("Approved on")

    either.now += timedelta(days=365)
    await rename(either, NURSE, "Ieuan Mostyn-Rees")
    await either.do(finish_action, FinishAction, NURSE, action=held.action)
    await change(either, lambda tx: tx.update_item(held.open_item, note="Members objected strongly."))
    await change(either, lambda tx: tx.checkpoint(either.body))
    monkeypatch.delattr(layout, "minutes")

    assert await read_every_edition(either, held) == before
    assert minutes_blocks(await look(either, held.meeting, LEAD), words("en")) == page
    assert "user_id" not in str(page), "Slack would show today's name"


async def test_what_is_approved_is_the_draft_that_was_sent(world):
    held = await hold_meeting(world)
    await send(world, held)
    draft = await read(world, held, SECRETARY)
    await rename(world, NURSE, "Ieuan Mostyn-Rees")
    await change(world, lambda tx: tx.update_item(held.open_item, note="Members objected strongly."))
    assert await read(world, held, SECRETARY) == draft
    await approve(world, held)  # The action is overdue by now.

    approved = await text(world, held, SECRETARY)
    assert OPEN_NOTE in approved
    assert [word for word in ("Mostyn-Rees", "objected", "Late", "Draft", "DRAFT") if word in approved] == []


@pytest.mark.parametrize("language", ["en", "cy"])
async def test_the_approved_draft_is_laid_out_like_minutes_that_are_approved(world, language):
    held = await hold_meeting(world)
    await world.do(finish_action, FinishAction, NURSE, action=held.action)
    await send(world, held)
    await approve(world, held)
    brief = await look(world, held.meeting)
    stored, fresh = current_minutes(brief, words(language)), layout.minutes(brief, words(language))
    assert said_in(replace(stored, parts=stored.parts[:-1])) == said_in(fresh)


async def test_an_accepted_correction_is_in_the_approved_text_and_an_open_one_is_beneath_the_draft(world):
    held = await hold_meeting(world)
    await send(world, held)
    await world.do(correct, Correct, DENTIST, meeting=held.meeting, words="It was the library.")
    assert "It was the library." in (await text(world, held, SECRETARY, part_two=True)).partition("Recorded since")[2]
    (asked,) = (await look(world, held.meeting, SECRETARY)).corrections
    answer = {"correction": asked.id, "taken": True, "notes": {held.open_item: "The library is free."}}
    await world.do(answer_and_store, AnswerCorrection, SECRETARY, meeting=held.meeting, **answer)
    await change(world, lambda tx: tx.update_item(held.open_item, note="Members objected strongly."))
    await approve(world, held)
    assert "The library is free." in await text(world, held, readers=Readers.PUBLIC)


@pytest.mark.parametrize("confidential", [True, False])
async def test_the_approved_text_has_every_correction_with_its_answer_and_is_otherwise_as_sent(world, confidential):
    async def request(typed, **answer):
        world.now += timedelta(minutes=1)
        await world.do(correct, Correct, DENTIST, meeting=held.meeting, words=typed)
        if answer:
            asked = (await look(world, held.meeting, SECRETARY)).corrections[-1]
            await world.do(
                answer_and_store, AnswerCorrection, SECRETARY, meeting=held.meeting, correction=asked.id, **answer
            )

    held = await hold_meeting(world, confidential=confidential)
    await send(world, held)
    await request("I left early.", taken=False, words="You stayed.")
    draft = await text(world, held, SECRETARY, part_two=True)
    assert "You stayed." in draft.partition("Recorded since")[2]
    await request("It was the library.", taken=True)
    await change(world, lambda tx: tx.update_item(held.open_item, note="Members objected strongly."))
    await request("It cost more.", taken=False, words="The invoice says not.")
    await request("I spoke twice.")
    following = await approve(world, held)

    approved = await text(world, held, SECRETARY, part_two=True)
    assert "The invoice says not." in approved
    assert "I spoke twice. Not answered before the minutes were approved." in approved
    assert [word for word in ("Not yet answered", "objected", "Recorded since") if word in approved] == []
    assert approved.count("Signed (Lead):") == 1 + confidential
    assert "invoice" not in await text(world, held, readers=Readers.PUBLIC)
    assert ("invoice" in await text(world, held, SECRETARY)) is not confidential
    assert ", as amended, as a true record." in said_in(layout.minutes(await look(world, following), words("en")))


async def test_each_reader_gets_only_the_confidential_items_that_they_may_read(world):
    held = await approved_meeting(world)
    secrets = (DISPUTE_NOTE, "Ring the solicitor", STAFFING_NOTE)
    expected = {"both parts": secrets, "ruled out": (STAFFING_NOTE,)}
    for (reader, _), paper in (await read_every_edition(world, held)).items():
        assert OPEN_NOTE in said_in(paper)
        assert tuple(secret for secret in secrets if secret in said_in(paper)) == expected.get(reader, ()), reader
    full = await look(world, held.meeting, SECRETARY)
    assert STAFFING_NOTE in str(minutes_blocks(full, words("en")))
    assert STAFFING_NOTE not in str(minutes_blocks(await world.look(lambda tx: told_to(tx, full, "")), words("en")))


async def test_an_item_that_is_made_confidential_afterwards_is_not_given_out(world):
    held = await approved_meeting(world)
    await world.do(keep_confidential, KeepConfidential, LEAD, item=held.open_item, reason="Legal advice")
    refused(await read(world, held, readers=Readers.PUBLIC), "minutes-now-confidential")
    assert OPEN_NOTE in await text(world, held, SECRETARY, part_two=True)


async def test_an_item_that_is_made_confidential_in_the_draft_is_approved_as_confidential(world):
    held = await hold_meeting(world, confidential=False)
    await send(world, held)
    await world.do(keep_confidential, KeepConfidential, LEAD, item=held.open_item, reason="Legal advice")
    await approve(world, held)
    public = await text(world, held, readers=Readers.PUBLIC)
    assert (OPEN_NOTE in public, STAFFING_NOTE in public) == (False, True)


@pytest.mark.parametrize("damage", ["deleted", "replaced"])
async def test_a_copy_that_does_not_match_its_logged_hash_is_refused(world, damage):
    held = await approved_meeting(world)

    def alter(tx):
        part_one = find_stored(tx, world.body, held.meeting).editions[0]
        english, welsh = part_one.hashes["en"], tx.text_of(part_one.hashes["cy"])
        ((_, salt, _),) = tx.texts_behind([english])
        tx.forget_text(english)
        if damage == "replaced":
            tx._link.change(_COMMIT_TEXT, team=tx.team, commitment=english, salt=salt, words=welsh)

    await change(world, alter)
    refused(await read(world, held, SECRETARY), "minutes-altered")
    page = str(minutes_blocks(await look(world, held.meeting), words("en")))
    assert ("has been altered" in page, OPEN_NOTE in page) == (True, False)


async def test_a_released_caller_still_approves_the_stored_draft(world):
    held = await hold_meeting(world)
    await send(world, held)
    await approve(world, held, approve_minutes)
    await change(world, lambda tx: tx.update_item(held.open_item, note="Members objected strongly."))
    before = await read(world, held, SECRETARY)
    assert (before.status.startswith("Approved on"), OPEN_NOTE in said_in(before)) == (True, True)
    stores = (await world.events()).count("record:minutes:stored")
    await run_upgrade(world.store, "minutes")
    assert (await world.events()).count("record:minutes:stored") == stores + 1
    assert alike(await read(world, held, SECRETARY), before)


async def test_an_erasure_removes_only_its_words_says_so_and_logs_the_new_hashes(either):
    held = await approved_meeting(either)
    before = await read_every_edition(either, held)
    logged = (await either.events()).count("record:minutes:stored")
    assert "Hafan Care" in await list_all_stored_text(either)
    await erase_words(either, "Hafan Care")

    after = await read_every_edition(either, held)
    assert {name for name, language in before if before[name, language] != after[name, language]} == {"both parts"}
    kept, _, postscript = said_in(replace(after["both parts", "en"], marking="")).partition("Recorded since")
    assert said_in(before["both parts", "en"].parts).replace("Hafan Care", ERASED) in kept
    assert "erased from these minutes" in postscript
    assert "Hafan Care" not in await list_all_stored_text(either)
    assert (await either.events()).count("record:minutes:stored") == logged + 1


async def test_a_person_is_erased_under_the_name_that_the_minutes_give_them(world):
    await rename(world, DENTIST, "Dewi Samuel")
    held = await approved_meeting(world)
    await rename(world, DENTIST, "Dewi Samuel-Jones")
    erasure = Erasure(instead=ERASED, person=DENTIST, name="Dewi Samuel-Jones", interests=True)
    await change(world, lambda tx: erase_from_minutes(tx, world.body, erasure))
    stored = await list_all_stored_text(world)
    assert ("Dewi" in stored, "trustee" in stored) == (False, False)
    assert OPEN_NOTE in await text(world, held, GP)


async def test_an_unsent_draft_is_still_offered_to_the_secretary_after_the_next_meeting(world):
    held = await hold_meeting(world)
    await begin_next_meeting(world)
    world.now += timedelta(hours=1)
    for person, expected in ((SECRETARY, [held.meeting]), (GP, [])):
        offers = await world.ask(offered, OfferQuery, person, channel=CHANNEL)
        assert [offer.about for offer in offers if offer.document == "minutes"] == expected


async def test_approved_minutes_are_offered_during_and_after_the_meeting_that_approved_them(world):
    async def list_minutes(person):
        offers = await world.ask(offered, OfferQuery, person, channel=CHANNEL)
        return [offer.about for offer in offers if offer.document == "minutes"]

    held = await hold_meeting(world)
    await send(world, held)
    following = await approve(world, held)
    world.now += timedelta(hours=1)
    assert await list_minutes(GP) == [held.meeting]
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=following, confirmed=True)
    assert await list_minutes(GP) == [held.meeting]
    assert await list_minutes(SECRETARY) == [following, held.meeting]
    assert await list_minutes("U-STRANGER") == []


async def test_a_later_dispute_is_noted_beneath_the_stored_text(world):
    decision = await by_the_secretary(world)
    held = Held((await world.look(lambda tx: tx.tabled(decision))).meeting, "", "", decision, "")
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=held.meeting, confirmed=True)
    await send(world, held)
    draft = await read(world, held, SECRETARY)
    assert (await says(world, decision, "gp", words="I was against it.")).disputed
    disputed = await read(world, held, SECRETARY)
    text_before, _, postscript = said_in(disputed.parts).partition("Recorded since")
    assert said_in(draft.parts[:-1]) in text_before
    assert "dispute" in postscript.lower()


async def test_the_nature_of_an_interest_is_public_only_while_it_may_be_published(world):
    async def list_readers_of_nature():
        editions = await read_every_edition(world, held)
        assert not any("OFINTEREST" in said_in(paper) for paper in editions.values())
        return {reader for (reader, _), paper in editions.items() if NATURE in said_in(paper)}

    held = await approved_meeting(world)
    members = {"part one", "both parts", "ruled out"}
    assert await list_readers_of_nature() == members
    await start_publishing(world)
    world.now += timedelta(days=7)
    assert await list_readers_of_nature() == {*members, "outside", "public"}
    await world.do(withhold_interest, WithholdInterest, DENTIST, interest=held.interest)
    assert await list_readers_of_nature() == members
    assert "(details withheld)" in await text(world, held, readers=Readers.PUBLIC)


async def test_a_confidential_cost_is_only_for_those_who_may_know_it_and_no_balance_reveals_it(world):
    await world.do(enter_budget, EnterBudget, SECRETARY, body=world.body, amount="20,000", **YEAR)
    meeting = await gathered(world, SEATS[1:], matters="Contract dispute\nStaffing")
    items = [item.id for item in await matters(world, meeting)]
    for item in items:
        await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Commercially sensitive")
    declared = await world.do(declare_on_item, DeclareOnItem, GP, item=items[0], kind="personal", nature="A director")
    await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    (budget,) = await world.look(lambda tx: tx.budgets(world.body))
    spending = {"decision_class": "financial", "amount": "6,000", "consensus": "agreed", "budget": budget.id}
    assert (await put(world, meeting, item=items[0], **spending)).result == "carried"
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    held = Held(meeting, "", "", "", "")
    await send(world, held)
    await approve(world, held)
    editions = await read_every_edition(world, held)
    assert {reader for (reader, _), paper in editions.items() if "£6,000" in said_in(paper)} == {"both parts"}
    assert not any("£14,000" in said_in(paper) for paper in editions.values())
