"""A draft that an earlier version began by asking questions opens on "Your rules", with its answers."""

import pytest

from bot.rules.editing.edit import list_unset
from bot.services.setup.drafts import ASKED
from bot.views.components import form
from tests.support.imports.ticks import tick
from tests.support.interview import secretary
from tests.support.interview.secretary import DOCUMENT, PLAIN
from tests.support.services.bodies.interviewed import hall
from tests.support.stories.body_set_up import GENERAL, send_for_activation, workspace
from tests.support.stories.forms import list_fields, read_page, submit
from tests.support.stories.interviews import USER, add_old_draft, name_people, resume
from tests.support.stories.your_rules import CHAIR, change_rule, get_form, open_rule, read_draft, read_terms
from tests.support.ten_questions import read_committee

__all__ = ["workspace"]


def begin():
    """The members and officers are answered, and the quorum is next."""
    interview = secretary.submit(secretary.begin(DOCUMENT), "receipt")
    return secretary.submit(secretary.submit(interview, "members", **PLAIN), "chair", **PLAIN)


async def test_a_finished_interview_needs_only_its_country_and_is_approved_like_any_other(workspace):
    await add_old_draft(workspace, hall(), source="document")
    await resume(workspace)
    page = read_page(workspace, USER)
    assert (get_form(workspace), page.count("Not set yet")) == ("setup.rules", 1)
    assert "5 of 12" in page
    assert "Replace our document" in str(workspace.slack.view(USER))
    await change_rule(workspace, "place", holidays="Scotland")
    await submit(workspace, USER)
    await name_people(workspace, {"seats.chair": CHAIR})
    await send_for_activation(workspace, USER)
    await workspace.answer(CHAIR, "Approve the rules", "setup.activate")
    await workspace.told(USER, "approved the rules")
    terms = await read_terms(workspace, GENERAL)
    assert (len(terms.seats), terms.quorum_to_meet.clause, terms.tie.casting_vote) == (12, "2.1", True)
    assert (terms.holidays, terms.time_zone) == ("Scotland", "Europe/London")


async def test_an_unfinished_interview_keeps_its_answers_and_the_rest_are_still_to_set(workspace):
    interview = secretary.submit(begin(), "quorum", quorum_number="7", quorum_chair="no")
    await add_old_draft(workspace, interview, is_finished=False, source="document")
    await resume(workspace)
    assert "7 of 12" in read_page(workspace, USER)
    unset = {"majority", "spending", "interests", "deputies", "remote", "urgent", "notice", "tasks", "place"}
    assert set(list_unset((await read_draft(workspace)).terms)) == unset
    await open_rule(workspace, "majority")
    assert "initial_option" not in list_fields(workspace, USER)["majority.tie"]["element"]


async def test_a_first_step_that_still_offers_an_interview_is_out_of_date(workspace):
    draft = await add_old_draft(workspace, begin(), is_finished=False)
    before = await read_draft(workspace)
    await resume(workspace)
    modals, source = workspace.slack.stage.modals, form.typed(form.Field(name="source", label="Source"))
    modals.update(modals.top(USER), form.modal("setup.terms", "Set up", [source], close="No", submit="Go", about=draft))
    answer = await workspace.slack.submit(USER, {"source": "interview"})
    assert "out of date" in f"{answer.errors} {read_page(workspace, USER)}"
    assert await read_draft(workspace) == before


async def test_the_ten_questions_keep_their_answers_but_not_what_they_assumed(workspace):
    await add_old_draft(workspace, source=ASKED, terms=read_committee("trustees"))
    await resume(workspace)
    page = read_page(workspace, USER)
    assert "2 of 4" in page
    assert "7 clear days" in page
    assert set(list_unset((await read_draft(workspace)).terms)) == {
        "majority",
        "deputies",
        "remote",
        "urgent",
        "tasks",
        "place",
    }
    await open_rule(workspace, "majority")
    share = list_fields(workspace, USER)["majority.share"]["element"]
    assert share["initial_option"]["value"] == "two-thirds"


@pytest.mark.parametrize(
    ("role", "people"),
    [
        ("Clerk (no vote)", {"attendees.clerk": USER}),
        ("Honorary Secretary", {"seats.honorary-secretary": USER}),
        ("Secretary", {"roster": f"Secretary,{USER}"}),
    ],
)
async def test_the_person_in_the_secretarys_role_is_not_asked_for_again(workspace, role, people):
    await add_old_draft(workspace, hall(members=f"Chair\nVice-Chair\nTrustee x3\n{role}"))
    await resume(workspace)
    await change_rule(workspace, "place", holidays="Wales")
    await submit(workspace, USER)
    await workspace.slack.submit(USER, {"seats.chair": CHAIR} | people)
    if "roster" in people:
        await tick(workspace, USER)
        assert not list_fields(workspace, USER)
        await submit(workspace, USER)
    assert get_form(workspace) == "setup.officers"
    assert "officers.secretariat" not in list_fields(workspace, USER)
    assert f"Secretary: @{USER}" in read_page(workspace, USER)
    await submit(workspace, USER)
    await submit(workspace, USER)
    assert (await read_draft(workspace)).officers == {"secretariat": [USER]}
    await workspace.slack.press_view(USER, "setup.to.officers")
    await workspace.slack.press_view(USER, "setup.more", block_id="secretary")
    assert list_fields(workspace, USER)["officers.secretariat"]["element"]["initial_users"] == [USER]
