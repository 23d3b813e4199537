"""A body goes live once a second person has activated it."""

from bot.services.briefs.setup import DraftsQuery, my_drafts
from bot.services.setup.activation import (
    AnswerDraft,
    DraftAnswered,
    DraftSubmitted,
    SubmitDraft,
    answer_draft,
    submit_draft,
)
from bot.services.setup.drafts import DraftSaved, FillBlanks, fill_blanks
from bot.services.setup.people import NameOfficers, name_officers
from storage.facts import Draft, DraftState
from tests.support.services.bodies.founding import ready
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, refused


async def test_a_body_goes_live_when_the_second_person_activates_it(either):
    draft = await ready(either)
    answer = await either.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert answer == DraftSubmitted(draft=draft, asked=(PEOPLE["lead"],))
    assert [p["to"] for p in await either.parcels("activation-request")] == [PEOPLE["lead"]]
    for person in (SECRETARY, COLLEAGUE, PEOPLE["gp"]):
        refused(await either.do(answer_draft, AnswerDraft, person, draft=draft, activate=True), "not-the-second-person")
    live = await either.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)
    assert isinstance(live, DraftAnswered)
    body = await either.look(lambda tx: tx.body_by_key("north"))
    assert (body.id, body.channel) == (live.body, "C0NORTH")
    holders = await either.look(lambda tx: tx.holders(body.id))
    assert (holders["lead"], holders["dental"]) == (PEOPLE["lead"], None)
    (signatory,) = await either.look(lambda tx: tx.officers(body.id, "signatory"))
    assert (await either.look(lambda tx: tx.address_of(signatory))).email == "ann@example.org"
    assert await either.look(lambda tx: tx.contacts(body.id)) == ()
    (version,) = await either.look(lambda tx: tx.versions(body.id))
    assert (version.version, version.terms, version.confirmed_by) == (1, body.terms, PEOPLE["lead"])
    assert version.entered_by == SECRETARY
    assert [p["to"] for p in await either.parcels("body-live")] == ["C0NORTH"]
    refused(await either.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True), "draft-ended")


async def test_the_chair_submits_and_the_secretariat_activates(world):
    draft = await ready(world, by=PEOPLE["lead"])
    answer = await world.do(submit_draft, SubmitDraft, PEOPLE["lead"], draft=draft)
    assert answer.asked == (SECRETARY,)


async def test_nobody_but_chair_or_secretariat_submits(world):
    draft = await ready(world, by=COLLEAGUE)
    refused(await world.do(submit_draft, SubmitDraft, COLLEAGUE, draft=draft), "not-chair-or-secretariat", "2.2")
    assert (await world.look(lambda tx: tx.get(Draft, draft))).state is DraftState.OPEN


async def test_chair_and_secretariat_in_one_person_make_no_two_people(world):
    draft = await ready(world)
    facts = {"draft": draft, "officers": {"secretariat": (PEOPLE["lead"],)}}
    await world.do(name_officers, NameOfficers, SECRETARY, **facts)
    answer = await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert answer.errors["officers"].code == "second-person-missing"


async def test_errors_in_the_terms_keep_a_draft_from_being_submitted(world):
    draft = await ready(world)
    answer = await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft, lint_errors=2)
    assert answer.errors["source"].code == "terms-faults-unreadable"


async def test_a_draft_that_was_sent_back_can_be_changed_and_sent_again(world):
    draft = await ready(world)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    refused(await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values={}), "draft-submitted")
    await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=False)
    assert [p["to"] for p in await world.parcels("activation-answered")] == [SECRETARY]
    assert isinstance(await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values={}), DraftSaved)
    assert isinstance(await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft), DraftSubmitted)


async def test_whoever_submitted_a_draft_takes_it_back_and_a_stranger_does_not(world):
    draft = await ready(world)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    refused(await world.do(answer_draft, AnswerDraft, COLLEAGUE, draft=draft, activate=False), "not-the-second-person")
    assert [one.id for one in await world.ask(my_drafts, DraftsQuery, SECRETARY)] == [draft]
    taken = await world.do(answer_draft, AnswerDraft, SECRETARY, draft=draft, activate=False)
    assert not taken.activated
    assert (await world.look(lambda tx: tx.get(Draft, draft))).state is DraftState.OPEN
    assert await world.parcels("activation-answered") == []


async def test_what_came_in_the_way_since_is_told_and_nothing_goes_live(world):
    draft = await ready(world)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    await world.adopt(key="other", channel="C0NORTH", meetings=())
    answer = await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)
    refused(answer, "channel-taken")
    assert await world.look(lambda tx: tx.body_by_key("north")) is None


async def test_a_draft_is_not_sent_while_another_for_its_channel_or_short_name_awaits_approval(world):
    first, second = await ready(world), await ready(world)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=first)
    errors = (await world.do(submit_draft, SubmitDraft, SECRETARY, draft=second)).errors
    assert {name: error.code for name, error in errors.items()} == {"channel": "channel-pending", "key": "key-pending"}
    assert errors["channel"].facts == {"person": SECRETARY}
    await world.do(answer_draft, AnswerDraft, SECRETARY, draft=first, activate=False)
    assert isinstance(await world.do(submit_draft, SubmitDraft, SECRETARY, draft=second), DraftSubmitted)


async def test_two_who_activate_at_once_make_one_body(world):
    draft = await ready(world)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    first = await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], request="tap", draft=draft, activate=True)
    again = await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], request="tap", draft=draft, activate=True)
    assert first == again
    assert len(await world.look(lambda tx: tx.bodies())) == 2
