"""What is wrong with terms is said in the language of whoever wrote them."""

import re

from bot.rules.lint.run import lint
from bot.services.setup.drafts import unreadable_text
from bot.terms.reading import terms_of
from bot.terms.strict_yaml import ReadingError, read_yaml
from bot.text.catalogue import source
from bot.text.language import problem_in_words
from bot.text.naming import facts_in_words
from bot.text.words import words
from bot.views.bodies import setup as founding
from tests.text.problem_messages import messages

EN, CY = words("en"), words("cy")
BROKEN = """
id: choir
quorum: &here {to_met: {clause: "2", words: "", rule: {count: everybody, at_least: 3}}}
quorum: *here
"""


def wrong_with(text):
    try:
        terms_of(read_yaml(text, "terms"))
    except ReadingError as error:
        return error.problems
    raise AssertionError("these terms can be read")


def told(text, language):
    view = {"blocks": [{"type": "input", "block_id": f"own.{n}"} for n in (1, 2)]}
    return founding.errors_at(unreadable_text(wrong_with(text)), view, words(language))


def test_each_message_of_the_rules_and_of_the_reader_is_in_the_catalogue_under_its_english():
    lacking = [one for one in messages() if problem_in_words(one, CY) == one]
    assert lacking == []


def test_what_is_filled_in_stays_as_it_was_written():
    assert problem_in_words("must be at least 4", CY) == "rhaid iddo fod yn 4 o leiaf"
    assert problem_in_words("must be a lower-case name, or {blank: name}", CY).endswith("neu {blank: name}")
    assert problem_in_words("must be at least 4", EN) == "must be at least 4"
    assert problem_in_words("something that nobody has written", CY) == "something that nobody has written"


def test_pasted_terms_get_each_problem_with_its_line_at_the_field_in_either_language():
    english, welsh = told(BROKEN, "en"), told(BROKEN, "cy")
    assert english.keys() == welsh.keys() == {"own.1"}
    assert "Correct 3 problems" in english["own.1"]
    assert "Line 4: appears twice (“quorum”)" in english["own.1"]
    assert "Llinell 4: mae yma ddwywaith (“quorum”)" in welsh["own.1"]
    assert "must" not in welsh["own.1"]
    assert "angor (&)" in welsh["own.1"]


def test_a_remark_that_terms_are_malformed_names_the_near_miss_in_welsh():
    (remark,) = (one for one in lint({"id": "choir", "seets": []}) if "seets" in str(one.facts))
    assert facts_in_words(remark.facts, None, CY)["problem"] == (
        "seets: ni ellir defnyddio’r allwedd hon yma (ai “seats” oedd gennych mewn golwg?)"
    )


def test_the_body_calls_its_chair_by_its_own_word_in_every_sentence():
    """`chair` alone is a word of ours: of a key of the terms, of other offices, a verb, or said of any committee."""
    meant = {"word-chair", "word-chairperson", "role-vice-chair", "actor-vice-chair", "actor-alternate-chair"}
    meant |= {"office-chair"}  # The name of the office, where the person's role has a title of its own.
    meant |= {"lint-tie-unsettled", "members-vice-chair", "members-alternate-chair"}
    meant |= {"terms-part-offices", "terms-part-stand_in", "publish-not-yet", "help-officers"}
    found = set()
    before_there_is_a_body = ("asked-", "interview-")
    for entry in re.split(r"^(?=[a-z])", source("en"), flags=re.MULTILINE):
        said = re.sub(
            r"\{[^{}]*\}|\(chair\)|[Vv]ice-[Cc]hairs?|(takes?|took|[Ii]n|[Hh]and(ed)? over) the chair|[Cc]hair’s action"
            r"|\b(to|will) chair\b|Chair handed over|[Aa] committee’s Chair|\.(to-|no-)?chair =|who chairs",
            "",
            "\n".join(line for line in entry.partition("=")[2].splitlines() if not line.startswith("#")),
        )
        if re.search(r"\bchair", said, re.IGNORECASE) and not entry.startswith(before_there_is_a_body):
            found.add(entry.partition(" ")[0])
    assert sorted(found - meant) == []
