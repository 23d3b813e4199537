"""A running committee finishes a change of rules that it began as an interview, and keeps its people."""

import pytest

from bot.rules.editing.edit import list_unset
from bot.services.bodies.terms import list_cases
from bot.services.setup.activation import SubmitDraft, submit_draft
from bot.services.setup.drafts import ChooseTerms, StartDraft, choose_terms, start_draft
from bot.terms.interview.terms import find_broken_cases, list_checks
from bot.terms.reading import read_terms_data
from tests.stories.helpers.second_person import answer_examples
from tests.support.interview import secretary
from tests.support.interview.secretary import EN, PLAIN, begin, finish
from tests.support.services.bodies.interviewed import hall
from tests.support.stories.body_set_up import GENERAL, workspace
from tests.support.stories.forms import list_fields, read_page, read_store, submit
from tests.support.stories.hall import CHAIR, REQUEST, ask_chair, make_runner
from tests.support.stories.interviews import USER, add_old_change, upgrade_draft
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.your_rules import get_form, read_draft, read_terms
from tests.support.views.reading import read
from tests.support.waiting import LoopLimit

__all__ = ["workspace"]

CHANGE = "Approve the new rules"
CLUSTER = {name: value for name, value in PLAIN.items() if name != "members"}
CLUSTER |= {"chair_role": "cluster-lead", "vice_chair_role": "dental-collaborative-lead", "quorum_chair": "either"}


async def interview_cluster(workspace, *changes):
    """Finish an interview about the cluster's own roles, with any `(old, new)` changes to their list."""
    terms = await read_terms(workspace)
    members = "\n".join(
        [*(seat.title for seat in terms.seats), *(f"{role.title} (no vote)" for role in terms.attendees)]
    )
    for old, new in changes:
        members = members.replace(old, new)
    return finish(begin(), CLUSTER | {"members": members})


async def reach_last_form(workspace, interview, channel=CHANNEL):
    """Send a change as an earlier version did, and take the Chair through the examples."""
    draft = await add_old_change(workspace, channel, interview)
    await make_runner(workspace)(submit_draft, SubmitDraft, USER, draft=draft)
    await upgrade_draft(workspace, draft)
    await workspace.answer(CHAIR, CHANGE, "setup.activate")
    checks = list_checks(interview, EN)
    answers = {f"example-{index}": "yes" if check.outcome else "no" for index, check in enumerate(checks)}
    limit = LoopLimit()
    while workspace.slack.view(CHAIR)["callback_id"] == "setup.examples":
        limit.count_turn()
        await workspace.slack.submit(CHAIR, {name: answers[name] for name in list_fields(workspace, CHAIR)})
    return read_page(workspace, CHAIR)


def read_cluster(workspace, query):
    return read_store(workspace, lambda tx: query(tx, tx.body_in_channel(CHANNEL)))


def list_holders(tx, body):
    return {(entry.kind, entry.place, entry.person) for entry in tx.appointments(body.id) if entry.state != "ended"}


async def test_roles_keep_their_ids_and_people(workspace):
    before = await read_cluster(workspace, list_holders)
    assert "lose their role" not in await reach_last_form(workspace, await interview_cluster(workspace))
    await submit(workspace, CHAIR)
    terms, cases = await read_cluster(workspace, lambda tx, body: (tx.terms(body.terms), list_cases(tx, body.id)))
    assert terms.may_preside == ("lead", "dental")
    assert await read_cluster(workspace, list_holders) == before
    assert cases
    assert find_broken_cases(terms, cases) == ((), ())


@pytest.mark.parametrize("how", ["withdrawn", "sent back"])
async def test_a_change_that_was_sent_before_the_upgrade_is_converted_when_it_comes_back(workspace, how):
    draft = await add_old_change(workspace, CHANNEL, await interview_cluster(workspace))
    await make_runner(workspace)(submit_draft, SubmitDraft, USER, draft=draft)
    await upgrade_draft(workspace, draft)
    assert (await read_draft(workspace)).source == "interview"
    if how == "withdrawn":
        await workspace.slack.command(USER, CHANNEL, "/quorate setup")
        await workspace.slack.press_view(USER, "setup.take-back")
    else:
        await workspace.answer(CHAIR, CHANGE, "setup.return")
        await workspace.slack.submit(CHAIR, {"reason": "The quorum is wrong"})
    assert (await read_draft(workspace)).source == "kept"
    assert await workspace.demo.bot.store.pending_upgrades() == []


async def test_a_change_with_no_answers_opens_on_the_rules_in_force(workspace):
    before = await read_terms(workspace)
    await upgrade_draft(workspace, await add_old_change(workspace, CHANNEL, begin(), is_finished=False))
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    assert get_form(workspace) == "setup.rules"
    draft = await read_draft(workspace)
    assert (draft.source, draft.terms["id"], list_unset(draft.terms)) == ("kept", before.id, ())
    assert "· changed" not in read_page(workspace, USER)


async def test_an_open_change_keeps_its_answers_and_the_committees_roles_and_country(workspace):
    before = await read_terms(workspace, "C0PMG")
    members = "\n".join(seat.title for seat in before.seats)
    started = secretary.submit(begin(), "members", members=members)
    await upgrade_draft(workspace, await add_old_change(workspace, "C0PMG", started, is_finished=False))
    await workspace.slack.command(USER, "C0PMG", "/quorate terms")
    terms = (await read_draft(workspace)).terms
    assert [seat["id"] for seat in terms["seats"]] == [seat.id for seat in before.seats]
    assert terms["holidays"] == "England"
    assert {"members", "quorum", "place"} & set(list_unset(terms)) == {"members", "quorum"}


async def test_the_approver_is_told_who_loses_a_role_and_a_member_who_now_attends_stays(workspace):
    attends = ("Third Sector representative", "Third Sector representative (no vote)")
    interview = await interview_cluster(workspace, ("Community Pharmacy Collaborative Lead\n", ""), attends)
    pages = [await reach_last_form(workspace, interview)]
    request = await workspace.told(CHAIR, CHANGE)
    for page in (*pages, "\n".join(read(request["blocks"]))):
        assert "lose their role" in page
        assert "Community Pharmacy Collaborative Lead: @U0PHARMACY" in page
        assert "U0THIRDSECTOR" not in page
    await submit(workspace, CHAIR)
    assert ("attendee", "third-sector", "U0THIRDSECTOR") in await read_cluster(workspace, list_holders)
    told = await workspace.told("U0PHARMACY", "Your appointment ended on 24 Nov")
    assert "Community Pharmacy Collaborative Lead" in told["text"]


async def test_approving_a_terms_file_from_home_first_names_who_loses_a_role(workspace):
    do, body, terms = (
        make_runner(workspace),
        await read_cluster(workspace, lambda _, body: body),
        read_terms_data("cluster"),
    )
    terms = {**terms, "seats": [{**seat, "id": "teeth"} if seat["id"] == "dental" else seat for seat in terms["seats"]]}
    draft = (await do(start_draft, StartDraft, USER, body=body.id)).draft
    about = {"holds_from": "2099-01-01", "agreed": "Minute 4"}
    await do(choose_terms, ChooseTerms, USER, draft=draft, source="own", terms=terms, **about)
    await do(submit_draft, SubmitDraft, USER, draft=draft)
    row = next(block for block in (await workspace.slack.home(CHAIR))["blocks"] if "Approve the" in str(block))
    await workspace.slack.press_view(CHAIR, "task.open", block_id=row["block_id"], home=True)
    await workspace.slack.press_view(CHAIR, "setup.activate")
    assert "Dental Collaborative Lead: @U0DENTAL" in read_page(workspace, CHAIR)
    await submit(workspace, CHAIR)
    await workspace.told(USER, "approved the rules")


async def test_the_approver_first_sees_each_changed_rule_as_it_was_and_will_be(workspace):
    await ask_chair(workspace, hall())
    await workspace.answer(CHAIR, REQUEST, "setup.activate")
    await answer_examples(workspace)
    assert "What changes" not in read_page(workspace, CHAIR)
    await submit(workspace, CHAIR)
    page = await reach_last_form(workspace, hall(quorum_number="4"), GENERAL)
    assert page.count("Old rule:") == 1
    assert page.index("Old rule: The quorum is 5 of") < page.index("New rule: The quorum is 4 of") < page.index("“2.")


async def test_rules_that_did_not_come_from_an_interview_are_compared_too(workspace):
    page = await reach_last_form(workspace, await interview_cluster(workspace))
    assert "New rule: 5 of 12 members" in page.partition("Quorum for decisions")[2].partition("own practice")[0]


async def discard_from_list(workspace, user):
    await workspace.slack.command(user, CHANNEL, "/quorate setup")
    await workspace.slack.press_view(user, "setup.drop")
    assert "The draft has been discarded" in read_page(workspace, user)
    assert not await read_store(workspace, lambda tx: [draft for draft in tx.drafts() if draft.begun])


async def test_another_officer_discards_a_change_of_rules_without_opening_it(workspace):
    await add_old_change(workspace, CHANNEL)
    await discard_from_list(workspace, CHAIR)


async def test_a_new_committee_is_discarded_without_opening_it(workspace):
    do = make_runner(workspace)
    draft = (await do(start_draft, StartDraft, USER)).draft
    await do(
        choose_terms, ChooseTerms, USER, draft=draft, source="document", terms={}, key="", name="Hall", channel=GENERAL
    )
    await discard_from_list(workspace, USER)


async def test_a_submitted_draft_is_withdrawn_and_discarded_without_opening_it(workspace):
    await ask_chair(workspace)
    await discard_from_list(workspace, USER)
