"""Seating someone who has no Slack account, choosing them in Slack's forms, and naming them in Slack's messages."""

import json
from datetime import timedelta
from types import SimpleNamespace

import pytest
from slack_sdk.errors import SlackApiError

from bot.demo.simulator.api.chat import compose
from bot.demo.simulator.blocks.surfaces import check_view
from bot.demo.simulator.errors import SlackError
from bot.handlers.core.interactions import add_second_lists, fold_second_lists
from bot.handlers.core.private_answers import replace_outside_ids
from bot.services.bodies.profiles import ForNewPerson, add_outside_person, check_new_person, end_address, give_address
from bot.text import person
from bot.views.components import form
from bot.views.components.blocks import paragraph, rich, section
from storage.facts import Act, PersonKind
from storage.facts.addresses import Address
from tests.support.databases import sqlite_url
from tests.support.outside.phone import HUW, Phone
from tests.support.outside.seating import MEMBER, NIA, NIA_EMAIL, SECRETARY, X, appoint, name_deputy, open_form, write
from tests.support.stories.forms import find_option, list_fields, read_store, submit
from tests.support.stories.meetings.console import at_start
from tests.support.stories.meetings.running import console, workspace
from tests.support.stories.sent_forms import each_sent_twice
from tests.support.stories.workspace import CHANNEL, open_workspace, shown

__all__ = ["workspace"]
REQUIRED_LIST = "person+outside+only"


async def change_list(workspace, user):
    (row,) = (block for block in workspace.slack.view(user)["blocks"] if block["block_id"] == "person.swap")
    await workspace.slack.press_view(user, row["elements"][1]["action_id"])


def list_person_fields(workspace, user):
    inputs = (block for block in workspace.slack.view(user)["blocks"] if block["type"] == "input")
    return [(block["block_id"], bool(block.get("optional"))) for block in inputs if "person" in block["block_id"]]


async def list_outside(workspace):
    return await read_store(
        workspace, lambda tx: {p.name: p.id for p in tx.everybody() if p.kind is PersonKind.OUTSIDE}
    )


async def list_members(workspace, user):
    return shown((await workspace.slack.command(user, CHANNEL, "/quorate members")).as_json())


def make_form(*blocks):
    return form.modal("form", "Title", blocks, close="Close", submit="Save")


def test_rule_14_a_mention_becomes_a_name_that_makes_no_markup():
    sentence = f"{person(X)} and {person('U0GP')}"
    payload = {"text": f"<@{X}>", "blocks": [section(sentence), rich(paragraph(sentence), paragraph(f"<@{X}>"))]}
    named = replace_outside_ids(payload, {X: "<!channel> *A_"})
    markup = "&lt;!channel&gt; \N{ASTERISK OPERATOR}A\N{FULLWIDTH LOW LINE}"
    assert (named["text"], named["blocks"][0]["text"]["text"]) == (markup, f"{markup} and <@U0GP>")
    mention, typed = (part["elements"][0] for part in named["blocks"][1]["elements"])
    assert mention == {"type": "text", "text": "<!channel> *A_"}
    assert typed["text"].strip() == f"<@{X}>"


def test_rule_14_the_simulator_refuses_our_ids_and_takes_what_replaces_them():
    long = {"type": "section", "text": {"type": "mrkdwn", "text": "word " * 590 + f"<@{X}>"}}
    for text, blocks in ((f"<@{X}>", None), ("Hello", [long]), ("Hello", [rich(paragraph(person(X)))])):
        with pytest.raises(SlackError):
            compose(text, blocks, most=4000, fresh=1)
        compose(**replace_outside_ids({"text": text, "blocks": blocks}, {X: "N" * 80}), most=4000, fresh=1)
    field = form.Field(name="who", label="Who")
    for picker in (form.somebody(field, entered=X), form.somebodies(field, entered=[X, "U0GP"])):
        with pytest.raises(SlackError):
            check_view(make_form(picker), kind="modal")
        check_view(replace_outside_ids({"view": make_form(picker)}, {})["view"], kind="modal")


def test_a_full_form_and_a_long_list_keep_the_people_who_were_chosen():
    people = {f"X{number:010}": f"Person {number}" for number in range(150)}
    last = list(people)[-1]
    pickers = [form.somebody(form.Field(name=f"seat{n}", label="Who", optional=True)) for n in range(70)]
    view = make_form(*pickers, form.somebodies(form.Field(name="officers", label="Who"), entered=["U0GP", last]))
    sent = add_second_lists(view, {ident: people[ident] for ident in list(people)[-3:]}, "Or")
    check_view(sent, kind="modal")
    check_view(add_second_lists(make_form(view["blocks"][-1]), people, "Or"), kind="modal")
    values = {
        "officers": {"officers": {"selected_users": ["U0GP"]}},
        "officers+outside+required": {"officers": {"selected_options": [{"value": last}]}},
    }
    folded, _, errors = fold_second_lists({**sent, "state": {"values": values}})
    assert (folded["blocks"], errors) == (view["blocks"], {})
    assert folded["state"]["values"]["officers"]["officers"]["selected_users"] == ["U0GP", last]


async def test_rule_14_someone_is_seated_by_address_and_slack_sees_only_their_name(workspace):
    await open_form(workspace, SECRETARY, "appoint")
    before = workspace.slack.view(SECRETARY)["blocks"]
    assert "+outside" not in json.dumps(before)
    await workspace.slack.press_view(SECRETARY, "person.swap")
    assert "shared mailbox can vote" in list_fields(workspace, SECRETARY)["person.email"]["hint"]["text"]
    await workspace.slack.press_view(SECRETARY, "person.swap")
    assert list_fields(workspace, SECRETARY)["person"] in before

    with each_sent_twice(workspace.slack):
        assert not (await appoint(workspace, email="Nia@Dental.example")).errors
    await workspace.said("Nia Puw takes part by email.")
    await workspace.shown_privately(SECRETARY, "Nia Puw is in post")
    (nia,) = (await list_outside(workspace)).values()
    with pytest.raises(SlackApiError, match="user_not_found"):
        await workspace.demo.bot.client.chat_postMessage(channel=nia, text="Hello")

    listed = await list_members(workspace, MEMBER)
    assert "Nia Puw (by email)" in listed
    assert NIA_EMAIL not in listed
    assert "signed in" not in listed
    assert f"Nia Puw: {NIA_EMAIL}. Has never signed in" in await list_members(workspace, SECRETARY)
    await write(workspace, lambda tx: tx.update(Address, tx.address_of(nia).id, failing=True, proven_at=tx.now()))
    listed = await list_members(workspace, SECRETARY)
    assert f"{NIA_EMAIL}. Last signed in on" in listed
    assert "Emails to this address are failing" in listed
    await write(workspace, lambda tx: end_address(tx, nia))
    assert "Nia Puw: no email address" in await list_members(workspace, SECRETARY)


async def test_the_secretary_records_the_vote_of_a_member_without_slack(workspace):
    assert not (await appoint(workspace)).errors
    await open_form(workspace, SECRETARY, "record")
    seat = find_option(workspace, SECRETARY, "seat", NIA)
    outcome = await submit(workspace, SECRETARY, seat=seat, choice="for", received="phone", evidence="Rang at 9am")
    assert not outcome.errors
    await workspace.card_says("6 of 12 have voted")


async def test_an_address_belongs_to_one_person_and_a_refused_form_stores_no_one(workspace):
    assert set((await appoint(workspace, since="2040-02-02", until="2040-01-01")).errors) == {"until"}
    assert set((await appoint(workspace, name="", email="nia")).errors) == {"person", "person.email"}
    assert await list_outside(workspace) == {}
    assert not (await appoint(workspace)).errors
    assert "belongs to Nia Puw" in (await appoint(workspace, name="Huw Puw", place="seat:ahp")).errors["person.email"]
    assert not (await appoint(workspace, name="Dr nia puw", place="seat:ahp")).errors
    (nia,) = (await list_outside(workspace)).values()
    assert {seat for _, seat in await read_store(workspace, lambda tx: tx.seats_of(nia))} == {"dental", "ahp"}


async def test_rule_11_a_member_enters_three_addresses_a_month_and_the_secretary_hears_of_each(workspace):
    assert (await name_deputy(workspace, "Refused", "no@example.org", first="2040-02-02", last="2040-01-01")).errors
    with each_sent_twice(workspace.slack):
        for name in ("Ann", "Bet", "Cai"):
            assert not (await name_deputy(workspace, name, f"{name}@example.org")).errors
            await workspace.told(SECRETARY, f"has added {name} to")
    assert "3 new addresses" in (await name_deputy(workspace, "Dai", "dai@example.org")).errors["person.email"]
    assert set(await list_outside(workspace)) == {"Ann", "Bet", "Cai"}
    for number, seat in enumerate(("dental", "ahp", "nursing", "medicines")):
        assert not (await appoint(workspace, f"Member {number}", f"{number}@example.org", f"seat:{seat}")).errors
        await workspace.told("U0LEAD", f"by email: {number}@example.org")
    await workspace.advance(timedelta(days=30, minutes=1))
    assert not (await name_deputy(workspace, "Dai", "dai@example.org")).errors


async def test_rule_11_a_member_learns_nothing_of_other_committees_and_cannot_name_themselves(workspace):
    await write(workspace, lambda tx: add_outside_person(tx, name="Elsewhere Evans", email="evans@example.org"))
    for outcome in (
        await name_deputy(workspace, "Guess", "evans@example.org"),
        await appoint(workspace, email="evans@example.org"),
    ):
        assert outcome.errors["person.email"].endswith("in use under a different name.")
    await open_form(workspace, MEMBER, "alternate")
    assert "Elsewhere" not in json.dumps(workspace.slack.view(MEMBER))
    await write(workspace, lambda tx: give_address(tx, MEMBER, "me@example.org"))
    assert "This one is yours" in (await name_deputy(workspace, "Other", "Me+2@example.org")).errors["person.email"]


async def test_a_new_address_is_refused_under_a_name_that_the_person_entering_it_can_know(workspace):
    assert not (await appoint(workspace)).errors
    member, me, stranger = await read_store(
        workspace, lambda tx: [tx.person(ident).name for ident in ("U0PHARMACY", MEMBER, "U0GUEST")]
    )
    for name in (member, me, stranger):
        assert "Slack account" in (await name_deputy(workspace, name, "two@example.org")).errors["person"]
    assert "can change an address" in (await appoint(workspace, "Dr nia puw", "two@example.org")).errors["person"]
    (nia,) = (await list_outside(workspace)).values()

    async def is_refused(name):
        act = Act(team=workspace.slack.stage.world.team_id, person=nia)
        body = await read_store(workspace, lambda tx: tx.body_by_key("cluster").id)
        facts = {"field": "person", "name": name, "email": "two@example.org", "service": None}
        command = ForNewPerson(act=act, command=SimpleNamespace(body=body), **facts)
        return await workspace.demo.bot.store.read(check_new_person, command) is not None

    assert [await is_refused(name) for name in (member, NIA, stranger)] == [True, True, False]


@pytest.mark.parametrize(
    ("user", "outside", "error"), [(None, None, "picker-neither"), ("U0GP", {"value": X}, "picker-both")]
)
def test_a_picker_with_a_second_list_takes_exactly_one_person(user, outside, error):
    sent = add_second_lists(make_form(form.somebody(form.Field(name="who", label="Who"))), {X: NIA}, "Or")
    values = {"who": {"who": {"selected_user": user}}, "who+outside+required": {"who": {"selected_option": outside}}}
    assert fold_second_lists({**sent, "state": {"values": values}})[2] == {"who": error}


async def test_the_deputy_is_one_needed_field_whether_or_not_they_are_in_slack(workspace):
    assert not (await appoint(workspace)).errors
    assert not (await name_deputy(workspace, "Ann Lee", "ann@example.org")).errors
    people = await list_outside(workspace)
    ann, nia = people["Ann Lee"], people[NIA]
    for verb in ("away on leave", "alternate"):
        await open_form(workspace, "U0GP", verb)
        for field in ("person", REQUIRED_LIST, "person"):
            assert list_person_fields(workspace, "U0GP") == [(field, False)]
            await change_list(workspace, "U0GP")
        assert find_option(workspace, "U0GP", REQUIRED_LIST, "Ann Lee") == ann
        assert nia not in str(workspace.slack.view("U0GP")), "Nia is a member"
    assert not (await appoint(workspace, "Ann Lee", "ann@example.org", "seat:nursing")).errors
    assert set((await submit(workspace, "U0GP", **{REQUIRED_LIST: ann})).errors) == {REQUIRED_LIST}, (
        "Ann is now a member"
    )

    await open_form(workspace, SECRETARY, "appoint")
    await change_list(workspace, SECRETARY)
    assert not (await submit(workspace, SECRETARY, place="seat:ahp", agreed="Minute 4", **{REQUIRED_LIST: nia})).errors
    await submit(workspace, SECRETARY)
    assert len(await read_store(workspace, lambda tx: tx.seats_of(nia))) == 2


async def test_a_slack_guest_can_deputise(workspace):
    await open_form(workspace, MEMBER, "alternate")
    assert not (await submit(workspace, MEMBER, person="U0GUEST")).errors
    assert await read_store(workspace, lambda tx: tx.mandates_of("U0GUEST"))


async def test_the_secretary_adds_deputies_by_address_at_a_meeting(workspace):
    await at_start(workspace)
    screen = console(workspace, SECRETARY)
    await screen.open()
    meeting = screen.view["private_metadata"]
    await screen.choose("present.0", ["lead", "gp"])
    await screen.press("console.others")
    await screen.press("person.swap")
    assert len(screen.field("present.0")["element"]["initial_options"]) == 2
    assert "one email address" in await screen.try_submit(deputy="Ann Lee", absent="dental", **{"deputy.email": "ann"})
    assert not await read_store(workspace, lambda tx: tx.present_seats(meeting))
    await screen.submit(**{"deputy.email": "ann@example.org"})
    assert "Emails for Ann Lee go to ann@example.org." in str(screen.view)
    await screen.press("meeting.attendance")
    await screen.press("meeting.acting")
    await screen.fill_in("person.swap", seat="ahp", person="Bet Rees", **{"person.email": "bet@example.org"})
    await workspace.until(lambda: "Emails for Bet Rees go to bet@example.org." in str(screen.view), "the address")
    there, people = await read_store(workspace, lambda tx: tx.present_seats(meeting)), await list_outside(workspace)
    assert (there["dental"], there["ahp"]) == (people["Ann Lee"], people["Bet Rees"])
    await open_form(workspace, MEMBER, "alternate")
    await change_list(workspace, MEMBER)
    assert find_option(workspace, MEMBER, REQUIRED_LIST, "Bet Rees") == people["Bet Rees"]


async def test_a_member_without_slack_names_a_deputy_by_address_on_the_page(tmp_path):
    async with open_workspace(sqlite_url(tmp_path), with_email=True) as demo:
        phone = Phone(demo)
        await phone.sign_in()
        for label in ("I’m away", "Continue", "Continue", "Add someone by email"):
            await phone.press(label)
        assert "shared mailbox can vote" in phone.page.text
        send = next(button.label for button in phone.page.buttons if button.attributes["value"] == "submit")
        await phone.press(send, {"Deputy (full name)": "Ann Lee", "Email address": HUW})
        assert "This one is yours" in phone.page.text
        await phone.press(send, {"Email address": "ann@example.org"})
        assert "Emails for Ann Lee go to ann@example.org" in phone.page.text
        await demo.told(SECRETARY, "Huw Bevan has added Ann Lee")


async def test_an_address_with_a_space_is_refused_and_the_confirmation_shows_the_address(workspace):
    refused = await appoint(workspace, "Ola Kent", "ola kent@allotments.example")
    assert "space or comma in the address" in refused.errors["person.email"]
    assert await list_outside(workspace) == {}
    assert not (await appoint(workspace, "Ola Kent", "Ola.Kent@allotments.example")).errors
    await workspace.shown_privately(SECRETARY, "Emails for Ola Kent go to ola.kent@allotments.example")


@pytest.mark.parametrize("more", [{}, {"last": "2026-12-20"}])
async def test_the_confirmation_of_a_deputy_shows_the_address(workspace, more):
    assert not (await name_deputy(workspace, "Ann Lee", "Ann.Lee@example.org", **more)).errors
    await workspace.shown_privately(MEMBER, "Emails for Ann Lee go to ann.lee@example.org")
