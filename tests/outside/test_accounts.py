"""Browsers, changes of address and linked Slack accounts, and what erasure, restore and clean-up do to them."""

import secrets
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.handlers.core.context import HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.private_answers import name_outside_people, replace_accounts
from bot.handlers.personal.access import give_web_code
from bot.services.bodies.appointments import Appoint, welcome_members
from bot.services.bodies.erasure import Erase, WordsErased, erase
from bot.services.bodies.handovers import AnswerHandover, answer_handover, change_places
from bot.services.bodies.profiles import RememberPerson, add_outside_person, remember_person, store_invitee
from bot.services.interests.publication import announce_publishing
from bot.services.participants import contacts
from bot.services.participants.contacts import are_independent, check_invitees
from bot.services.reminders import calendars
from bot.services.web import address_changes as changes
from bot.services.web import sign_in as sign_in_services
from bot.services.web.sign_in import AskForCode, BrowserQuery, SignIn, ask_for_code, find_visitor, sign_in
from bot.text import tongues
from bot.views.messages import render
from storage import linked_accounts
from storage.facts import Person, PersonKind
from storage.facts.addresses import Browser, CodePurpose
from storage.facts.base import METADATA
from storage.snapshot import open_snapshot
from tests.support.databases import new_database
from tests.support.operating.restoring import Database, quorate
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SECRETARY, TEAM, Query, World, refused

OLD, NEW, CHAIR, GP = "nia@old.example", "nia@new.example", PEOPLE["lead"], PEOPLE["gp"]
ACCOUNT = Person(team=TEAM, id="U77", name="Nia Rees")
BOTH_DATABASES = pytest.mark.parametrize("kind", ["sqlite", "postgresql"])


class Cluster(World):
    """A cluster whose dentist, `nia`, takes part by email."""

    nia = url = ""

    async def write(self, work, by: str = SECRETARY):
        return await self.do(lambda tx, _: work(tx), Query, by, "")

    async def sign_in(self, email: str = OLD, old_cookie: str = "") -> str | None:
        """Ask for a code and use it. Return the cookie, or None if that did not work."""
        cookie = secrets.token_hex(8)
        hashes = {"lookup": cookie, "digest": cookie}
        if (code := await self.do(ask_for_code, AskForCode, "", "", email=email, **hashes)) is not None:
            assert code.email == email
        facts = {"purpose": CodePurpose.EMAIL, "cookie": cookie, "seal": "", "own_device": True, **hashes}
        return await self.do(sign_in, SignIn, "", "", old_cookie=old_cookie, **facts) and cookie

    async def is_signed_in(self, cookie: str) -> bool:
        return await self.ask(find_visitor, BrowserQuery, cookie=cookie) is not None

    async def email(self, person: str = "") -> str | None:
        return (address := await self.look(lambda tx: tx.address_of(person or self.nia))) and address.email

    async def request(self, by: str = SECRETARY, **facts):
        facts = {"body": self.body, "person": self.nia, "email": NEW} | facts
        return await self.do(changes.ask_to_change_address, changes.AskToChangeAddress, by, **facts)

    async def answer(self, request, by: str, *, agree: bool = True):
        facts = {"change": request.change, "agree": agree}
        return await self.do(changes.answer_address_change, changes.AnswerAddressChange, by, **facts)

    async def on_page(self, service, command, person: str = "", **facts):
        return await self.store.run(service, command(act=replace(self.act(person or self.nia), browser="W1"), **facts))

    async def link(self, account: Person = ACCOUNT, person: str = ""):
        code = secrets.token_hex(8)
        assert (
            await self.on_page(sign_in_services.issue_link_code, sign_in_services.IssueCode, person, digest=code)
            is None
        )
        facts = {"digest": code, "account": account}
        return await self.do(sign_in_services.link_account, sign_in_services.LinkAccount, account.id, **facts)

    async def sync(self, profile: Person, person: str = "") -> Person:
        await self.do(remember_person, RememberPerson, "", "", person=profile)
        return await self.look(lambda tx: tx.person(person or profile.id))

    async def enter(self, name: str, by: str) -> str:
        return (await self.write(lambda tx: add_outside_person(tx, name=name, email=f"{name}@b.example"), by)).id

    async def appoint(self, body: str, place: str, person: str, by: str, **more):
        return await self.do(change_places, Appoint, by, body=body, place=place, person=person, agreed="All", **more)

    async def read(self, kind: str) -> str:
        return render(kind, None, (await self.parcels(kind))[-1]["data"], tongues("en")).text

    async def told(self, kind: str) -> list[str]:
        return sorted(message["to"] for message in await self.parcels(kind))


@pytest.fixture
def kind():
    return "sqlite"


@pytest.fixture
async def world(tmp_path, kind):
    world = await Cluster.start(url := new_database(kind, tmp_path))
    await world.people()
    world.url, world.nia = url, (await world.write(lambda tx: add_outside_person(tx, name="Nia Rees", email=OLD))).id
    await world.adopt(seats=PEOPLE | {"dental": world.nia})
    yield world
    await world.store.stop()


async def add_committee(world: Cluster, chair: str, secretary: str, **seats: str) -> str:
    seats = {"lead": chair, "dental": world.nia, **seats}
    officers = {"secretariat": (secretary,)}
    return (await world.adopt(key="other", name="Other", channel="C2", seats=seats, officers=officers)).body


async def test_rule_13_only_a_new_browser_is_announced(world):
    first = await world.sign_in()
    again = await world.sign_in(old_cookie=first)
    assert await world.told("browser-new") == [world.nia]
    world.now += timedelta(days=121)
    await world.sign_in(old_cookie=again)
    await world.sign_in()
    assert await world.told("browser-new") == [world.nia] * 3


async def test_rule_13_only_the_owner_and_those_in_charge_end_browsers(world):
    cookie = await world.sign_in()
    (browser,) = await world.look(lambda tx: tx.all(Browser, person=world.nia))
    other = await add_committee(world, COLLEAGUE, OTHER, dental=GP)
    await world.do(sign_in_services.end_own_browser, sign_in_services.EndOwnBrowser, GP, browser=browser.id)
    for by, body, code in ((GP, world.body, "not-in-charge"), (OTHER, other, "address-not-changeable")):
        refused(
            await world.do(
                sign_in_services.end_browsers_of, sign_in_services.AboutPerson, by, body=body, person=world.nia
            ),
            code,
        )
        refused(
            await world.ask(
                sign_in_services.list_access, sign_in_services.AboutPerson, by, body=body, person=world.nia
            ),
            code,
        )
    assert await world.ask(sign_in_services.list_access, sign_in_services.AboutPerson, OTHER, body=other) == []
    assert await world.is_signed_in(cookie)
    await world.do(
        sign_in_services.end_browsers_of, sign_in_services.AboutPerson, CHAIR, body=world.body, person=world.nia
    )
    assert not await world.is_signed_in(cookie)


async def test_rule_13_that_was_not_me_ends_everything_and_tells_each_committee(world):
    await add_committee(world, COLLEAGUE, OTHER)
    cookies = [await world.sign_in(), await world.sign_in()]
    await world.on_page(changes.change_own_address, changes.ChangeOwnAddress, email=NEW)
    await world.do(sign_in_services.disown_browser, sign_in_services.EndOwnBrowser, world.nia, browser="W1")
    assert [await world.is_signed_in(cookie) for cookie in cookies] == [False, False]
    assert await world.sign_in(NEW) is None
    assert await world.told("browser-disowned") == [SECRETARY, OTHER]


@BOTH_DATABASES
async def test_rule_12_a_second_person_must_agree(world):
    cookie = await world.sign_in()
    refused(await world.request(GP), "not-in-charge")
    refused(await world.request(person=GP), "address-not-changeable")
    for email, code in (("nia at new", "address-unreadable"), (OLD.upper(), "address-taken")):
        assert (await world.request(email=email)).errors["email"].code == code
    mistyped = await world.request(email="nia@nwe.example")
    request = await world.request()
    assert request.asked == (CHAIR,)
    refused(await world.answer(mistyped, CHAIR), "offer-ended")
    refused(await world.answer(request, SECRETARY), "address-needs-another")
    refused(await world.answer(request, GP), "no-such-offer")
    assert (await world.email(), await world.is_signed_in(cookie)) == (OLD, True)
    assert await world.answer(request, CHAIR) is None
    assert (await world.email(), await world.is_signed_in(cookie), await world.sign_in()) == (NEW, False, None)
    (news,) = await world.parcels("address-changed")
    assert (news["to"], "@" in str(news["data"])) == ("C0CLUSTER", False)
    declined = await world.request(email=OLD)
    await world.answer(declined, CHAIR, agree=False)
    refused(await world.answer(declined, CHAIR), "offer-ended")
    assert await world.email() == NEW


async def test_rule_12_two_people_of_each_committee_must_agree(world):
    other = await add_committee(world, COLLEAGUE, OTHER)
    request = await world.request(OTHER, body=other)
    assert set(request.asked) == {CHAIR, SECRETARY, COLLEAGUE}
    for person in (COLLEAGUE, CHAIR, SECRETARY):
        assert await world.email() == OLD
        assert await world.answer(request, person) is None
    assert await world.email() == NEW
    assert await world.told("address-changed") == ["C0CLUSTER", "C2"]


async def test_rule_12_an_only_officer_needs_a_member_whom_they_did_not_enter(world):
    entered = await world.write(lambda tx: add_outside_person(tx, name="A Friend", email="a@b.example"), OTHER)
    other = await add_committee(world, world.nia, OTHER, dental=entered.id)
    refused(await world.request(OTHER, body=other), "address-no-one-to-ask")
    refused(await world.request(), "address-no-one-to-ask")
    await world.write(lambda tx: tx.appoint(other, "gp", COLLEAGUE))
    refused(await world.request(world.nia, body=other), "address-not-changeable")
    assert set((await world.request(OTHER, body=other)).asked) == {CHAIR, SECRETARY, COLLEAGUE}


@BOTH_DATABASES
async def test_rule_12_people_whom_an_officer_entered_cannot_approve_their_choice_of_chair(world):
    first = await world.enter("first", OTHER)
    second, chair = await world.enter("second", first), await world.enter("chair", OTHER)
    other = await add_committee(world, GP, OTHER, dental=first, ahp=second)
    await world.on_page(changes.change_own_address, changes.ChangeOwnAddress, second, email="moved@b.example")
    assert await world.sign_in("moved@b.example")
    await world.link(person=first)
    assert (await world.appoint(other, "seat:lead", chair, OTHER)).errors["place"].code == "no-one-independent"
    assert await world.look(lambda tx: tx.holders(other)["lead"]) == GP

    await world.appoint(other, "seat:gp", COLLEAGUE, OTHER)
    request = await world.appoint(other, "seat:lead", chair, OTHER)
    assert request.asked == (COLLEAGUE,)
    answer = {"handover": request.handover, "agree": True}
    refused(await world.do(answer_handover, AnswerHandover, second, **answer), "not-the-seconder")
    await world.do(answer_handover, AnswerHandover, COLLEAGUE, **answer)
    assert (await world.request(OTHER, body=other, person=second)).asked == (chair,)


async def test_rule_12_an_officer_and_whoever_entered_them_count_as_one(world):
    chair, member = await world.enter("chair", OTHER), await world.enter("member", COLLEAGUE)
    other = await add_committee(world, chair, OTHER, dental=member)
    for asker in (OTHER, chair):
        refused(await world.request(asker, body=other, person=member), "address-no-one-to-ask")


async def test_rule_12_a_set_up_or_an_approved_change_makes_someone_independent(world):
    chair = await world.write(lambda tx: store_invitee(tx, "Ann Lee <ann@b.example>"))
    assert await world.look(lambda tx: [are_independent(tx, SECRETARY, p) for p in (chair, world.nia)]) == [True, False]
    await world.answer(await world.request(), CHAIR)
    assert await world.look(lambda tx: all(are_independent(tx, p, world.nia) for p in (SECRETARY, CHAIR)))


async def test_a_set_up_refuses_one_name_at_two_addresses(world):
    chosen = [("gp", f"Nia Rees <{NEW}>"), ("dental", f"Nia Rees <{OLD}>"), ("ahp", f"Nia Rees <{OLD}>")]
    errors = await world.look(lambda tx: check_invitees(tx, chosen))
    assert {field: error.code for field, error in errors.items()} == {"gp": "invitee-listed"}


async def test_a_move_to_slack_names_the_person_and_two_officers_can_undo_it(world):
    await world.link(intruder := replace(ACCOUNT, name="Someone Else"))
    assert (await world.read("address-changed")).startswith("Nia Rees now takes part in Slack")
    assert (await world.sync(intruder, world.nia)).name == "Someone Else"
    (entry,) = await world.ask(sign_in_services.list_access, sign_in_services.AboutPerson, SECRETARY, body=world.body)
    assert entry.can_change
    world.now += timedelta(hours=1)
    await world.answer(await world.request(email=OLD), CHAIR)
    nia = await world.sync(intruder, world.nia)
    assert (nia.name, nia.kind, await world.email()) == ("Nia Rees", PersonKind.OUTSIDE, OLD)
    assert await world.look(lambda tx: tx.account_links()) == ()


async def test_the_officer_who_asked_for_a_change_reads_its_outcome_once(world):
    await world.answer(await world.request(), CHAIR)
    messages = [message for kind in ("address-asked", "address-answered") for message in await world.parcels(kind)]
    texts = [
        (message["to"], render(message["kind"], None, message["data"], tongues("en")).text) for message in messages
    ]
    assert [to for to, text in texts if "has been made" in text].count(SECRETARY) == 1


async def test_in_a_very_large_committee_only_members_by_email_are_told_one_by_one(world, monkeypatch):
    monkeypatch.setattr(contacts, "MAX_TOLD", 3)
    await world.write(lambda tx: welcome_members(tx, body := tx.body(world.body), tx.terms(body.terms)))
    await world.write(lambda tx: announce_publishing(tx, tx.body(world.body)))
    assert await world.told("body-joined") == await world.told("publication-notice") == [world.nia]


async def test_rule_13_that_was_not_me_ends_calendar_links(world):
    for body in ("", world.body):
        await world.do(calendars.make_feed, calendars.MakeFeed, world.nia, body=body, digest=f"d{body}")
    assert await world.look(lambda tx: tx.feeds_of(world.nia))
    await world.do(sign_in_services.disown_browser, sign_in_services.EndOwnBrowser, world.nia, browser="W1")
    assert await world.look(lambda tx: tx.feeds_of(world.nia)) == ()


async def test_someone_who_is_about_to_take_a_seat_is_not_erased(world):
    coming = await world.enter("coming", SECRETARY)
    await world.appoint(world.body, "seat:ahp", coming, SECRETARY, since="2040-01-01")
    facts = {"body": world.body, "words": "", "person": coming, "reason": "asked", "instead": "[Erased]"}
    assert (await world.do(erase, Erase, SECRETARY, **facts)).errors["person"].code == "erase-still-here"


async def test_rule_12_an_address_that_passes_on_makes_a_new_person(world):
    cookie = await world.sign_in()
    assert "name" in (await world.request(is_successor=True)).errors
    await world.answer(await world.request(is_successor=True, name="Owen Hughes"), CHAIR)
    successor = await world.look(lambda tx: tx.person(tx.address_by_email(OLD).person))
    assert (successor.name, await world.email(), await world.is_signed_in(cookie)) == ("Owen Hughes", None, False)
    assert await world.look(lambda tx: (tx.seats_of(successor.id), tx.person(world.nia).name)) == ((), "Nia Rees")


async def test_rule_6_ones_own_address_changes_only_when_the_new_one_signs_in(world):
    cookie, own = await world.sign_in(), (changes.change_own_address, changes.ChangeOwnAddress)
    refused(await world.do(*own, world.nia, email=NEW), "address-not-changeable")
    await world.on_page(*own, email=NEW)
    world.now += timedelta(hours=1)
    assert await world.sign_in(NEW) is None
    for email in ("nia@nwe.example", NEW):
        await world.on_page(*own, email=email)
    assert await world.sign_in("nia@nwe.example") is None
    assert await world.sign_in(OLD)
    assert (await world.email(), await world.is_signed_in(cookie)) == (OLD, True)
    assert await world.is_signed_in(await world.sign_in(NEW))
    assert (await world.email(), await world.is_signed_in(cookie)) == (NEW, False)


async def test_a_code_for_the_page_needs_a_page_and_a_part(world):
    for site, person, answer in (
        ("http://quorate.example", GP, "has no web page"),
        ("https://q.example", OTHER, "role"),
    ):
        context = HandlerContext(world.store, None, site=site)
        assert answer in await give_web_code(context, Interaction(act=world.act(person), name="web"))
        assert await world.look(lambda tx, person=person: tx.codes_of(person, world.now - timedelta(days=1))) == ()


async def test_a_link_needs_the_right_code_and_an_account_with_no_record(world):
    await world.on_page(sign_in_services.issue_link_code, sign_in_services.IssueCode, digest="late")
    await world.do(sign_in_services.issue_web_code, sign_in_services.IssueCode, world.nia, digest="for the page")
    for digest, minutes in (("wrong", 0), ("for the page", 0), ("late", 10)):
        world.now += timedelta(minutes=minutes)
        facts = {"digest": digest, "account": ACCOUNT}
        refused(
            await world.do(sign_in_services.link_account, sign_in_services.LinkAccount, "U77", **facts),
            "link-code-wrong",
        )
    await world.vote(await world.opened(), GP)
    await world.write(lambda tx: tx.appoint(world.body, "gp", None))
    for account in (CHAIR, GP):
        refused(await world.link(replace(ACCOUNT, id=account)), "link-has-record")
    assert await world.email() == OLD


async def test_a_linked_account_is_translated_both_ways_in_every_process(world, monkeypatch):
    second = await World.start(world.url)
    monkeypatch.setattr(linked_accounts, "CACHE_SECONDS", 3600.0)
    assert await second.store.linked_accounts.load(TEAM) == {}
    assert await world.link() is None
    assert await second.store.linked_accounts.load(TEAM) == {}, "a vote must not need a read"
    nia = world.nia
    elements = [{"type": "user", "user_id": nia}, {"type": "button", "value": nia}, {"initial_users": [GP, nia]}]
    sent = await name_outside_people(second.store, TEAM, {"channel": nia, "text": f"<@{nia}>", "blocks": elements})
    elements = [{"type": "user", "user_id": "U77"}, {"type": "button", "value": nia}, {"initial_users": [GP, "U77"]}]
    assert sent == {"channel": "U77", "text": "<@U77>", "blocks": elements}
    view = {"state": {"values": {"who": {"who": {"selected_users": ["U77", "U771"]}}}}}
    tap = Interaction(act=world.act("U77"), name="record", text="<@U77|nia> for", view=view)
    tap = replace_accounts(tap, await second.store.linked_accounts.load(TEAM))
    assert (tap.act.person, tap.text, tap.entered("who")) == (nia, f"<@{nia}|nia> for", f"{nia},U771")
    await second.store.stop()
    assert (await world.sync(replace(ACCOUNT, name="Nia Parry"), nia)).name == "Nia Parry"
    assert (await world.look(lambda tx: tx.person("U77"))).kind is PersonKind.STRANGER


@pytest.mark.parametrize("returns_as", [GP, "U77"])
async def test_a_member_who_leaves_slack_keeps_their_seat_and_can_come_back(world, returns_as):
    closed = replace(ACCOUNT, id=GP, kind=PersonKind.DEACTIVATED)
    await world.sync(closed)
    await world.answer(await world.request(person=GP), CHAIR)
    for profile in (closed, replace(closed, kind=PersonKind.MEMBER)):
        assert (await world.sync(profile)).kind is PersonKind.OUTSIDE
    assert await world.sign_in(NEW)
    assert await world.link(replace(ACCOUNT, id=returns_as), GP) is None
    assert (await world.email(GP), await world.look(lambda tx: tx.holders(world.body)["gp"])) == (None, GP)
    assert (await world.sync(closed)).kind is (PersonKind.DEACTIVATED if returns_as == GP else PersonKind.MEMBER)


@BOTH_DATABASES
async def test_erasing_a_person_clears_their_addresses_and_still_verifies(world):
    await world.sign_in()
    await world.answer(await world.request(), CHAIR)
    await world.request(email="nia@never.example")
    await world.link()
    await world.write(lambda tx: tx.appoint(world.body, "dental", None))
    facts = {"body": world.body, "words": "", "person": world.nia, "reason": "asked", "instead": "[Erased]"}
    assert isinstance(await world.do(erase, Erase, SECRETARY, **facts), WordsErased)
    with open_snapshot(world.url) as snapshot:
        assert [table for table in METADATA.tables if "nia@" in str(snapshot.rows(table))] == []
        assert not any(map(snapshot.rows, ("addresses", "addresschanges", "browsers", "codes", "accountlinks")))
    assert await quorate("verify", "--database", world.url) == 0


@pytest.mark.own_files
@pytest.mark.parametrize("is_lost", [False, True])
async def test_a_restore_ends_browsers_and_does_not_silently_bring_an_address_back(world, tmp_path, is_lost):
    database = Database(world.url, tmp_path)
    await world.sign_in()
    await world.do(ask_for_code, AskForCode, "", "", email=OLD, lookup="unused", digest="unused")
    request = await world.request()
    await database.back_up()
    await world.answer(request, CHAIR)
    await world.store.stop()
    await database.restore(is_lost=is_lost)
    assert all(row["ended_at"] for table in ("browsers", "codes", "addresschanges") for row in database.rows(table))
    assert [row["email"] for row in database.rows("addresses") if not row["ended_at"]] == ([OLD] if is_lost else [])
    (notice,) = database.rows("outbox", kind="restore-redo", to=SECRETARY)
    assert ("old-addresses" if is_lost else "addresses") in notice["data"]["redo"]


@BOTH_DATABASES
async def test_clean_up_keeps_live_browsers_the_last_sign_in_and_a_days_codes(world):
    async def clean_up() -> tuple[int, int]:
        await world.store.clearing.clear_all(world.now)
        since = world.now - timedelta(days=999)
        return await world.look(lambda tx: (len(tx.all(Browser, person=world.nia)), len(tx.codes_of(world.nia, since))))

    await world.sign_in()
    await world.sign_in(old_cookie=await world.sign_in())
    world.now += timedelta(hours=23)
    assert await clean_up() == (2, 3)
    world.now += timedelta(days=120)
    assert await clean_up() == (1, 0)
