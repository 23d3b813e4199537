"""Whoever adds a kind of message is told what else it needs, and where."""

from __future__ import annotations

import ast
from collections import Counter
from pathlib import Path

from bot.services.read_models.stored_words import has_stored_words
from bot.services.reminders.notification_policy import TABLE
from bot.services.reminders.reasons import KINDS
from bot.views.messages import AT_MEETINGS, RENDER, RENDER_DAILY
from storage.facts import OutboxMessage
from storage.queries.redraws import WITH_STORED_WORDS
from tests.authority import MESSAGES, written
from tests.support.syntax import parse, walk
from tests.support.views import every
from tests.support.views.bodies import bodies as bodies_helpers
from tests.support.views.meetings import around_meetings as around_meetings_helpers
from tests.support.views.meetings import meetings as meetings_helpers

ROOT = Path(__file__).parents[2]
DRAWN = {*RENDER, *AT_MEETINGS, *RENDER_DAILY}


def _owed():
    """Each kind that a service owes by its name, with where: `tx.post(kind, ...)`, or through a function that posts it."""
    trees = {path: parse(path) for folder in ("bot/services", "bot/upgrades") for path in (ROOT / folder).rglob("*.py")}
    functions = [node for tree in trees.values() for node in walk(tree) if isinstance(node, ast.FunctionDef)]
    place = {"post": 0}
    while more := {
        function.name: names.index("kind")
        for function in functions
        if "kind" in (names := [arg.arg for arg in function.args.args]) and function.name not in place
        if any(_names_its_own(call, place) for call in _calls(function, place))
    }:
        place |= more
    for path, tree in trees.items():
        for call in _calls(tree, place):
            for part in walk(call.args[place[_name(call)]]):
                if isinstance(part, ast.Constant) and isinstance(part.value, str):
                    yield part.value, f"{path.relative_to(ROOT)}:{part.lineno}"


def _name(call):
    return getattr(call.func, "attr", getattr(call.func, "id", ""))


def _calls(tree, place):
    calls = (node for node in walk(tree) if isinstance(node, ast.Call) and _name(node) in place)
    return [call for call in calls if len(call.args) > place[_name(call)]]


def _names_its_own(call, place):
    kind = call.args[place[_name(call)]]
    return isinstance(kind, ast.Name) and kind.id == "kind"


def test_every_message_that_a_service_owes_has_what_draws_it():
    owed = dict(_owed())
    missing = [
        f"add {kind} to RENDER or AT_MEETINGS ({where} owes it)" for kind, where in owed.items() if kind not in DRAWN
    ]
    assert {"receipt", "meeting-notice", "digest"} <= owed.keys()
    assert not missing, "\n".join(["bot/views/messages.py draws no such message", *missing])


def test_every_message_says_why_it_goes_out():
    missing = [f"add {kind} to KINDS in bot/services/reminders/reasons.py" for kind in sorted(DRAWN - KINDS.keys())]
    assert not missing, "\n".join(["nothing says why it goes out", *missing])


def test_every_message_stands_once_in_the_table_of_who_is_told_what():
    told = Counter(kind for row in TABLE for kind in row.kinds)
    wrong = [
        f"add {kind} to TABLE in bot/services/reminders/notification_policy.py" for kind in sorted(DRAWN - told.keys())
    ]
    wrong += [f"nothing draws {kind}" for kind in sorted(told.keys() - DRAWN)]
    wrong += [f"{kind} stands there {times} times" for kind, times in told.items() if times > 1]
    assert not wrong, "\n".join(["the table is not that of the messages", *wrong])


def test_the_page_has_the_table_of_who_is_told_what():
    assert MESSAGES.read_text("utf-8") == written(MESSAGES.read_text("utf-8"), "told")


def test_every_message_is_drawn_with_whatever_people_write():
    """But the digest, for which a brief of its own is needed: see `test_digest.py`."""
    places = (every, bodies_helpers, meetings_helpers, around_meetings_helpers)
    drawn = {name.partition(" (")[0] for place in places for name, _ in place.messages("Clinic")}
    missing = [
        f"add {kind} to data() in tests/support/views/every.py" for kind in sorted(DRAWN - drawn - RENDER_DAILY.keys())
    ]
    assert not missing, "\n".join(["no test draws it", *missing])


def test_a_message_that_reads_its_words_again_is_redrawn_when_they_become_confidential():
    messages = (OutboxMessage(team="", id="", key="", kind=kind, body="", to="U0GP") for kind in DRAWN)
    never_marked_later = {"meeting-draft-sent"}
    assert {message.kind for message in messages if has_stored_words(message)} == WITH_STORED_WORDS | never_marked_later
