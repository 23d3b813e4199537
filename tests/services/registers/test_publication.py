"""An interest is published only after its member has had notice, and never while they withhold its details."""

from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.imports.earlier import lines_in
from bot.jobs.periodic import sweep
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    DeclareOnItem,
    declare_conflict,
    declare_on_item,
)
from bot.services.imports.record_imports import PreviewQuery, TakeEarlier, preview_earlier, take_earlier
from bot.services.interests.declarations import (
    ChangeInterest,
    DeclareInterest,
    EndInterest,
    change_interest,
    declare_interest,
    end_interest,
)
from bot.services.interests.publication import (
    BodyRequest,
    WithholdInterest,
    is_publishable,
    lapse_notices,
    load_own_interests,
    withhold_interest,
)
from bot.services.registers.public_site import preview_site
from bot.text import words
from bot.views.papers import registers
from bot.views.papers.downloads import drawn
from storage.facts import Body
from tests.services.registers.helpers.publication import deliver, start
from tests.support.services.meeting_world import LEAD, gathered, matters
from tests.support.services.meetings.following import carried
from tests.support.services.world import PEOPLE, SECRETARY, Query, refused
from tests.support.services.write_up_world import audit

GP, NATURE, WEEK = PEOPLE["gp"], "My daughter is a service user", timedelta(days=7)
WITHHELD, PENDING = "Declared, details withheld", "Declared, not yet published"


async def declare(world, **changes):
    facts = {"body": world.body, "kind": "personal", "nature": NATURE, "organisation": "Mind", **changes}
    return (await world.do(declare_interest, DeclareInterest, GP, **facts)).interest


async def published(world):
    facts = {"document": Document.INTERESTS, "body": world.body, "readers": Readers.PUBLIC, "owed": True}
    return str(drawn(await world.ask(document, DocumentQuery, **facts), words()).sheets[0].rows)


async def recipients(world, kind):
    return sorted(message["to"] for message in await world.parcels(kind))


async def test_starting_tells_the_channel_and_every_member_once(world):
    await declare(world)
    await start(world)
    await start(world)
    await sweep(world.store)
    assert len(await world.parcels("publishing-started")) == 1
    notices = {message["to"]: message["data"]["count"] for message in await world.parcels("publication-notice")}
    assert notices == {person: int(person == GP) for person in PEOPLE.values()}
    assert await recipients(world, "publication-notice") == sorted(PEOPLE.values())


@pytest.mark.parametrize(("wait", "is_shown"), [(WEEK - timedelta(seconds=1), False), (WEEK, True), (2 * WEEK, True)])
async def test_an_interest_appears_a_week_after_the_notice(either, wait, is_shown):
    await declare(either)
    either.now += 4 * WEEK
    await start(either)
    either.now += wait
    rows = await published(either)
    assert (NATURE in rows, "Mind" in rows, PENDING not in rows) == (is_shown,) * 3


@pytest.mark.parametrize(("wait", "is_shown"), [(WEEK - timedelta(seconds=1), False), (WEEK, True)])
async def test_the_week_starts_when_a_late_notice_is_first_delivered(either, wait, is_shown):
    await declare(either)
    await either.do(set_public, SetPublic, SECRETARY, body=either.body, public=True)
    either.now += 2 * WEEK
    await deliver(either)
    either.now += wait
    assert (NATURE in await published(either)) == is_shown
    keys = [message["key"] for message in await either.parcels("publication-notice")]
    await either.store.run(lambda tx, _: [tx.redraw(key=key) for key in keys] and None, Query(act=either.act("", "")))
    await deliver(either)
    assert (NATURE in await published(either)) == is_shown


async def test_a_notice_that_was_dropped_without_being_posted_does_not_count(world):
    await declare(world)
    await world.do(set_public, SetPublic, SECRETARY, body=world.body, public=True)
    while messages := await world.store.claim(100, world.now, 60):
        for message in messages:
            await world.store.mark_sent(message, "", "")
    world.now += 2 * WEEK
    assert NATURE not in await published(world)


async def test_a_notice_delivered_since_the_backup_counts_from_the_restore(either):
    await declare(either)
    await either.do(set_public, SetPublic, SECRETARY, body=either.body, public=True)
    either.now += 2 * WEEK
    (key,) = [message["key"] for message in await either.parcels("publication-notice") if message["to"] == GP]
    await either.do(lambda tx, _: tx.relocate_message(key, "D1", "1.1"), Query, SECRETARY)
    assert NATURE not in await published(either)
    either.now += WEEK
    assert NATURE in await published(either)


async def test_an_interest_stays_off_the_site_if_its_notice_never_arrives(world):
    await declare(world)
    await world.do(set_public, SetPublic, SECRETARY, body=world.body, public=True)
    for message in await world.store.claim(100, world.now, 60):
        await world.store.dead_letter(message, "account_inactive")
    world.now += 2 * WEEK
    assert NATURE not in await published(world)


async def test_a_committee_that_published_before_the_upgrade_tells_its_members_first(world):
    await declare(world)
    await world.do(lambda tx, _: tx.update(Body, world.body, public=True), Query, SECRETARY)
    world.now += 2 * WEEK
    assert NATURE not in await published(world)
    await sweep(world.store)
    await deliver(world)
    assert await recipients(world, "publication-notice") == [GP]
    assert NATURE not in await published(world)
    world.now += WEEK
    assert NATURE in await published(world)


async def test_no_one_gets_a_notice_while_publishing_is_off(world):
    await declare(world)
    await sweep(world.store)
    assert await world.parcels("publication-notice") == []


async def test_withheld_details_stay_off_the_site_even_after_the_interest_is_changed(either):
    interest = await declare(either)
    await start(either)
    await either.do(withhold_interest, WithholdInterest, GP, interest=interest)
    changed = await either.do(change_interest, ChangeInterest, GP, interest=interest, kind="personal", nature=NATURE)
    for withheld, expected in ((True, WITHHELD), (False, NATURE)):
        await either.do(withhold_interest, WithholdInterest, GP, interest=interest, withheld=withheld)
        if not withheld:
            await either.do(withhold_interest, WithholdInterest, GP, interest=changed.interest, withheld=False)
        await sweep(either.store)
        await deliver(either)
        either.now += WEEK
        rows = await published(either)
        assert [text for text in (WITHHELD, NATURE) if text in rows] == [expected]
    assert await either.parcels("details-withheld") == []


async def import_interest(world, since):
    sheets = {"Interests": [["Name", "Type", "Interest", "Since"], [GP, "Personal", NATURE, since]]}
    preview = await world.ask(preview_earlier, PreviewQuery, SECRETARY, body=world.body, lines=lines_in(sheets))
    answers = {question.key: "correct" for question in preview.review.questions}
    await world.do(take_earlier, TakeEarlier, SECRETARY, body=world.body, sheets=lines_in(sheets, answers))


@pytest.mark.parametrize(("withheld", "expected"), [(True, WITHHELD), (False, NATURE)])
@pytest.mark.parametrize("change", ["workbook", "last day"])
async def test_a_new_version_of_an_imported_interest_is_withheld_if_it_was(world, tmp_path, change, withheld, expected):
    await import_interest(world, "1 May 2020")
    (first,) = await world.look(lambda tx: tx.interests(world.body))
    await start(world)
    await world.do(withhold_interest, WithholdInterest, GP, interest=first.id, withheld=withheld)
    if change == "workbook":
        await import_interest(world, "1 May 2021")
    else:
        await world.do(end_interest, EndInterest, GP, interest=first.id, ends_on="2027-12-31")
    (second,) = await world.look(lambda tx: tx.interests(world.body))
    assert (second.replaces, bool(second.earlier)) == (first.id, change == "workbook")
    await sweep(world.store)
    await deliver(world)
    world.now += WEEK
    rows = await published(world)
    assert [text for text in (WITHHELD, NATURE) if text in rows] == [expected]
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize(
    ("readers", "expected"),
    [
        (Readers.OUTSIDE, "name seat rulings"),
        (Readers.PUBLIC, "name seat kind interest organisation from until declared_on"),
    ],
)
async def test_a_column_that_is_inserted_does_not_reach_other_readers(world, monkeypatch, readers, expected):
    facts = {"document": Document.INTERESTS, "body": world.body, "readers": readers, "owed": True}
    brief = await world.ask(document, DocumentQuery, **facts)
    (before,) = drawn(brief, words()).sheets
    assert [column.key for column in before.columns] == expected.split()
    monkeypatch.setattr(registers, "INTERESTS", (("status", 20, "text"), *registers.INTERESTS))
    assert drawn(brief, words()).sheets == (before,)


async def test_withholding_published_details_asks_the_secretary_to_publish_again(world):
    interest = await declare(world)
    await start(world)
    world.now += WEEK
    for person in (LEAD, SECRETARY):
        refused(await world.do(withhold_interest, WithholdInterest, person, interest=interest), "not-your-interest")
    assert NATURE in await published(world)
    await world.do(withhold_interest, WithholdInterest, GP, interest=interest)
    assert NATURE not in await published(world)
    assert await recipients(world, "details-withheld") == [SECRETARY]


@pytest.mark.parametrize(("days", "is_shown"), [(1, True), (183, True), (184, False)])
async def test_an_interest_is_listed_for_half_a_year_after_it_ends(world, days, is_shown):
    interest = await declare(world)
    await start(world)
    world.now += WEEK
    await world.do(end_interest, EndInterest, GP, interest=interest)
    world.now += timedelta(days=days)
    assert (NATURE in await published(world)) == is_shown


async def test_interests_in_matters_follow_the_same_rule_and_confidential_ones_are_never_offered(world):
    vote = await world.opened()
    await world.do(declare_conflict, DeclareConflict, GP, decision=vote, kind="financial", nature="In the vote")
    open_item, private_item = await matters(world, await gathered(world))
    await world.do(keep_confidential, KeepConfidential, LEAD, item=private_item.id, reason="Staffing")
    for item, nature in ((open_item, "In Part I"), (private_item, "In Part II")):
        await world.do(declare_on_item, DeclareOnItem, GP, item=item.id, kind="financial", nature=nature)
    await start(world)
    own = await world.ask(load_own_interests, BodyRequest, GP, body=world.body)
    ids = {entry.declaration.nature: entry.declaration.id for entry in own.interests}
    assert ids.keys() == {"In the vote", "In Part I"}
    assert await world.ask(load_own_interests, BodyRequest, LEAD, body=world.body) is None
    await world.do(withhold_interest, WithholdInterest, GP, interest=ids["In the vote"])
    world.now += WEEK
    assert await world.look(lambda tx: [nature for nature in ids if is_publishable(tx, ids[nature])]) == ["In Part I"]


async def test_the_preview_lists_what_is_to_follow_and_is_for_officers_only(world):
    await declare(world)
    hidden = await declare(world, nature="A private matter")
    await world.do(withhold_interest, WithholdInterest, GP, interest=hidden)
    preview = await world.ask(preview_site, BodyRequest, SECRETARY, body=world.body)
    assert [entry.declaration.nature for entry in preview.pending] == [NATURE]
    refused(await world.ask(preview_site, BodyRequest, GP, body=world.body), "not-in-charge")


@pytest.mark.parametrize(("readers", "is_told"), [(Readers.MEMBERS, True), (Readers.PUBLIC, False)])
async def test_the_public_is_not_told_not_to_spend(world, readers, is_told):
    await start(world)
    facts = {"document": Document.NOTICE, "body": world.body, "about": await carried(world), "readers": readers}
    text = said_in(drawn(await world.ask(document, DocumentQuery, owed=True, **facts), words()))
    assert ("Do not spend until this is signed." in text) is is_told
    assert "to sign by" in text


async def test_after_a_notice_lapses_the_member_has_another_week(world):
    await declare(world)
    await start(world)
    await deliver(world)
    world.now += WEEK
    assert NATURE in await published(world)
    await world.do(lambda tx, _: lapse_notices(tx, world.body), Query, SECRETARY)
    assert NATURE not in await published(world)
    await sweep(world.store)
    await deliver(world)
    world.now += WEEK - timedelta(minutes=1)
    assert NATURE not in await published(world)
    world.now += timedelta(minutes=1)
    assert NATURE in await published(world)
