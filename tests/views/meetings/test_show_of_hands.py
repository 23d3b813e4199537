"""What a show of hands looks like: the step, the receipts, the record, and what an auditor's verifier makes of it."""

import io

import pytest

from bot.demo.simulator.blocks.surfaces import check_view
from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify as verify_bundle
from bot.rules.facts.record import Choice
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.briefs import editions
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.objections import ObjectToVote, WithdrawObjection, object_to_vote, withdraw_objection
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.motions import record_show_of_hands
from bot.services.registers.scope import Asked
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from bot.text import words
from bot.views.components import form
from bot.views.decisions.consensus import rows
from bot.views.meetings.show_of_hands import read_show_of_hands, render_show_of_hands
from bot.views.messages import RENDER
from bot.views.papers.decision_notice import notice
from bot.views.votes import explanation
from bot.views.votes.objections import render_objection
from tests.support.databases import new_database
from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.meeting_world import HELD, LEAD, attended, called, close, gathered, here, put
from tests.support.services.running.own_terms import where
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, World, refused
from tests.support.views.reading import buttons, read

GP, PHARMACY, DENTAL = (PEOPLE[seat] for seat in ("gp", "pharmacy", "dental"))


@pytest.fixture
async def world(request, tmp_path):
    world = await World.start(new_database(getattr(request, "param", "sqlite"), tmp_path))
    await world.people()
    yield world
    report = await world.ask(verify, VerifyQuery)
    await world.store.stop()
    assert report.problems == ()


@pytest.fixture
async def motion(world):
    """Eight are present, with a deputy for Medicines. The GP holds a free proxy for Mental health."""
    await world.adopt()
    meeting = await called(world)
    proxy = await lodge(world, to="gp", by="mental-health")
    await answer(world, proxy, GP)
    deputy = {"body": world.body, "scope": "meeting", "meeting": meeting, "person": COLLEAGUE}
    await answer(world, await world.do(name_alternate, NameAlternate, PEOPLE["medicines"], **deputy))
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="medicines", person=COLLEAGUE)
    return (await put(world, meeting)).decision


async def find(world, decision, by=LEAD):
    return await world.ask(find_show_of_hands, HandsQuery, by, decision=decision)


def draw(listed, entered, language="en"):
    blocks = render_show_of_hands(listed, entered, words(language))
    view = form.modal("run", "Run meeting", blocks, close="Hide", submit="Record votes")
    check_view(view, kind="modal")
    return view


def get_fields(view):
    return {block["label"]["text"]: block for block in view["blocks"] if block["type"] == "input"}


def choose(view, label="", *values):
    """Read the view as Slack would send it after this choice, with the other fields as they were drawn."""
    state = {}
    for name, block in get_fields(view).items():
        element = block["element"]
        chosen = element.get("initial_options") or [*filter(None, [element.get("initial_option")])]
        if name == label:
            chosen = [option for option in element["options"] if option["value"] in values]
        is_multiple = element["type"] == "multi_static_select"
        entry = {"selected_options": chosen} if is_multiple else {"selected_option": next(iter(chosen), None)}
        state[block["block_id"]] = {element["action_id"]: entry}
    return read_show_of_hands({**view, "state": {"values": state}})


def name(seat):
    return f"Person {PEOPLE[seat]}"


PROXY = f"{name('gp')} (proxy for {name('mental-health')})"
DEPUTY = f"Person {COLLEAGUE} (deputy for {name('medicines')})"


async def fill_in(world, decision):
    """Most vote for, Pharmacy is against, Dental does not vote and the proxy is for: 7 for and 1 against."""
    listed = await find(world, decision)
    view = draw(listed, HandsEntered())
    for choice in (("Most voted", "for"), ("Against", "pharmacy"), ("Did not vote", "dental"), (PROXY, "for")):
        view = draw(listed, choose(view, *choice))
    return view


async def record(world, decision, by=LEAD):
    entered = choose(await fill_in(world, decision))
    return await world.do(record_show_of_hands, RecordHands, by, decision=decision, entered=entered)


async def read_receipts(world, decision, person):
    brief = await world.brief(decision, person)
    queued = [message["data"] for message in await world.parcels("recorded-receipt") if message["to"] == person]
    assert all(RENDER["recorded-receipt"](brief, data, words("cy")) for data in queued)
    messages = [RENDER["recorded-receipt"](brief, data, words()) for data in queued]
    return {read(each.blocks)[1]: [button["text"]["text"] for button in buttons(each.blocks)] for each in messages}


async def test_nothing_is_preselected_and_everyone_is_named(world, motion):
    listed = await find(world, motion)
    view = draw(listed, HandsEntered())
    assert [*get_fields(view)] == ["Most voted", PROXY]
    assert "initial_option" not in str(view)
    assert read(view["blocks"])[-1].endswith(f"{name('ahp')}, {PROXY}, {DEPUTY}")
    assert "Codi dwylo" in read(draw(listed, choose(view, "Most voted", "for"), "cy")["blocks"])


async def test_the_names_on_each_side_follow_each_choice(world, motion):
    in_favour = ", ".join(map(name, ("lead", "gp", "optometry", "nursing", "ahp")))
    assert read((await fill_in(world, motion))["blocks"])[-4:] == [
        "7 for, 1 against",
        f"For: {in_favour}, {PROXY}, {DEPUTY}",
        f"Against: {name('pharmacy')}",
        f"Did not vote: {name('dental')}",
    ]


async def test_changing_sides_cannot_be_recorded_until_the_names_are_drawn_again(world, motion):
    entered = choose(await fill_in(world, motion), "Most voted", "against")
    response = await world.do(record_show_of_hands, RecordHands, LEAD, decision=motion, entered=entered)
    view = draw(await find(world, motion), entered)
    assert [*response.errors] == [get_fields(view)["Most voted"]["block_id"]]
    assert "1 for, 7 against" in read(view["blocks"])


async def test_a_late_arrival_clears_the_default_and_keeps_the_exceptions(world, motion):
    entered = choose(await fill_in(world, motion))
    await here(world, (await world.look(lambda tx: tx.tabled(motion))).meeting, "third-sector")
    view = draw(await find(world, motion), entered)
    assert "The list of voters has changed. Check the names again." in read(view["blocks"])
    assert (choose(view).most, choose(view).exceptions) == ("", entered.exceptions)
    assert "8 for, 1 against" in read(draw(await find(world, motion), choose(view, "Most voted", "for"))["blocks"])


@pytest.mark.parametrize("world", ["sqlite", "postgres"], indirect=True)
async def test_everyone_gets_a_receipt_and_the_channel_gets_no_message_for_each(world, motion):
    assert (await record(world, motion)).result == "carried"
    recorded = f"{name('lead')} recorded your vote"
    assert await read_receipts(world, motion, PHARMACY) == {
        f"{recorded} as Against (show of hands).": ["This is incorrect"]
    }
    assert await read_receipts(world, motion, GP) == {
        f"{recorded} as For (show of hands).": ["This is incorrect"],
        f"{recorded} on behalf of {name('mental-health')} as For (show of hands).": ["This is incorrect"],
    }
    assert [*await read_receipts(world, motion, COLLEAGUE)] == [
        f"{recorded} on behalf of {name('medicines')} as For (show of hands)."
    ]
    assert await read_receipts(world, motion, LEAD) == {"You recorded your vote as For (show of hands).": []}
    assert DENTAL in [message["to"] for message in await world.parcels("counted")]
    assert await world.parcels("vote-recorded") == await world.parcels("receipt") == []


async def test_a_member_recorded_as_not_voting_is_told_even_if_it_changes_nothing(world):
    await world.adopt()
    meeting = await gathered(world, ("gp", "pharmacy", "optometry", "nursing", "ahp", "medicines", "third-sector"))
    await here(world, meeting, "dental")
    decision = (await put(world, meeting)).decision
    fingerprint = (await find(world, decision)).fingerprint
    entered = HandsEntered(fingerprint=fingerprint, most="for", exceptions={"none": ("dental",)}, names_shown=True)
    await world.do(record_show_of_hands, RecordHands, LEAD, decision=decision, entered=entered)
    assert [message["to"] for message in await world.parcels("counted")] == [DENTAL]


async def test_a_proxy_holder_is_asked_which_vote_is_incorrect(world, motion):
    await record(world, motion, SECRETARY)
    field = get_fields(render_objection(await world.brief(motion, GP), words()))["What is true?"]
    options = {option["text"]["text"]: option["value"] for option in field["element"]["options"]}
    ballot = options[f"As proxy for {name('mental-health')}: I voted against"].split(":")[1]
    assert (await world.do(object_to_vote, ObjectToVote, GP, decision=motion, ballot=ballot)).voided
    assert await world.look(lambda tx: tx.proxy_votes(motion)) == ()
    assert await world.look(lambda tx: tx.live_ballot(motion, "gp")) is not None
    assert "I withdraw my objection" in str(render_objection(await world.brief(motion, GP), words()))
    await world.do(withdraw_objection, WithdrawObjection, GP, decision=motion, ballot=ballot)
    assert [vote.seat for vote in await world.look(lambda tx: tx.proxy_votes(motion))] == ["mental-health"]


async def test_details_the_explanation_and_the_notice_say_show_of_hands(world, motion):
    await record(world, motion, SECRETARY)
    recorder = f"Recorded by Person {SECRETARY}."
    assert rows(await world.brief(motion), words()) == [("Show of hands", f"Voted by show of hands. {recorder}")]
    await world.vote(motion, "dental", Choice.FOR)
    await close(world, motion)
    sentence = f"Voted partly by show of hands. {recorder}"
    assert sentence in read(explanation.render_modal(await world.brief(motion), words())["blocks"])

    def find_notice(tx):
        body = tx.body(world.body)
        asked = Asked(body=body, terms=tx.terms(body.terms), now=tx.now(), reader=LEAD)
        return editions.notice(tx, asked, tx.decision(motion))

    assert "Voted partly by show of hands." in repr(notice(await world.look(find_notice), words()))


async def test_the_auditors_verifier_counts_it(world, motion, tmp_path):
    await record(world, motion)
    path, out = await world.ask(export, Export, body="cluster", folder=tmp_path), io.StringIO()
    assert verify_bundle(str(path), (), None, (), out) == 0, out.getvalue()
    assert "1 decision" in out.getvalue(), out.getvalue()
    assert "not counted" not in out.getvalue()


@pytest.mark.parametrize(
    ("rule", "code"), [({"shown": "never"}, "hands-secret"), ({"reasons": ["against"]}, "hands-reasons")]
)
async def test_it_is_not_offered_for_a_secret_ballot_or_where_votes_against_need_reasons(world, rule, code):
    await where(world, ballots=rule)
    decision = (await put(world, await gathered(world))).decision
    refused(await find(world, decision), code)
    refused(await world.do(record_show_of_hands, RecordHands, LEAD, decision=decision, entered=HandsEntered()), code)
