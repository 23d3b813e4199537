"""A draft that an earlier version began by asking questions opens on "Your rules", with its answers."""

from __future__ import annotations

import pytest

from bot.handlers.bodies import founding
from bot.rules.editing.edit import list_unset
from bot.services.setup.drafts import ASKED, digest_of
from bot.views.components import form
from bot.views.components.blocks import actions, button, section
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

MEMBERS = "Chair\nVice-Chair\nTrustee x2\nClerk (no vote)"


def begin():
    """The members and officers are answered, and the quorum is next."""
    interview = secretary.submit(secretary.begin(DOCUMENT), "receipt")
    return secretary.submit(secretary.submit(interview, "members", **PLAIN), "chair", **PLAIN)


async def leave_open(workspace, view):
    await workspace.slack.command(USER, GENERAL, "/quorate setup")
    modals = workspace.slack.stage.modals
    modals.update(modals.top(USER), view)


def render_old(callback, draft, *blocks):
    return form.modal(callback, "Set up", [section("Earlier"), *blocks], close="Close", submit="Next", about=draft)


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


async def test_a_step_left_open_is_saved_and_the_rest_are_still_to_set(workspace):
    interview = begin()
    draft = await add_old_draft(workspace, interview, is_finished=False, source="document")
    position = f"interview quorum {digest_of(interview.model_dump(mode='json'))} 1"
    fields = [form.typed(form.Field(name=f"{name}@1", label=name)) for name in ("quorum_number", "quorum_chair")]
    await leave_open(workspace, render_old("setup.interview", draft, section("Step") | {"block_id": position}, *fields))
    await workspace.slack.submit(USER, {"quorum_number@1": "7", "quorum_chair@1": "no"})
    assert "7 of 12" in read_page(workspace, USER)
    unset = {"majority", "spending", "interests", "deputies", "remote", "urgent", "notice", "tasks", "place"}
    assert set(list_unset((await read_draft(workspace)).terms)) == unset
    await open_rule(workspace, "majority")
    assert "initial_option" not in list_fields(workspace, USER)["majority.tie"]["element"]


async def test_every_old_button_and_form_leads_to_your_rules(workspace):
    draft = await add_old_draft(workspace, begin(), is_finished=False)
    old = [name for name, handler in founding.ACTIONS.items() if handler is founding.leave_old_form]
    assert len(old) == 13
    for action in old:
        view = render_old("setup.interview", draft, actions("old", button(action, "Back", f"{draft}:members")))
        await leave_open(workspace, view)
        await workspace.slack.press_view(USER, action)
        assert get_form(workspace) == "setup.rules", action
    for callback in ("setup.document", "setup.summary", "setup.interview", "setup.questions"):
        await leave_open(workspace, render_old(callback, draft))
        await workspace.slack.submit(USER, {})
        assert get_form(workspace) == "setup.rules", callback
    assert "12 with a vote" in read_page(workspace, USER)


@pytest.mark.parametrize("is_left_open", [False, True])
async def test_the_ten_questions_keep_their_answers_but_not_what_they_assumed(workspace, is_left_open):
    answers = {"members": MEMBERS, "quorum": "2", "vote": "two-thirds-members", "tie": "lost"}
    answers |= {"chair": "", "money": "same", "between": "7", "notice": "7", "conflicts": "away"}
    draft = await add_old_draft(workspace, source=ASKED, terms=None if is_left_open else read_committee("trustees"))
    if is_left_open:
        fields = [
            form.typed(form.Field(name=f"asked.{name}", label=name, optional=True), lines=True) for name in answers
        ]
        await leave_open(workspace, render_old("setup.questions", draft, *fields))
        await workspace.slack.submit(USER, {f"asked.{name}": value for name, value in answers.items()})
    else:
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
