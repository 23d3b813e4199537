"""What is owed after a tie, on an agenda item, by those who were asked to act for some time, and after the minutes."""

from datetime import UTC, date, datetime, timedelta

from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.duties.tasks import to_do
from bot.services.minutes.copies import CopyMinutes, ReleaseMinutes, copy_minutes, release_minutes
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, StartDraft, choose_terms, start_draft
from storage.facts import Body, MinutesState
from tests.services.decisions.helpers.casting import confirms, gives, tied
from tests.services.duties.conftest import partners, planning
from tests.services.duties.helpers.owed_others import held
from tests.services.duties.owing import named, owed
from tests.services.minutes.stored_world import change
from tests.support.services.conflicts.item_conflicts import declare, item_of, rule
from tests.support.services.meeting_world import HELD, called
from tests.support.services.world import COLLEAGUE, DEADLINE, PEOPLE, SECRETARY

__all__ = ["partners", "planning"]
LEAD = PEOPLE["lead"]
WEEK = timedelta(days=8)


async def test_after_a_tie_the_chair_owes_the_casting_vote_and_the_word_that_it_was_properly_taken(either):
    decision = await tied(either)
    found = await owed(either, DEADLINE + WEEK)
    casting, word = found[f"casting-vote:{decision}"], found[f"result-confirmation:{decision}"]
    assert (casting.owners, casting.on, casting.act, casting.clause) == ((LEAD,), date(2026, 12, 8), "casting", "6")
    assert (word.owners, word.act) == ((LEAD,), "confirm")
    await gives(either, decision)
    await confirms(either, decision)
    left = await owed(either, DEADLINE + WEEK)
    assert not {casting.key, word.key} & set(left)


async def test_a_conflict_on_an_agenda_item_is_to_be_ruled_on_by_the_meeting(either):
    meeting = await called(either)
    declared = await declare(either, await item_of(either, meeting))
    (ruling,) = named(await owed(either, HELD + timedelta(days=1)), "rule-on-item")
    assert (ruling.owners, ruling.on, ruling.subject) == ((LEAD,), HELD.date(), declared.conflict)
    await rule(either, declared)
    assert not named(await owed(either, HELD + timedelta(days=1)), "rule-on-item")


async def test_who_is_asked_to_act_for_some_time_owes_an_answer_within_a_week(world):
    facts = {"body": world.body, "person": COLLEAGUE, "scope": "standing"}
    asked = await world.do(name_alternate, NameAlternate, PEOPLE["gp"], **facts)
    mandate = (await owed(world, world.now + WEEK))[f"answer-mandate:{asked.mandate}"]
    assert (mandate.owners, mandate.on, mandate.clause) == ((COLLEAGUE,), date(2026, 12, 1), "3.2.2")
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=asked.mandate, accept=True)
    assert mandate.key not in await owed(world, world.now + WEEK)


async def test_m45_minutes_are_copied_to_the_authorised_officers_within_seven_days(partners):
    at = datetime(2026, 12, 17, 14, tzinfo=UTC)
    meeting = await held(partners, at)
    copies = (await owed(partners, at + WEEK))[f"minutes-copies:{meeting}"]
    assert (copies.on, copies.owners, copies.clause) == (date(2026, 12, 24), (SECRETARY,), "4.5")
    facts = {"meeting": meeting, "recipients": ("U62",), "way": "email"}
    await partners.do(copy_minutes, CopyMinutes, SECRETARY, **facts)
    assert copies.key not in await owed(partners, at + WEEK)


async def test_p5k_approved_minutes_are_made_available_to_the_members(planning):
    at = datetime(2027, 1, 14, 14, tzinfo=UTC)
    meeting = await held(planning, at, MinutesState.APPROVED)
    release = (await owed(planning, at + WEEK))[f"minutes-release:{meeting}"]
    assert (release.on, release.owners, release.clause) == (date(2027, 1, 21), (SECRETARY,), "5")
    await planning.do(release_minutes, ReleaseMinutes, SECRETARY, meeting=meeting)
    assert release.key not in await owed(planning, at + WEEK)


async def test_a_change_of_the_terms_is_owed_a_second_persons_look(world):
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    about = {"source": "kept", "terms": {}, "holds_from": "2026-12-24", "agreed": "Minute 4"}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **about)
    assert f"activate:{draft}" not in await owed(world, world.now + WEEK)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    look = (await owed(world, world.now + WEEK))[f"activate:{draft}"]
    assert (look.owners, look.on, look.act) == ((LEAD,), date(2026, 12, 1), "activate")
    await world.do(answer_draft, AnswerDraft, LEAD, draft=draft, activate=True)
    assert look.key not in await owed(world, world.now + WEEK)


async def test_the_secretary_is_asked_to_release_approved_minutes_that_the_site_waits_for(world):
    async def list_releases():
        tasks = await world.look(lambda tx: to_do(tx, tx.body(world.body), world.now, world.now))
        return {task.subject: task.owners for task in tasks if task.act == "minutes-release"}

    first = datetime(2027, 1, 14, 14, tzinfo=UTC)
    meetings = [await held(world, first + WEEK * number, MinutesState.APPROVED) for number in range(5)]
    assert await list_releases() == {}
    await change(world, lambda tx: tx.update(Body, world.body, public=True))
    assert await list_releases() == dict.fromkeys(meetings, (SECRETARY,))
    await world.do(release_minutes, ReleaseMinutes, SECRETARY, meeting=meetings[0])
    assert set(await list_releases()) == set(meetings[1:])
