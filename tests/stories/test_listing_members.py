"""A school pastes its own list of governors, and the rules are fitted to it."""

from bot.rules.terms.reading import read_terms
from tests.support.imports.ticks import tick
from tests.support.stories.body_set_up import GENERAL, start_setup, workspace
from tests.support.stories.forms import list_fields, read_page, submit
from tests.support.stories.your_rules import USER, get_form, read_draft
from tests.support.waiting import LoopLimit

__all__ = ["workspace"]

GOVERNORS = """Name,Role,Appointed,Email
Carys Llewellyn,Chair of Governors,Sept 2023,
Huw Bevan,Parent Governor,1 Sep 24,
Ann Zed,Headteacher,,ann@example.org
Bob Yew,Diocesan Nominee,,bob@example.org
Cai Wyn,Business Manager,,cai@example.org"""


async def test_a_school_ticks_who_votes_and_answers_one_question(workspace):
    world = workspace.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    await workspace.slack.command(USER, GENERAL, "/quorate setup")
    await submit(workspace, USER, source="school", name="Blaenau", key="blaenau")
    limit = LoopLimit()
    while get_form(workspace) != "setup.people":
        limit.count_turn()
        assert not (await submit(workspace, USER)).errors
    assert "Governor 1" not in str(list_fields(workspace, USER))
    await submit(workspace, USER, roster=GOVERNORS)
    assert "Give at least one member a vote" in str((await submit(workspace, USER)).errors), "nothing is preset"
    await tick(workspace, USER, left_out=["Bob", "Cai"])
    assert "Left out: Bob Yew – Diocesan Nominee; Cai Wyn – Business Manager" in read_page(workspace, USER)
    await workspace.slack.press_view(USER, "setup.to.voters")
    assert len(list_fields(workspace, USER)["votes.1.0"]["element"]["initial_options"]) == 3
    await tick(workspace, USER, attends=["Cai"])
    page, fields = read_page(workspace, USER), list_fields(workspace, USER)
    assert fields["vacancies.0"]["label"]["text"] == "How many vacancies does the committee have?"
    assert "Read as Governor: Parent Governor" in page
    assert "initial_option" not in fields["vacancies.0"]["element"]

    await workspace.slack.submit(USER, {"vacancies.0": "2"})
    assert get_form(workspace) == "setup.officers"
    draft = await read_draft(workspace)
    terms = read_terms(draft.terms, draft.fill)
    titles = ["Chair", "Vice Chair", "Governor", "Governor", "Headteacher", "Diocesan Nominee"]
    assert [seat.shown_title for seat in terms.seats if seat.votes] == titles
    assert [seat.shown_title for seat in terms.seats if seat.id not in draft.seats] == ["Vice Chair", "Governor"]
    assert draft.attendees == {"business-manager": "Cai Wyn <cai@example.org>"}


async def test_each_page_of_a_long_list_keeps_its_answers(workspace):
    await start_setup(workspace, "company")
    limit = LoopLimit()
    while get_form(workspace) != "setup.people":
        limit.count_turn()
        assert not (await submit(workspace, USER)).errors
    others = [f"Owen {first}{second}" for first in "ABCDEFGH" for second in "abcdefghij"]
    await submit(workspace, USER, roster="\n".join(["Carys Llewellyn (Chair)", *others, "Huw Bevan"]))
    for page in (1, 2):
        assert f"page {page} of 2" in read_page(workspace, USER)
        await tick(workspace, USER, left_out=["Owen"])
    preview = read_page(workspace, USER)
    assert f"Left out: {'; '.join(others)}" in preview
    await workspace.slack.press_view(USER, "setup.to.voters")
    for page in (1, 2):
        assert len(list_fields(workspace, USER)[f"votes.{page}.0"]["element"]["initial_options"]) == 1
        await submit(workspace, USER)
    assert read_page(workspace, USER) == preview
