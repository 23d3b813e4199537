"""A person says what a new list renames, and that changes no vote, quorum, office, lead or task."""

from dataclasses import replace

import pytest

from bot.rules.editing.edit import ask_about_names
from bot.rules.editing.history import load_history
from bot.rules.editing.questions import NO, UnfitAnswerError
from bot.rules.editing.roles import has_newly_shared_vote
from bot.terms.reading import MODELS
from tests.rules.editing.answers import show, start, submit
from tests.rules.editing.helpers.organisation_names import hold_vote
from tests.support.rules.editing.editing import change, get_answers, load, start_own
from tests.support.rules.editing.renaming import describe, rename_everything


def save(history, lists, truth):
    """Save the lists, and answer each question from `truth`, in which None means removed or new."""
    answers = {}
    for question in ask_about_names(history.current, lists, has_people=True):
        options = {title: option for option, title in question.titles.items()} | {None: NO}
        answers[question.name] = options[truth[question.about]]
    return submit(history, "members", lists | answers)


def retype(model, old, new, name="voters"):
    return {name: get_answers(load(model), "members")[name].replace(old, new)}


@pytest.mark.parametrize("model", MODELS)
@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(1, 10))])
def test_everything_can_be_renamed_and_reordered_twice(model, seed):
    history = start(model)
    expected = describe(history.current.terms)
    for turn in range(2):
        before = history.current.terms
        lists, truth = rename_everything(show(history, "members"), before, 2 * seed + turn)
        lines = show(history, "members")["voters"].splitlines()
        history = save(history, lists, truth)
        assert describe(history.current.terms) == expected
        assert show(history, "members")["voters"].splitlines() == [truth[line] for line in lines]


def test_roles_with_one_title_are_not_matched_by_their_order():
    history = load_history({}, start_own(voters="Chair\nDelegate / Zoo\nDelegate / Mill"))
    truth = {"Delegate / Zoo": "Delegate / Park", "Delegate / Mill": "Delegate / Works"}
    terms = save(history, {"voters": "Chair\nDelegate / Works\nDelegate / Park"}, truth).current.terms
    assert terms.organisations[terms.seat("delegate").organisation] == "Park"


def test_a_similar_title_is_only_a_preset_and_removal_is_obeyed_in_later_saves():
    history = load_history({}, start_own(voters="Chair\nStaff Governor"))
    lists = {"voters": "Student Governor\nChair"}
    (question,) = ask_about_names(history.current, lists, has_people=True)
    assert question.titles[question.value] == "Student Governor"
    assert not ask_about_names(history.current, lists, has_people=False)
    history = save(history, {"voters": "Chair\nStudent Governor"}, {"Staff Governor": None})
    history = save(history, {"voters": "Chair\n2 x Student Governor"}, {})
    assert {seat.role for seat in history.current.terms.seats} == {"chair", "student-governor"}


def test_a_role_that_was_removed_is_not_renamed_by_adding_a_similar_one_later():
    history = load_history({}, start_own(voters="Chair\nBursar\nStaff Governor"))
    for voters in ("Chair\nBursar", "Chair\nBursar\nStudent Governor"):
        history = save(history, {"voters": voters}, {})
    assert "staff-governor" not in history.current.terms.seat_ids


@pytest.mark.parametrize(("answer", "votes"), [("Health Board", 1), (None, 2)])
def test_the_health_boards_name_in_the_details_has_a_second_vote_only_by_choice(answer, votes):
    written = replace(load("pcpg"), fill=load("pcpg").fill | {"health_board": "Taf UHB"})
    lists = {"voters": get_answers(written, "members")["voters"] + "\nBursar / Taf UHB"}
    assert [row.value for row in ask_about_names(written, lists, has_people=False)] == ["health-board"]
    terms = save(load_history({}, written), lists, {"Taf UHB": answer}).current.terms
    assert hold_vote(terms, ("county-director", "bursar"))[1] == votes


@pytest.mark.parametrize(
    ("lead", "votes"), [("director-of-planning", (1, 0)), ("county-director", (0, 1)), (NO, (0, 0))]
)
def test_the_chosen_role_casts_the_organisations_vote(lead, votes):
    terms = change(load("pcpg"), "members", lead__health_board=lead).terms
    assert hold_vote(terms, ("director-of-planning",), ("county-director",))[1:] == votes
    assert not has_newly_shared_vote(load("pcpg").terms, terms)


def test_a_lead_that_becomes_several_people_shares_the_vote():
    terms = change(load("pcpg"), "members", **retype("pcpg", "Cluster Leads", "3 x Cluster Lead")).terms
    assert ("clusters" in terms.units, "clusters" in terms.leads) == (True, False)


def test_a_partner_that_is_left_without_a_vote_is_not_needed_for_the_quorum():
    lists = retype("pmg", "Clinical Commissioning Group", "Taf UHB")
    terms = save(start("pmg"), lists, {"Taf UHB": None}).current.terms
    assert hold_vote(terms, terms.voters, present=terms.voters) == ("carried", 2, 0)


def test_an_organisation_that_the_quorum_names_can_be_renamed_but_not_removed():
    written = change(start_own(voters="Chair / North\nGP / South"), "quorum", needs="organisation:south")
    lists = {"voters": "Chair / North\nVet / Bay"}
    terms = save(load_history({}, written), lists, {"Bay": "South", "GP / South": None}).current.terms
    assert terms.seat("vet").organisation == "south"
    with pytest.raises(UnfitAnswerError) as raised:
        save(load_history({}, written), lists, {"Bay": None, "GP / South": None})
    assert (raised.value.why, raised.value.facts) == ("role-in-quorum", {"line": "South"})


@pytest.mark.parametrize(
    ("old", "new", "more", "why"),
    [
        ("Director of Planning", "2 x Director of Planning", {}, "role-has-tasks"),
        ("Director of Planning / Health Board", "", {"lead__health_board": "director-of-planning"}, "lead-removed"),
        ("Director of Planning / Health Board", "Director of Planning", {}, "no-organisation"),
    ],
)
def test_an_error_names_its_line(old, new, more, why):
    written = load("pcpg")
    task = {
        "name": "plan",
        "title": "Write the plan",
        "owner": "director-of-planning",
        "due": {"every_years": 1, "since": "adopted"},
    }
    written = replace(written, data={**written.data, "duties": [*written.data["duties"], task]})
    with pytest.raises(UnfitAnswerError) as raised:
        change(written, "members", **retype("pcpg", old, new), **more)
    assert (raised.value.why, raised.value.facts["line"]) == (why, "Director of Planning")


def test_two_roles_cannot_become_one_line():
    history = load_history({}, start_own(voters="Chair\nBursar\nDean"))
    with pytest.raises(UnfitAnswerError) as raised:
        save(history, {"voters": "Chair\nWarden"}, {"Bursar": "Warden", "Dean": "Warden"})
    assert (raised.value.name, raised.value.facts) == ("became.dean", {"line": "Warden"})
