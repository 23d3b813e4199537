"""Every entry point opens the one "Declare an interest" form, and an interest in an open vote reaches the Chair."""

from datetime import datetime, timedelta

import pytest

from tests.stories.reminders import open_vote_from_digest, send_digest, send_reminder
from tests.support.simulated import list_dms
from tests.support.storage.looking import list_open_decisions
from tests.support.stories.forms import (
    choose,
    find_option,
    list_fields,
    read_page,
    read_preset,
    read_store,
    submit,
    wait_for_confirmation,
)
from tests.support.stories.meetings.running import called, console, day, fill_in
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.stories.years import YEAR
from tests.support.views.reading import read

MEMBER, LEAD = "U0PHARMACY", "U0LEAD"
FIRST = f"cluster-{YEAR}-1"
NATURE = "My pharmacy would supply the dressings"
INTEREST = {"kind": "financial", "nature": NATURE}
NOT_COVERED = "This doesn’t cover the open vote."


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as opened:
        opened.now = datetime.fromisoformat((await opened.move(seconds=1))["now"])
        yield opened


async def list_conflicts(workspace):
    """Return (reference, person, nature) for every interest that was declared on a vote."""

    def query(tx):
        return sorted(
            (decision.ref, conflict.declared_by, conflict.nature)
            for decision in tx.decisions(limit=10)
            for conflict in tx.conflicts(decision.id)
        )

    return await read_store(workspace, query)


async def list_register(workspace):
    """Return (committee, person, nature) for every registered interest."""
    return await read_store(
        workspace,
        lambda tx: sorted((body.key, it.person, it.nature) for body in tx.bodies() for it in tx.interests(body.id)),
    )


async def start_vote(workspace, title, **values):
    await workspace.slack.command(LEAD, CHANNEL, "/quorate open")
    await workspace.slack.press_view(LEAD, "open.more")
    outcome = await submit(workspace, LEAD, title=title, text="That we do it.", date=day(workspace, 9), **values)
    assert outcome.result == "clear"


async def open_form(workspace, route, user=MEMBER):
    slack = workspace.slack
    if route == "card":
        await workspace.tap(user, "conflict.declare")
    elif route == "home":
        home = await slack.home(user)
        action = next(action for action in slack.actions(home) if action.endswith(".declare"))
        await slack.press_view(user, action, block_id="personal" if action == "interest.declare" else None, home=True)
    elif route == "request":
        await slack.command(user, slack.dm_channel(user), "/quorate vote")
        await workspace.answer(user, "Wound-care", "conflict.declare")
    elif route == "digest":
        await send_digest(workspace, user)
        await open_vote_from_digest(workspace, user)
        await slack.press_view(user, "conflict.declare")
    elif route == "reminder":
        reminder = await send_reminder(workspace, user)
        await slack.press(user, slack.dm_channel(user), reminder["ts"], "conflict.declare")
    elif route == "message":
        await slack.command(user, slack.dm_channel(user), "/quorate declare")
    else:
        await slack.command(user, CHANNEL, f"/quorate {route}")
    if route == "confirm":
        await workspace.fill_in(user, declarations="changed")
    if route in {"interests", "confirm"}:
        await slack.press_view(user, "interest.declare")


async def test_every_entry_point_presets_the_open_vote_and_stores_the_same_declaration(workspace):
    routes = {
        "request": MEMBER,
        "card": "U0DENTAL",
        "home": "U0GP",
        "declare": "U0AHP",
        "conflict": "U0OPTOMETRY",
        f"declare {FIRST}": "U0THIRDSECTOR",
        "message": LEAD,
        "digest": "U0MENTALHEALTH",
        "reminder": "U0DEVELOPMENTMANAGER",
    }
    for route, user in routes.items():
        await open_form(workspace, route, user)
        assert read_preset(workspace, user, "about").startswith("Vote: Wound-care"), route
        await submit(workspace, user, **INTEREST)
        assert workspace.slack.view(user) is None
    assert await list_conflicts(workspace) == sorted((FIRST, user, NATURE) for user in routes.values())
    (decision,) = await list_open_decisions(workspace.demo.bot.store)
    assert {it.kind for it in await read_store(workspace, lambda tx: tx.conflicts(decision.id))} == {"financial"}
    assert await list_register(workspace) == []
    await workspace.told(LEAD, NATURE)
    confirmation = await wait_for_confirmation(workspace, "U0DENTAL", "Interest declared.")
    assert confirmation["text"].splitlines() == [
        "Interest declared. Carys Llewellyn will rule on whether you can vote.",
        "Wound-care clinic at Rhydfelin health centre",
    ]


@pytest.mark.parametrize("route", ["interests", "confirm"])
async def test_an_interest_for_the_register_only_offers_the_open_vote(workspace, route):
    await open_form(workspace, route)
    assert read_preset(workspace, MEMBER, "about") == "The register only"
    await submit(workspace, MEMBER, **INTEREST)
    assert (await list_conflicts(workspace), await list_register(workspace)) == ([], [("cluster", MEMBER, NATURE)])
    confirmation = await wait_for_confirmation(workspace, MEMBER, f"Added to the register.\n{NOT_COVERED}")
    await workspace.slack.press(MEMBER, confirmation["channel"], confirmation["ts"], "conflict.declare")
    await submit(workspace, MEMBER, **INTEREST)
    assert await list_conflicts(workspace) == [(FIRST, MEMBER, NATURE)]


async def test_an_interest_in_a_vote_can_go_in_the_register_too(workspace):
    await open_form(workspace, "card")
    await choose(workspace, MEMBER, "register", "Add this")
    await submit(workspace, MEMBER, **INTEREST, organisation="Bryn Ltd")
    assert await list_conflicts(workspace) == [(FIRST, MEMBER, f"{NATURE} (Bryn Ltd)")]
    assert await list_register(workspace) == [("cluster", MEMBER, NATURE)]


async def test_a_changed_interest_can_be_declared_on_the_open_vote(workspace):
    await open_form(workspace, "interests")
    await submit(workspace, MEMBER, kind="financial", nature="I own a pharmacy")
    await workspace.slack.command(MEMBER, CHANNEL, "/quorate interests")
    await workspace.slack.press_view(MEMBER, "interest.change")
    await submit(workspace, MEMBER, nature=NATURE, open_votes=find_option(workspace, MEMBER, "open_votes", FIRST))
    assert await list_conflicts(workspace) == [(FIRST, MEMBER, NATURE)]


async def test_a_form_with_an_error_declares_nothing(workspace):
    await open_form(workspace, "interests")
    vote = find_option(workspace, MEMBER, "about", "Wound-care")
    dates = {"starts_on": "2020-02-02", "ends_on": "2020-01-01"}
    assert set((await submit(workspace, MEMBER, **INTEREST, **dates)).errors) == {"ends_on"}
    assert set((await submit(workspace, MEMBER, kind="nothing", about=vote)).errors) == {"kind"}
    assert (await list_conflicts(workspace), await list_register(workspace)) == ([], [])


async def test_an_interest_is_declared_on_the_chosen_vote_and_the_others_are_offered(workspace):
    await start_vote(workspace, "Dressings")
    await open_form(workspace, "declare")
    assert "initial_option" not in list_fields(workspace, MEMBER)["about"]["element"]
    await choose(workspace, MEMBER, "about", "Dressings")
    await submit(workspace, MEMBER, **INTEREST)
    assert await list_conflicts(workspace) == [(f"cluster-{YEAR}-2", MEMBER, NATURE)]
    warning = "This doesn’t cover the other open vote."
    receipt = await wait_for_confirmation(workspace, MEMBER, warning)
    declared, _, offered = " ".join(read(receipt["blocks"])).partition(warning)
    assert ("Wound-care" in declared, "Dressings" in declared) == (False, True)
    assert ("Wound-care" in offered, "Dressings" in offered) == (True, False)


async def test_someone_on_two_committees_is_asked_which_and_sees_only_their_own_votes(workspace):
    await workspace.slack.command(LEAD, "C0PCPG", "/quorate declare")
    assert "Planning" in read_preset(workspace, LEAD, "body")
    assert "Wound-care" not in read_page(workspace, LEAD)
    await choose(workspace, LEAD, "about", "The register only")
    await submit(workspace, LEAD, **INTEREST)
    assert await list_register(workspace) == [("pcpg", LEAD, NATURE)]
    await wait_for_confirmation(workspace, LEAD, NOT_COVERED)
    await workspace.slack.command(LEAD, "C0PCPG", "/quorate declare")
    await choose(workspace, LEAD, "body", "Rhydfelin Cluster")
    await submit(workspace, LEAD, **INTEREST)
    assert await list_conflicts(workspace) == [(FIRST, LEAD, NATURE)]
    for user in ("U0FINANCE", "U0COUNTYDIRECTOR"):
        await workspace.slack.command(user, CHANNEL if user == "U0FINANCE" else "C0PCPG", "/quorate declare")
        assert "Wound-care" not in str(workspace.slack.view(user))


async def test_someone_without_a_vote_is_told_why_instead_of_getting_the_form(workspace):
    await open_form(workspace, "card", "U0FINANCE")
    assert not list_fields(workspace, "U0FINANCE")
    assert "(Quorate’s reading of clause 2.2)" in read_page(workspace, "U0FINANCE")


async def test_an_interest_in_a_confidential_vote_stays_out_of_the_register(workspace):
    await start_vote(workspace, "Tender", confidential="Commercial")
    await open_form(workspace, "declare")
    await choose(workspace, MEMBER, "register", "Add this")
    await submit(workspace, MEMBER, **INTEREST, about=find_option(workspace, MEMBER, "about", "Tender"))
    await wait_for_confirmation(workspace, MEMBER, "not added to the register")
    await workspace.told_in_confidence(LEAD, NATURE)
    assert await list_register(workspace) == []
    await open_form(workspace, f"declare cluster-{YEAR}-2")
    assert "register" not in list_fields(workspace, MEMBER)


async def test_the_form_says_so_if_the_vote_closed_while_it_was_open(workspace):
    await open_form(workspace, "declare")
    await choose(workspace, MEMBER, "register", "Add this")
    await workspace.advance(timedelta(days=6))
    await submit(workspace, MEMBER, **INTEREST)
    assert "Your interest was not declared on the vote" in read_page(workspace, MEMBER)
    assert "Added to the register." in read_page(workspace, MEMBER)
    assert await list_conflicts(workspace) == []


async def test_confirming_the_register_offers_the_open_vote(workspace):
    await workspace.slack.command(MEMBER, CHANNEL, "/quorate confirm")
    await workspace.fill_in(MEMBER, declarations="right")
    await wait_for_confirmation(workspace, MEMBER, NOT_COVERED)


async def test_every_entry_point_for_an_agenda_item_stores_the_same_declaration(workspace):
    notice = await called(workspace)
    await workspace.slack.press(MEMBER, CHANNEL, notice["ts"], "item.conflict")
    meeting = read_preset(workspace, MEMBER, "about")
    await open_form(workspace, "declare item", "U0AHP")
    await open_form(workspace, "card", "U0GP")
    for user in (MEMBER, "U0AHP", "U0GP"):
        await choose(workspace, user, "about", meeting)
        assert "This goes in the minutes, which may be published." in read_page(workspace, user)
        await submit(workspace, user, **INTEREST, item=find_option(workspace, user, "item", "Flu clinics"))
    stored = await read_store(
        workspace, lambda tx: [it for body in tx.bodies() for it in tx.item_conflicts_of(body.id)]
    )
    assert sorted(conflict.declared_by for conflict in stored) == ["U0AHP", "U0GP", MEMBER]
    assert len({(conflict.item, conflict.kind, conflict.nature, conflict.asked) for conflict in stored}) == 1
    assert await list_conflicts(workspace) == []
    receipt = await wait_for_confirmation(workspace, MEMBER, "will rule on whether you can take part.\nFlu clinics")
    assert receipt["text"].endswith(NOT_COVERED)
    assert NATURE not in (await workspace.told(LEAD, NATURE))["text"]


async def test_a_deputy_is_asked_about_the_vote_in_which_they_deputise(workspace):
    deputy = "U0ALTERNATE1"
    await workspace.slack.command(MEMBER, CHANNEL, "/quorate away on leave")
    await submit(workspace, MEMBER, person=deputy, last=day(workspace, 20))
    await workspace.until(lambda: list_dms(workspace.slack, deputy), "the request")
    await workspace.answer(deputy, "", "mandate.accept")
    await workspace.slack.command(deputy, workspace.slack.dm_channel(deputy), "/quorate declare")
    await workspace.fill_in(deputy, **INTEREST)
    assert await list_conflicts(workspace) == [(FIRST, deputy, NATURE)]


async def test_an_alternate_chair_is_asked_to_rule_by_message_and_on_run_meeting(workspace):
    chair, member, channel = "U0COUNCILCHIEFEXECUTIVE", "U0CCGCHIEFFINANCEOFFICER", "C0PMG"
    await workspace.move(to=f"{day(workspace, 30)}T09:45:00+00:00")
    screen = console(workspace, chair, channel)
    await screen.start("council-chief-executive", "ccg-chief-finance-officer")
    await screen.press("console.agenda")
    await fill_in(workspace, "agenda.add", {"title": "Falls pilot"}, chair)
    await screen.next_item()
    await screen.go_to("Falls pilot")
    await screen.put("That the pilot goes on.")

    def find_card():
        cards = workspace.slack.messages(channel, member)
        return next((card for card in cards if "conflict.declare" in workspace.slack.actions(card)), None)

    card = await workspace.until(find_card, "the card")
    await workspace.slack.press(member, channel, card["ts"], "conflict.declare")
    await workspace.fill_in(member, **INTEREST)
    await wait_for_confirmation(workspace, member, "will rule on whether you can vote")
    assert "act for" not in (await workspace.told(chair, NATURE))["text"]
    await workspace.slack.press_view(chair, "meeting.run")
    assert NATURE in read_page(workspace, chair)
    await screen.submit(ruling="Can vote")
    assert "Ruling recorded" in read_page(workspace, chair)
    assert screen.field("ruling") is None
