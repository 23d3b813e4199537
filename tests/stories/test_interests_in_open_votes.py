"""An interest declared by any route while a vote is open reaches the Chair as a declaration on that vote."""

from __future__ import annotations

from datetime import datetime, timedelta

import pytest

from storage.facts import Act
from tests.services.world import Query
from tests.stories.meetings.running import called, day, fill_in
from tests.stories.workspace import CHANNEL, open_prepared_workspace
from tests.stories.years import YEAR
from tests.views.reading import read

MEMBER, LEAD = "U0PHARMACY", "U0LEAD"
FIRST = f"cluster-{YEAR}-1"
NATURE = "My pharmacy would supply the dressings"
INTEREST = {"kind": "financial", "nature": NATURE}


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as opened:
        opened.now = datetime.fromisoformat((await opened.move(seconds=1))["now"])
        yield opened


def read_page(workspace, user=MEMBER):
    return "\n".join(read(workspace.slack.view(user)["blocks"]))


def list_options(workspace, field, user=MEMBER):
    block = next(block for block in workspace.slack.view(user)["blocks"] if block.get("block_id") == field)
    return {option["text"]["text"]: option["value"] for option in block["element"]["options"]}


def find_option(workspace, text, field="open_votes", user=MEMBER):
    return next(value for label, value in list_options(workspace, field, user).items() if text in label)


async def list_conflicts(workspace):
    """Return (reference, person, nature) for every interest that was declared on a vote."""

    def query(tx, _):
        return sorted(
            (decision.ref, conflict.declared_by, conflict.nature)
            for decision in tx.decisions(limit=10)
            for conflict in tx.conflicts(decision.id)
        )

    return await workspace.demo.bot.store.read(
        query, Query(act=Act(team=workspace.slack.stage.world.team_id, person=""))
    )


async def start_vote(workspace, title, **values):
    await workspace.slack.command(LEAD, CHANNEL, "/quorate open")
    values = {"title": title, "text": "That we do it.", "class": "ordinary", "date": day(workspace, 9), **values}
    assert (await workspace.fill_in(LEAD, time="17:00", **values)).errors == {}
    if workspace.slack.view(LEAD):
        await workspace.slack.close(LEAD)


async def open_form(workspace, route, user=MEMBER):
    if route == "home":
        await workspace.slack.home(user)
        await workspace.slack.press_view(user, "interest.declare", home=True)
    else:
        await workspace.slack.command(user, CHANNEL, f"/quorate {route}")
    if route == "confirm":
        await workspace.fill_in(user, declarations="changed")
    if route in {"interests", "confirm"}:
        await workspace.slack.press_view(user, "interest.declare")


@pytest.mark.parametrize("route", ["home", "declare", "conflict", "interests", "confirm"])
async def test_every_route_to_the_register_asks_about_the_open_vote_and_tells_the_chair(workspace, route):
    await open_form(workspace, route)
    assert set((await workspace.fill_in(MEMBER, **INTEREST)).errors) == {"open_votes"}
    await workspace.fill_in(MEMBER, **INTEREST, open_votes=find_option(workspace, "Wound-care"))
    assert "has been asked to rule" in read_page(workspace)
    assert "Your interest is in the register" in read_page(workspace)
    await workspace.told(LEAD, NATURE)
    assert await list_conflicts(workspace) == [(FIRST, MEMBER, NATURE)]


async def test_an_interest_in_something_else_is_not_declared_on_the_vote_until_it_is_changed(workspace):
    await open_form(workspace, "declare")
    await workspace.fill_in(MEMBER, kind="financial", nature="I own a pharmacy", open_votes="none")
    assert read_page(workspace) == "Your interest is in the register."
    assert await list_conflicts(workspace) == []
    await workspace.slack.close(MEMBER)
    await workspace.slack.command(MEMBER, CHANNEL, "/quorate interests")
    await workspace.slack.press_view(MEMBER, "interest.change")
    await workspace.fill_in(MEMBER, nature=NATURE, organisation="Bryn Ltd", open_votes=find_option(workspace, FIRST))
    assert await list_conflicts(workspace) == [(FIRST, MEMBER, f"{NATURE} (Bryn Ltd)")]


async def test_a_form_with_an_error_declares_nothing(workspace):
    await open_form(workspace, "declare")
    vote = find_option(workspace, FIRST)
    dates = {"starts_on": "2020-02-02", "ends_on": "2020-01-01"}
    assert set((await workspace.fill_in(MEMBER, **INTEREST, **dates, open_votes=vote)).errors) == {"ends_on"}
    assert set((await workspace.fill_in(MEMBER, kind="nothing", open_votes=vote)).errors) == {"kind"}
    assert await list_conflicts(workspace) == []


async def test_an_interest_is_declared_on_each_chosen_vote_and_no_other(workspace):
    await start_vote(workspace, "Rota")
    await start_vote(workspace, "Dressings")
    await open_form(workspace, "declare")
    await workspace.fill_in(MEMBER, **INTEREST, open_votes=[find_option(workspace, t) for t in (FIRST, "Dressings")])
    assert [ref for ref, _, _ in await list_conflicts(workspace)] == [FIRST, f"cluster-{YEAR}-3"]
    assert "Rota" not in read_page(workspace)


async def test_the_form_in_another_committee_asks_too_but_only_those_who_have_a_part_in_the_vote(workspace):
    await workspace.slack.command(LEAD, "C0PCPG", "/quorate declare")
    await workspace.fill_in(LEAD, **INTEREST, open_votes=find_option(workspace, FIRST, user=LEAD))
    assert await list_conflicts(workspace) == [(FIRST, LEAD, NATURE)]
    for user in ("U0FINANCE", "U0COUNTYDIRECTOR"):
        await workspace.slack.command(user, CHANNEL if user == "U0FINANCE" else "C0PCPG", "/quorate declare")
        assert "Wound-care" not in str(workspace.slack.view(user))


async def test_an_interest_in_a_confidential_vote_stays_out_of_the_register(workspace):
    await start_vote(workspace, "Tender", confidential="Commercial")
    await open_form(workspace, "declare")
    await workspace.fill_in(MEMBER, **INTEREST, open_votes=[find_option(workspace, "Tender")])
    assert "not added to the register" in read_page(workspace)
    await workspace.told(LEAD, NATURE)
    await workspace.slack.command("U0FINANCE", CHANNEL, "/quorate interests")
    assert NATURE not in read_page(workspace, "U0FINANCE")


async def test_the_receipt_says_so_if_the_vote_closed_while_the_form_was_open(workspace):
    await open_form(workspace, "declare")
    await workspace.advance(timedelta(days=6))
    await workspace.fill_in(MEMBER, **INTEREST, open_votes=find_option(workspace, FIRST))
    assert f"Your interest was not declared on the vote. Voting on {FIRST} closed" in read_page(workspace)
    assert "Your interest is in the register" in read_page(workspace)
    assert await list_conflicts(workspace) == []


async def test_the_receipt_offers_a_vote_that_started_while_the_form_was_open(workspace):
    await open_form(workspace, "declare")
    await start_vote(workspace, "Dressings")
    await workspace.fill_in(MEMBER, **INTEREST, open_votes="none")
    assert f"This doesn’t cover the open vote cluster-{YEAR}-2: Dressings" in read_page(workspace)
    await workspace.slack.press_view(MEMBER, "conflict.declare")
    await workspace.fill_in(MEMBER, **INTEREST)
    assert await list_conflicts(workspace) == [(f"cluster-{YEAR}-2", MEMBER, NATURE)]


async def test_confirming_the_register_offers_the_open_vote(workspace):
    await workspace.slack.command(MEMBER, CHANNEL, "/quorate confirm")
    await workspace.fill_in(MEMBER, declarations="right")
    assert f"This doesn’t cover the open vote {FIRST}" in read_page(workspace)


async def test_the_form_for_agenda_items_asks_about_the_open_vote(workspace):
    await called(workspace)
    await workspace.slack.command(MEMBER, CHANNEL, "/quorate declare item")
    item = find_option(workspace, "Flu clinics", "item")
    await workspace.fill_in(MEMBER, **INTEREST, item=item, open_votes=find_option(workspace, FIRST))
    await workspace.told(LEAD, "has declared a conflict of interest on “Flu clinics")
    assert await list_conflicts(workspace) == [(FIRST, MEMBER, NATURE)]


@pytest.mark.parametrize("user", [MEMBER, "U0GP"], ids=["before voting", "after voting"])
async def test_home_offers_to_declare_an_interest_in_the_vote_itself(workspace, user):
    await workspace.slack.home(user)
    await workspace.slack.press_view(user, "conflict.declare", home=True)
    await workspace.fill_in(user, **INTEREST)
    assert await list_conflicts(workspace) == [(FIRST, user, NATURE)]


async def test_a_deputy_is_asked_about_the_vote_in_which_they_deputise(workspace):
    deputy = "U0ALTERNATE1"
    await workspace.slack.home(MEMBER)
    await workspace.slack.press_view(MEMBER, "acting.name", home=True)
    await workspace.fill_in(MEMBER, person=deputy, scope="standing")
    await workspace.until(lambda: workspace.slack.dms(deputy), "the request")
    await workspace.answer(deputy, "", "mandate.accept")
    await workspace.slack.command(deputy, workspace.slack.dm_channel(deputy), "/quorate declare")
    await workspace.fill_in(deputy, **INTEREST, open_votes=find_option(workspace, FIRST, user=deputy))
    assert await list_conflicts(workspace) == [(FIRST, deputy, NATURE)]


async def test_an_alternate_chair_is_asked_to_rule_by_message_and_on_run_meeting(workspace):
    chair, member, channel = "U0COUNCILCHIEFEXECUTIVE", "U0CCGCHIEFFINANCEOFFICER", "C0PMG"
    await workspace.move(to=f"{day(workspace, 30)}T09:45:00+00:00")
    await workspace.slack.command(chair, channel, "/quorate run")
    await workspace.slack.press_view(chair, "meeting.begin")
    await fill_in(
        workspace, "meeting.attendance", {"present": ["council-chief-executive", "ccg-chief-finance-officer"]}, chair
    )
    await fill_in(workspace, "agenda.add", {"title": "Falls pilot"}, chair)
    await workspace.slack.press_view(chair, "meeting.nobody-declares")
    await fill_in(workspace, "meeting.put", {"text": "That the pilot goes on."}, chair)

    def find_card():
        cards = workspace.slack.messages(channel, member)
        return next((card for card in cards if "conflict.declare" in workspace.slack.actions(card)), None)

    card = await workspace.until(find_card, "the card")
    await workspace.slack.press(member, channel, card["ts"], "conflict.declare")
    await workspace.fill_in(member, **INTEREST)
    assert "(alternate chair) has been asked to rule" in read_page(workspace, member).lower()
    assert "act for" not in (await workspace.told(chair, NATURE))["text"]
    await workspace.slack.press_view(chair, "meeting.run")
    assert NATURE in read_page(workspace, chair)
    await workspace.slack.press_view(chair, "conflict.rule.take-part")
    assert "Ruling recorded" in read_page(workspace, chair)
    assert "Ruling awaited" not in read_page(workspace, chair)
