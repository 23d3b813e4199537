"""A list of people or a file of committees seats someone who isn't in Slack by their name and email address."""

import re

import pytest

from bot.services.bodies.adoption import AdoptBody, Adopted, adopt_body
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.imports.member_lists import read_roster
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import DropDraft, drop_draft
from storage.facts import Draft, PersonKind
from tests.services.imports.helpers.listed import pasted, take
from tests.services.imports.helpers.rosters import FOLK, TERMS, person, read, society
from tests.support.services.bodies.founding import ready
from tests.support.services.meeting_world import LEAD, begun
from tests.support.services.world import COLLEAGUE, FILL, SECRETARY, Query, terms_data

ANN = "Ann Lee <ann@example.org>"
NAMES_ANN = re.compile("Ann Lee|ann@")


def codes(roster):
    return {name: finding.code for name, finding in roster.wrong.items()}


@pytest.mark.parametrize(
    "row",
    [
        "dental;Ann Lee;ann@example.org",
        "dental;Ann Lee <Ann@Example.org>;",
        "dental;Lee, Ann;mailto:ann@example.org",
        "dental;Ann Lee, BDS;ann@example.org",
        "dental;Ann  Lee (she/her);ann@example.org",
    ],
)
def test_a_member_who_is_not_in_slack_is_seated_by_email_and_one_who_is_keeps_the_account(row):
    roster = read(f"Role;Name;Email\nlead;Carys Llewellyn;carys@example.org\n{row}")
    assert (codes(roster), roster.seats) == ({}, {"lead": "U1", "dental": ANN})


@pytest.mark.parametrize(
    ("row", "code"),
    [
        ("dental,Vacant,dental@example.org", "row-person-outside"),
        ("dental,U0GONE,dental@example.org", "row-person-outside"),
        ("dental,Rodri Pugh,rhodri@example.org", "row-person-unknown"),
        ("dental,Rod Zed,rhodri.pugh@example.org", "row-person-unknown"),
        ("dental,Huw Bevan,huw@example.org", "row-person-several"),
        ("dental,Ann Lee,siân@example.org", "row-email-undeliverable"),
        ("dental,Ola Kent,ola kent@example.org", "row-email-undeliverable"),
        ("dental,Ola Kent,Ola Kent@example.org", "row-email-undeliverable"),
        ("dental,Ola Kent ola kent@example.org,", "row-email-undeliverable"),
        ("dental,Bob Ray,c/o clerk@example.org", "row-email-undeliverable"),
        ("dental,Ann Lee,CARYS@example.org", "row-email-taken"),
    ],
)
def test_no_one_is_seated_by_email_on_a_guess(row, code):
    roster = read(f"Role,Name,Email\n{row}\nlead,Carys Llewellyn,carys@example.org")
    assert (codes(roster), roster.seats) == ({"roster.2": code}, {"lead": "U1"})


def test_before_anyone_in_slack_is_known_no_one_is_taken_to_be_outside_it():
    roster = read_roster("Role,Name,Email\ndental,Ann Lee,ann@example.org", TERMS, ())
    assert [doubt.choices for doubt in roster.doubts] == [(ANN,)]


def test_both_rows_that_share_an_address_are_asked_about():
    roster = read("Role,Name,Email\ndental,Ann Lee,ann@example.org\ngp,Bob Ray,ann@example.org")
    assert codes(roster) == {"roster.2": "row-email-taken", "roster.3": "row-email-taken"}


def test_a_repeated_row_gives_no_second_vote():
    rows = "Role,Name,Email\nFellow,Ann Lee,ann@example.org\nFellow,Dr Ann Lee,Ann@example.org"
    assert read_roster(rows, society(3), FOLK).seats == {"fellow-1": ANN}


def test_an_address_that_is_known_stays_with_its_owner():
    folk, owners = (*FOLK, person("X0000000001", "Ann Lee", PersonKind.OUTSIDE)), {"ann@example.org": "Ann Lee"}
    assert read_roster("dental,Ann Lee,ann@example.org", TERMS, folk, owners=owners).seats == {"dental": ANN}
    other = read_roster("dental,Bob Ray,ann@example.org", TERMS, folk, owners=owners)
    assert codes(other) == {"roster.1": "row-email-taken"}


def test_an_officer_is_a_contact_unless_they_are_a_member_or_the_secretary_says_otherwise():
    rows = "Role,Name,Email\nsignatory,Ann Lee,ann@example.org"
    assert (read(rows).officers, read(rows).outside) == ({}, {"signatory": [("Ann Lee", "ann@example.org")]})
    for roster in (read(f"{rows}\ndental,Ann Lee,ann@example.org"), read_roster(rows, TERMS, FOLK, {"person.2": ANN})):
        assert (codes(roster), roster.officers, roster.outside) == ({}, {"signatory": [ANN]}, {})


async def adopt(world, key, **people):
    about = {"key": key, "name": key, "channel": f"C0{key.upper()}", "terms": terms_data(), "fill": FILL}
    return await world.do(adopt_body, AdoptBody, "", **about, **people)


async def test_one_address_is_one_person_in_every_role_and_committee(world):
    since = {f"officers.signatory.{ANN}": "2025-01-06"}
    north = await adopt(world, "north", seats={"dental": ANN}, officers={"signatory": (ANN,)}, since=since)
    south = await adopt(world, "south", attendees={"finance": "Dr Ann Lee <ann@example.org>"})
    assert isinstance(south, Adopted)
    (address,) = await world.look(lambda tx: tx.addresses())
    held = await world.look(lambda tx: [*tx.appointments(north.body), *tx.appointments(south.body)])
    assert {(row.place, row.person, row.since) for row in held} == {
        ("dental", address.person, ""),
        ("signatory", address.person, "2025-01-06"),
        ("finance", address.person, ""),
    }


async def test_a_committee_with_a_doubtful_invitee_stores_no_one(world):
    await world.do(remember_person, RememberPerson, "", person=person("U0CARYS", "Carys Llewellyn"))
    seats = {"dental": ANN, "gp": "Bob Ray <ann@example.org>", "ahp": " <b@example.org>"}
    answer = await adopt(world, "north", seats=seats | {"lead": "Dr Carys Llewellyn <lead@example.org>"})
    assert {name: finding.code for name, finding in answer.errors.items()} == {
        "seats.gp": "invitee-address-taken",
        "seats.ahp": "invitee-unreadable",
        "seats.lead": "invitee-in-slack",
    }
    assert await world.look(lambda tx: tx.addresses()) == ()


async def test_someone_by_email_cannot_be_the_only_approver_and_a_discarded_draft_stores_no_one(world):
    everybody = await world.look(lambda tx: tx.everybody())
    draft = await pasted(world, "lead,Ann Lee,ann@example.org")
    await take(world, draft)
    answer = await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert [finding.code for finding in answer.errors.values()] == ["approver-not-in-slack"]
    await world.do(drop_draft, DropDraft, SECRETARY, draft=draft)
    assert await world.look(lambda tx: (tx.everybody(), tx.addresses())) == (everybody, ())
    assert not NAMES_ANN.search(repr(await world.look(lambda tx: tx.get(Draft, draft))))


async def test_an_adopted_draft_keeps_no_name_or_address(world):
    draft = await ready(world)
    stored = await world.look(lambda tx: tx.get(Draft, draft))
    typed = {
        "seats": {**stored.seats, "dental": ANN},
        "officers": {**stored.officers, "signatory": [ANN]},
        "since": {f"officers.signatory.{ANN}": "2025-01-06"},
        "above": {"parent": "outside", "name": "Ann Lee", "email": "ann@example.org"},
    }
    await world.do(lambda tx, _: tx.update(Draft, draft, **typed), Query, SECRETARY)
    submitted = await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert (await world.do(answer_draft, AnswerDraft, submitted.asked[0], draft=draft, activate=True)).activated
    assert not NAMES_ANN.search(repr(await world.look(lambda tx: tx.get(Draft, draft))))
    assert len(await world.look(lambda tx: tx.addresses())) == 1


async def test_a_deputy_who_was_only_sent_to_a_meeting_is_one_of_the_committees_people(either):
    meeting = await begun(either)
    await either.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="dental", person=COLLEAGUE)
    assert [sending.person for sending in await either.look(lambda tx: tx.sendings_in(either.body))] == [COLLEAGUE]
    assert await either.look(lambda tx: tx.sendings_in("OTHER")) == ()
