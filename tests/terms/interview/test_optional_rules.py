"""One question settles every optional rule that the document doesn't mention, and the Chair's role is filled in."""

import pytest

from bot.terms.interview.documents.read import read_text
from bot.terms.interview.state import Interview
from bot.terms.interview.steps import find_open_step, list_steps, revise
from bot.terms.interview.terms import list_pairs
from tests.support.interview.secretary import DOCUMENT, EN, PLAIN, begin, fields, finish, submit, terms_of

DEPUTIES = "2.6 Substitutes have full voting rights and count towards the quorum.\n"


def offered(interview):
    return [value for value, _ in fields(interview, "optional")["optional_rules"].options]


def test_a_rule_that_the_document_mentions_keeps_its_own_question():
    assert "deputies" in offered(begin(DOCUMENT))
    interview = begin(DOCUMENT + DEPUTIES)
    assert "deputies" not in offered(interview)
    interview = submit(interview, "optional", optional_rules="none")
    assert list(fields(interview, "deputies")) == ["deputies", "sources-deputies", "search-deputies"]


def test_none_of_these_skips_their_questions_and_allows_none_of_them():
    interview = submit(begin(DOCUMENT), "optional", optional_rules="none")
    assert not {"deputies", "between"} & set(list_steps(interview))
    assert list(fields(interview, "vote")) == ["vote_share", "vote_of", "sources-vote", "search-vote"]
    rules = {pair.rule: pair.step for pair in list_pairs(finish(interview, PLAIN | {"proxies": "2"}), EN)}
    assert rules["Members cannot vote by proxy."] == rules["Votes are held only at meetings."] == "optional"


@pytest.mark.parametrize("ticked", ["", "none,proxies", "dogs"])
def test_the_question_needs_a_clear_answer(ticked):
    assert list(submit(begin(), "optional", optional_rules=ticked)) == ["optional_rules"]


def test_a_ticked_rule_is_asked_about_with_nothing_filled_in():
    interview = submit(begin(), "optional", optional_rules="proxies,urgent")
    assert {name: field.value for name, field in fields(interview, "deputies").items()} == {"proxies": ""}
    assert list(fields(interview, "between")) == ["urgent", "urgent_consult", "ratify"]
    assert fields(interview, "optional")["optional_rules"].value == "proxies,urgent"


def test_a_rule_can_be_added_and_taken_away_afterwards():
    interview = submit(finish(begin(), PLAIN), "optional", optional_rules="proxies")
    assert find_open_step(interview) == "deputies"
    interview = finish(interview, {"proxies": "2"})
    assert terms_of(interview).proxies is not None
    interview = submit(interview, "optional", optional_rules="none")
    assert (find_open_step(interview), terms_of(interview).proxies) == ("summary", None)


def test_a_new_version_that_mentions_a_rule_asks_about_it_afresh():
    interview = revise(finish(begin(DOCUMENT), PLAIN), [read_text(DOCUMENT + DEPUTIES)])
    interview = submit(interview, "receipt")
    assert find_open_step(interview) == "deputies"
    assert fields(interview, "deputies")["deputies"].value == ""


def test_an_interview_that_was_finished_before_the_question_existed_stays_finished():
    everything = "consensus,vote_other,deputies,proxies,written,urgent,extra_notice,short_notice,request"
    stored = finish(begin(DOCUMENT), PLAIN | {"optional_rules": everything}).model_dump()
    del stored["declined"]
    stored["confirmed"] = [name for name in stored["confirmed"] if name != "optional"]
    assert find_open_step(Interview.model_validate(stored)) is None


def test_the_sentence_on_another_majority_is_shown_at_the_question_about_it():
    sentence = "Spending above £5,000 must be approved by a two-thirds majority."
    quotes = fields(begin(f"{DOCUMENT}2.6 {sentence}"), "vote")["vote_other"].quotes
    assert [quote.text for quote in quotes] == [sentence]


@pytest.mark.parametrize(
    ("members", "chair", "vice_chair"),
    [
        ("Chair\nVice Chair\nTrustee x3", "chair", "vice-chair"),
        ("Dean (Chair)\nBursar – Deputy Chair\nFellow", "dean-chair", "bursar-deputy-chair"),
        ("Chair of Audit\nVice-Chair of Council\nDean", "", ""),
        ("Co-Chair x2\nMember x4", "", ""),
        ("Chair x2\nMember x4", "", ""),
        ("Independent Chair\nDeputy Director", "independent-chair", ""),
    ],
)
def test_the_chair_is_filled_in_only_if_one_role_is_named_so(members, chair, vice_chair):
    shown = fields(submit(begin(), "members", members=members), "chair")
    assert (shown["chair_role"].value, shown["vice_chair_role"].value) == (chair, vice_chair)


def test_a_tick_is_the_whole_answer_on_consensus():
    interview = submit(begin(), "optional", optional_rules="consensus")
    assert "consensus" not in fields(interview, "vote")
    assert terms_of(finish(interview, PLAIN)).consensus is not None


def test_a_new_version_with_a_majority_for_spending_does_not_keep_the_earlier_no():
    spending = "2.6 Financial decisions require at least 75% of the members present.\n"
    interview = revise(finish(begin(DOCUMENT), PLAIN), [read_text(DOCUMENT + spending)])
    assert fields(interview, "vote")["vote_other"].value == ""


def test_a_changed_majority_can_be_confirmed_without_the_list_of_optional_rules():
    interview = revise(finish(begin(DOCUMENT), PLAIN), [read_text(DOCUMENT.replace("the votes cast", "those present"))])
    interview = submit(submit(interview, "receipt"), "vote", vote_share="majority", vote_of="present")
    assert (interview.answers["vote_of"], interview.answers["vote_other"]) == ("present", "no")


@pytest.mark.parametrize("is_ticked", [True, False])
def test_a_rule_that_comes_and_goes_is_asked_about_each_time(is_ticked):
    interview = revise(finish(begin(DOCUMENT), PLAIN), [read_text(f"{DOCUMENT}2.6 Members may vote by proxy.\n")])
    interview = finish(interview, {"proxies": "1", "sources-deputies": interview.keys[-1] * is_ticked}, source="left")
    assert terms_of(interview).proxies is not None
    interview = submit(revise(interview, [read_text(DOCUMENT)]), "receipt")
    assert (find_open_step(interview), fields(interview, "deputies")["proxies"].value) == ("deputies", "")
