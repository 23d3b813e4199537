"""A signatory outside Slack signs by email, and the secretary is told about one who can't."""

import pytest

from bot.jobs.periodic import report_signatory_contacts
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.bodies.profiles import store_invitee
from bot.services.bodies.terms import add_contact
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.signature import Sign, Signed, sign
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.people import NameOfficers, SeatPeople, name_officers, seat_people
from tests.outside.helpers.mail import bare, do, no_waiting  # noqa: F401  fixtures
from tests.support.outside.post_room import text_of
from tests.support.services.bodies.founding import ready
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY, SIGNATORY, terms_data

ANN = "Ann Lee <ann@example.org>"


@pytest.fixture
def room(bare):  # noqa: F811
    return bare


async def approve(world, draft):
    world.body = (await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)).body
    return await world.look(lambda tx: tx.officers(world.body, "signatory"))


async def add_parent(world):
    await world.adopt(key="pcpg", name="Planning", channel="C0UP", seats={}, officers={"secretariat": (COLLEAGUE,)})


async def test_a_signatory_typed_at_set_up_is_emailed_and_signs(room):
    world = room.world
    draft = await ready(world)
    await world.do(seat_people, SeatPeople, SECRETARY, draft=draft, seats=PEOPLE, attendees={})
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    (request, *_) = await world.parcels("activation-request")
    assert request["data"]["by_email"] == [ANN]
    (ann,) = await approve(world, draft)
    decision = await world.opened()
    await world.votes(decision, SEATS)
    await world.close(decision)
    assert any("Sign" in email["Subject"] and "ann@" in email["To"] for email in await room.deliver(days=1))
    assert isinstance(await world.do(sign, Sign, ann, decision=decision, signed=True), Signed)


async def test_a_typed_signatory_is_checked_like_any_other(room):
    world = room.world
    draft = await ready(world)
    typed = {"officers": {}, "outside": {"signatory": f"{ANN}\nBob Ray <ann@example.org>"}}
    answer = await world.do(name_officers, NameOfficers, SECRETARY, draft=draft, **typed)
    assert answer.errors["outside.signatory"].code == "invitee-address-taken"
    await add_parent(world)
    answer = await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert answer.errors["officers"].code == "signatory-named-elsewhere"


async def test_a_draft_that_was_already_sent_cannot_take_the_parents_right_to_name_signatories(room):
    world = room.world
    draft = await ready(world)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    await add_parent(world)
    assert await approve(world, draft) == ()
    await report_signatory_contacts(world.store)
    await room.deliver()
    assert len(room.told_secretary("Ask another officer, from Planning")) == 1


async def test_the_secretary_is_told_once_about_a_contact_who_is_listed_once_when_appointed(room):
    world = room.world
    await do(room, lambda tx: add_contact(tx, world.body, "signatory", "Ann Lee", "Ann@example.org"))
    await do(room, lambda tx: store_invitee(tx, ANN))
    for _ in range(2):
        await report_signatory_contacts(world.store)
        await room.deliver(days=1)
    (told,) = room.slack.list_contents(SECRETARY)
    assert "can’t sign for Cwm Taf North Cluster" in told
    assert "members.appoint" in told
    assert await world.look(lambda tx: tx.officers(world.body, "signatory")) == (SIGNATORY,)
    ann = (await world.look(lambda tx: tx.address_by_email("ann@example.org"))).person
    await world.do(appoint, Appoint, SECRETARY, body=world.body, place="office:signatory", person=ann, agreed="Minute")
    assert await world.look(lambda tx: tx.contacts(world.body)) == ()
    await do(room, lambda tx: add_contact(tx, world.body, "signatory", "Ann Lee", "ann@example.org"))
    await report_signatory_contacts(world.store)
    assert await world.look(lambda tx: tx.contacts(world.body)) == ()
    assert len(await world.parcels("person-alert")) == 1
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


@pytest.mark.parametrize(
    ("holidays", "language", "has_welsh"),
    [("England", "en", False), ("Germany", "en", False), ("GB-WLS", "en", True), ("England", "both", True)],
)
async def test_emails_start_in_welsh_only_in_wales_or_if_the_committee_uses_it(room, holidays, language, has_welsh):
    world, terms = room.world, {**terms_data(), "holidays": holidays}
    world.body = ""
    await world.adopt(key="other", channel="C0OTHER", terms=terms, language=language, seats={**PEOPLE, "dental": ANN})
    await world.opened()
    welcome, request = await room.deliver()
    assert welcome["Subject"].startswith("Croeso" if has_welsh else "Welcome")
    assert ("choose a language" in text_of(request)) is has_welsh
