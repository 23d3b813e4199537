"""A catalogue key that the code builds from an enum, such as `role-{office}`, exists for every value of that enum.

The pairs are discovered, so a new one is checked without being listed: a key pattern belongs to the enum that supplies
most of its sentences, if the catalogue has at least half of that enum's values.
"""

import ast
import re
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest

import bot
from bot.rules.schema.basics import Office
from bot.text import words
from bot.text.catalogue import languages
from tests.support.syntax import parse, walk

ROOT = Path(bot.__file__).parent.parent
NEVER_RENDERED = {
    "accept-bar-{}": {"take-part"},  # That is no bar.
    "balance-{}": {"complete"},  # A complete total needs no note.
    "balances-{}": {"complete"},
    "button-casting-{}": {"abstain"},
    "button-committee-{}": {"minutes"},  # They are under Meetings.
    "consensus-receipt-{}": {"lacks-authority", "position", "view"},  # These use statement-receipt.
    "correct-objects-{}": {"other"},  # It uses correct-objects-unsaid.
    "object-claim-{}": {"present"},  # It follows from another answer, and is never offered.
    "correct-was-{}": {"counted", "deferred"},  # One lists the votes, and the other is only for a ratification.
    "step-confirm-{}": {"refused"},  # Nothing is left to confirm.
    "answer-earlier-{}": {"unknown"},  # Only the two orders of a date are offered.
    "counted-said-{}": {"nothing"},  # Such an answer is left out of the dispute.
    "away-request-{}": {"offered"},  # It uses away-not-covered.
    "cover-{}": {"offered", "accepted"},  # These use cover-ask and cover-accepted.
    "in-error-{}": {"slip"},  # No query returns a slip.
    "item-asks-{}": {"nothing"},  # A report that asks nothing gets no agenda item.
    "item-became-{}": {"proposed", "accepted", "done"},
    "item-standing-{}": {"confirmation"},  # It has the title of its decision.
    "noted-{}": {"acting", "attending"},  # People report only the other states of themselves.
    "office-{}": {"alternate-chair"},  # An election moves only the offices of Chair and Vice-Chair.
    "own-ruling-done-{}": {"speak", "send-alternate"},  # Members choose only between voting and withdrawing.
    "report-asks-{}": {"review"},  # No one sends a report that asks for a review.
    "report-came-{}": {"review"},
    "report-paper-asks-{}": {"review"},
    "settle-{}": {"proposed", "accepted", "not-taken"},
    "settle-{}.gloss": {"proposed", "accepted", "not-taken"},
    "statement-effect-{}": {"agree", "concern", "block"},
    "statement-receipt-{}": {"agree", "concern", "block"},  # These use consensus-receipt.
    "statement-shared-{}": {"agree", "concern", "block"},
    "status-{}": {"closed"},  # A closed decision shows what it waits for.
    "votes-ended-{}": {"accepted", "ended"},
}
NOT_FROM_AN_ENUM = {
    *("decided-{}", "next-if-{}", "outcome-is-{}"),
    *("go-{}", "list-own-{}", "minute-list-{}", "interest-{}-done", "title-page-{}"),
    *("asked-{}", "button-alternate-{}", "button-help-{}", "button-home-{}", "button-{}"),
    *("card-{}", "column-{}", "contact-{}", "decision-notice-{}", "duty-{}"),
    *("duty-became-{}", "earlier-ruling-{}", "replay-{}", "setup-{}", "site-{}", "submit-{}", "title-{}"),
    *("terms-part-{}", "paper-short-{}", "corrected-{}", "corrected-{}-why", "correct-what-{}", "erase-in-{}"),
}
"""Patterns that are filled from literals or from the terms, and share some words with an enum by chance."""


@cache
def read_sources():
    return {path: path.read_text() for package in ("bot", "storage") for path in (ROOT / package).rglob("*.py")}


def list_key_patterns():
    strings = (
        "".join(part.value if isinstance(part, ast.Constant) else "{}" for part in node.values)
        for path, source in read_sources().items()
        if 'f"' in source
        for node in walk(parse(path))
        if isinstance(node, ast.JoinedStr)
    )
    return {string for string in strings if re.fullmatch(r"[a-z][a-z-]*-\{\}[a-z.-]*", string)}


def list_enum_values():
    return [
        {
            member.value
            for member in getattr(import_module(".".join(path.relative_to(ROOT).with_suffix("").parts)), name)
        }
        for path, source in read_sources().items()
        for name in re.findall(r"^class (\w+)\(StrEnum\)", source, re.MULTILINE)
    ]


@cache
def match_patterns_to_enums():
    english, enums, matched = words("en"), list_enum_values(), {}
    for pattern in list_key_patterns() - NOT_FROM_AN_ENUM:
        counts = [(sum(english.has(pattern.format(value)) for value in values), values) for values in enums]
        likely = [(count, values) for count, values in counts if count >= 2 and count * 2 >= len(values)]
        if likely:
            _, matched[pattern] = max(likely, key=lambda pair: (pair[0] - (len(pair[1]) - pair[0]), pair[0]))
    return matched


@pytest.mark.parametrize("language", languages())
def test_every_value_of_an_enum_has_its_sentence(language):
    missing = {
        pattern: absent
        for pattern, values in match_patterns_to_enums().items()
        if (absent := {value for value in values if value and not words(language).has(pattern.format(value))})
    }
    assert missing == NEVER_RENDERED


@pytest.mark.parametrize("language", languages())
@pytest.mark.parametrize("pattern", ["role-{}", "members-{}", "actor-{}"])
def test_every_office_has_its_name(pattern, language):
    assert [office for office in Office if not words(language).has(pattern.format(office))] == []
