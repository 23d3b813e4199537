"""Examples of how a draft's answers are kept, beside the properties in `test_going_back`."""

from dataclasses import replace

import pytest

from bot.rules.editing.history import Step, load_history, replay
from bot.rules.editing.questions import UnfitAnswerError
from bot.text import body_words, words
from bot.views.bodies.rule_changes import describe_topics
from tests.rules.editing.answers import ADDING, FORMS, STARTS, show, start, submit
from tests.support.rules.editing.editing import change, get_answers, load, read, refuse, start_own


def describe(written, topic):
    return describe_topics(read(written), words(), gives_shares=True)[topic]


@pytest.mark.e2e
@pytest.mark.parametrize("name", STARTS)
def test_a_clause_number_entered_alone_is_kept_and_changes_no_answer(name):
    history, refused = start(name), []
    for topic in (topic for topic in FORMS if list(show(history, topic))[-1] == "clause" and topic not in ADDING):
        try:
            cited = submit(history, topic, {"clause": "99.1"})
        except UnfitAnswerError as error:
            refused.append((topic, error.why))
        else:
            assert show(cited, topic) == show(history, topic)
            assert topic == "members" or "99.1" in str(describe(cited.current, topic)), topic
    assert set(refused) <= {(topic, "nothing-to-cite") for topic in ("spending", "deputies", "tasks")}


def test_a_corrected_clause_number_drops_the_models_quotation_and_can_be_changed_back():
    history = start("company")
    cited = submit(history, "quorum", {"clause": "Article 13"})
    assert describe(cited.current, "quorum") == ["2 of 5 members (Article 13)"]
    assert "Article 11" not in read(cited.current).clauses
    assert submit(cited, "quorum", {"clause": "Article 11"}).current == history.current


def test_a_clause_number_entered_afterwards_goes_with_the_change_that_lacked_one():
    changed = submit(start("company"), "majority", {"tie": "falls"})
    terms = read(submit(changed, "majority", {"clause": "21"}).current)
    assert (terms.tie.clause, terms.classes["ordinary"].vote.clause) == ("21", "Article 7")


def test_each_answer_on_a_form_keeps_its_own_clause_number():
    history = submit(start("company"), "majority", {"tie": "falls", "share": "all", "clause": "5"})
    terms = read(submit(history, "majority", {"share": "two-thirds", "clause": "6"}).current)
    assert (terms.tie.clause, terms.classes["ordinary"].vote.clause) == ("5", "6")


def test_a_rule_keeps_the_answers_that_its_form_showed_when_an_earlier_change_is_taken_back():
    history = submit(start("company"), "majority", {"base": "members"})
    history = submit(history, "spending", {"larger": "always", "share": "two-thirds"})
    history = submit(history, "majority", {"base": "voting"})
    assert [show(history, topic)["base"] for topic in ("majority", "spending")] == ["voting", "members"]


def test_a_new_role_keeps_its_id_when_its_title_is_corrected():
    history, roles = start("nothing"), show(start("nothing"), "members")["voters"]
    for title in ("Secretery", "Secretary"):
        history = submit(history, "members", {"voters": f"{roles}\n{title}"})
    assert read(history.current).seat("secretery").title == "Secretary"
    assert submit(history, "members", {"voters": roles}).current == start("nothing").current


def test_a_change_that_a_later_one_rests_on_cannot_be_taken_back():
    history, roles = start("nothing"), show(start("nothing"), "members")["voters"]
    history = submit(history, "members", {"voters": f"{roles}\nWarden"})
    history = submit(history, "quorum", {"least": "9"})
    with pytest.raises(UnfitAnswerError, match="quorum-never-met"):
        submit(history, "members", {"voters": roles})


def test_a_number_of_the_committees_own_that_was_entered_in_between_is_kept():
    history = submit(start("cluster"), "majority", {"tie": "casting"})
    own = replace(history.current, fill={**history.current.fill, "majority": 8})
    restored = submit(load_history(history.dump(), own), "majority", {"tie": "falls"})
    assert (restored.current.data, restored.current.fill) == (load("cluster").data, own.fill)


@pytest.mark.parametrize("typed", ["5k", "five thousand", "£5,000", "5000.00", "pum mil o bunnoedd"])
@pytest.mark.parametrize("topic", ["spending", "urgent"])
def test_an_amount_is_read_as_a_cost_is(topic, typed):
    assert get_answers(change(load("cluster"), topic, limit=typed), topic)["limit"] == "5000"


@pytest.mark.parametrize("typed", ["0", "-5k", "5000.50", "5 mil", "lots", "1000000001"])
def test_an_amount_that_is_unclear_or_not_whole_is_refused(typed):
    assert refuse(load("cluster"), "spending", larger="over", amount=typed) == ("amount", "number")


@pytest.mark.parametrize(
    ("answers", "line"),
    [
        ({"share": "third"}, "3 of 8 members (at least one third of the members in post)"),
        (
            {"share": "third", "base": "seats"},
            "3 of 8 members (at least one third of the full membership; vacancies count)",
        ),
        (
            {"share": "third", "least": "5"},
            "5 of 8 members (at least one third of the members in post; never fewer than 5)",
        ),
        ({"share": "nearest-third"}, "3 of 8 members (the number nearest to a third of the members in post)"),
        ({"share": "no", "least": "3"}, "3 of 8 members"),
    ],
)
def test_the_page_gives_the_share_and_whether_vacancies_count(answers, line):
    assert describe(change(start_own(), "quorum", **answers), "quorum") == [line]


def test_the_page_says_that_vacancies_count_if_the_committee_reads_its_clause_so():
    cluster = load("cluster")
    blank = next(row for row in cluster.data["blanks"] if "stay_in_base" in str(row))
    answer = next(row["name"] for row in blank["answers"] if "stay_in_base" in str(row))
    assert "vacancies don’t count" in describe(cluster, "majority")[0]
    assert "vacancies count" in describe(replace(cluster, fill={**cluster.fill, blank["name"]: answer}), "majority")[0]


def test_any_number_of_proxies_is_called_that():
    lines = [describe(change(start_own(), "deputies", proxies=most), "deputies")[0] for most in ("two", "any")]
    assert lines == [f"Proxies only. A member can hold {most} proxies." for most in ("2", "any number of")]


@pytest.mark.parametrize("name", STARTS)
def test_a_new_committee_says_deputy_unless_its_model_has_another_word(name):
    assert body_words(read(load(name)))["alternate"] == ("alternate" if name == "pcpg" else "deputy")


def test_older_terms_take_the_forms_word_when_they_first_allow_deputies():
    older = replace(start_own(), data={key: value for key, value in start_own().data.items() if key != "words"})
    assert body_words(read(change(older, "deputies", deputies="votes")))["alternate"] == "deputy"


def test_a_quorum_that_needs_a_member_without_a_vote_rules_out_votes_between_meetings():
    board = start_own(voters="Chair\n3 x Member", voteless="Treasurer")
    board = change(board, "remote", carries="same", starters="chair")
    assert change(board, "quorum", least="4") != board
    assert refuse(board, "quorum", least="5", voteless="yes") == ("least", "quorum-never-met-between")


def test_a_role_that_is_removed_cannot_be_made_chair_on_the_same_form():
    board = start_own(voters="Chair\nTreasurer\n3 x Member")
    assert refuse(board, "members", voters="Chair\n4 x Member", chair="treasurer") == ("chair", "officer-removed")


def test_a_change_to_an_entry_is_not_replayed_over_a_different_answer():
    added = submit(start("company"), "confirmed", {"words": "The auditor is told."})
    topic = f"confirmed:{read(added.current).unchecked[-1].id}"
    step = Step(topic=topic, answers={"words": "The bank is told."}, replaced={"words": "The auditor is told."})
    assert read(replay(added.current, [step])).unchecked[-1].words == "The bank is told."
    with pytest.raises(UnfitAnswerError):
        replay(added.current, [replace(step, replaced={"words": "The insurer is told."})])


@pytest.mark.parametrize("gone", [{"signatory": "parent"}, {"second_signatory": "own"}], ids=["option", "question"])
def test_an_answer_is_not_replayed_if_its_option_or_question_has_gone(gone):
    written = start("company").current
    assert read(replay(written, [Step(topic="spending", answers={"signatory": "own"})])).signature is not None
    with pytest.raises(UnfitAnswerError):
        replay(written, [Step(topic="spending", answers=gone)])
