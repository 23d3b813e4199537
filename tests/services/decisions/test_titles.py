"""A title can be corrected during and after a vote, without changing what was voted on."""

import pytest

from bot.rules.facts.findings import Result
from bot.services.bodies.erasure import Erase, erase
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from bot.services.decisions.editing import EditTitle, TitleEdited, edit_title
from bot.text import words
from bot.views.votes.explanation import explanation
from tests.services.decisions.helpers.titles import list_problems
from tests.services.minutes.stored_world import approve, hold_meeting, send
from tests.support.services.world import PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import audit

LEAD, GP = PEOPLE["lead"], PEOPLE["gp"]


async def edit(world, decision, title, by=LEAD):
    return await world.do(edit_title, EditTitle, by, decision=decision, title=title)


async def read(world, decision):
    return await world.look(lambda tx: tx.decision(decision))


async def show_details(world, decision, reader):
    return str(explanation(await world.brief(decision, reader), words("en")))


async def test_the_votes_and_the_frozen_text_stay_and_both_verifiers_agree(either, tmp_path):
    decision = await either.opened(title="Wuond clinic")
    frozen = (await read(either, decision)).text_sha
    await either.votes(decision, PEOPLE)
    assert isinstance(await edit(either, decision, "Wound clinc"), TitleEdited)
    await either.close(decision)
    before = await either.brief(decision)
    await edit(either, decision, " Wound\nclinic ")
    await edit(either, decision, "Wound clinic")

    after = await either.brief(decision)
    assert (after.decision.title, after.decision.titles[:-1]) == ("Wound clinic", ("Wuond clinic", "Wound clinc"))
    assert (after.outcome.result, after.seats, after.check) == (Result.CARRIED, before.seats, before.check)
    assert (await read(either, decision)).text_sha == frozen
    assert (await either.events()).count("slack:decision:retitled") == 2
    assert await list_problems(either) == ()
    assert await audit(either, tmp_path) == ""
    assert "Earlier title: " in (details := await show_details(either, decision, GP))
    assert "Wuond clinic" in details
    assert "decision.title" not in details
    assert "decision.title" in await show_details(either, decision, LEAD)


async def test_no_amount_can_be_added_changed_or_removed(world):
    plain, priced = await world.opened(), await world.opened(title="Fridges for £12,500", text="That we buy fridges.")
    wrong = [(plain, f"Clinic {amount}") for amount in ("£5", "50k", "two thousand pounds", "$40", "125", "12,500")]
    wrong += [(priced, f"Fridges {amount}") for amount in ("for £125,000", "for €12,500", "", "£12,500 and £12,500")]
    for decision, title in wrong:
        assert (await edit(world, decision, title)).errors["title"].code == "title-changes-amount", title
    assert "title" in (await edit(world, plain, " ")).errors
    assert "slack:decision:retitled" not in await world.events()
    assert isinstance(await edit(world, plain, "Clinic at 12 High Street, 2027"), TitleEdited)
    assert isinstance(await edit(world, priced, "Vaccine fridges (£12.5k)"), TitleEdited)


async def test_it_ends_when_later_minutes_are_approved_and_never_applies_to_a_motion(world):
    decision = await world.opened()

    async def close_as_of_its_deadline(_meeting):
        await world.close(decision, world.now)

    held = await hold_meeting(world, confidential=False, after_start=close_as_of_its_deadline)
    await send(world, held)
    refused(await edit(world, held.decision, "Flu"), "title-of-motion")
    assert isinstance(await edit(world, decision, "Clinic"), TitleEdited)
    await approve(world, held)
    refused(await edit(world, decision, "Clinics"), "title-minuted")
    assert not (await world.brief(decision, LEAD)).reader.edits_title


async def test_someone_with_an_interest_cannot_rename_the_matter(world):
    decision = await world.opened()
    await world.do(declare_conflict, DeclareConflict, LEAD, decision=decision, kind="personal", nature="My sister")
    refused(await edit(world, decision, "Something else"), "title-with-interest")


async def test_a_translation_is_kept_and_an_outsider_sees_no_earlier_confidential_title(world):
    welsh = {"elsewhere": "cy", "title_there": "Clinig", "text_there": "Ariannu clinig."}
    decision = await world.opened(title="Zebra clinc", confidential="It names staff", **welsh)
    await edit(world, decision, "Zebra clinic")
    assert (await read(world, decision)).title.within("cy") == "Clinig"
    assert await list_problems(world) == ()
    assert (await world.brief(decision, GP)).decision.titles[:-1] == ("Zebra clinc",)
    assert "Zebra" not in repr(await world.brief(decision, "U0FINANCE"))


@pytest.mark.parametrize(("first", "second"), [("Care of Mrs Jones", "Home care"), ("Home care", "Care of Mrs Jones")])
async def test_erasure_reaches_every_title(world, first, second):
    decision = await world.opened(title=first)
    await edit(world, decision, second)
    facts = {"words": "Mrs Jones", "person": "", "reason": "A patient", "instead": "[Erased]"}
    await world.do(erase, Erase, SECRETARY, body=world.body, **facts)
    assert set((await read(world, decision)).titles) == {"Home care", "Care of [Erased]"}
    assert await list_problems(world) == ()


async def test_a_title_that_the_log_does_not_have_is_reported(world):
    decision = await world.opened(title="Clinic")
    await world.do(
        lambda tx, _: tx.update_decision(decision, title_history="Clinic\nParty"),
        EditTitle,
        LEAD,
        decision="",
        title="",
    )
    assert "cluster-2026-1: its title is not what the log says" in await list_problems(world)
