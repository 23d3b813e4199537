"""Whoever adds a kind of message is told what else it needs, and where."""

import ast
from annotationlib import Format, get_annotations
from collections import Counter
from pathlib import Path

import pytest

from bot.services.briefs.messages import has_stored_words
from bot.views.components.message_parts import VIEW_BY_KIND, SecondViewError, renders
from bot.views.messages import AT_MEETINGS, RENDER, RENDER_DAILY
from storage.facts import OutboxMessage
from storage.message_kinds import KINDS, TABLE, get_weight, has_trait, list_kinds
from storage.message_traits import Mail, Privacy, Source, Trait, Weight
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


def test_every_message_that_a_service_owes_is_declared():
    owed = dict(_owed())
    missing = [f"{kind} ({where} owes it)" for kind, where in owed.items() if kind not in DRAWN]
    assert {"receipt", "meeting-notice", "digest"} <= owed.keys()
    assert not missing, "\n".join(["declare these in storage/message_kinds.py", *missing])


def test_every_kind_is_declared_once_and_has_a_view():
    declared = Counter(kind.name for row in TABLE for kind in row.kinds)
    assert [name for name, times in declared.items() if times > 1] == []
    assert declared.keys() == VIEW_BY_KIND.keys() == DRAWN
    assert {kind.source for name, kind in KINDS.items() if name not in declared} == {Source.NO_VIEW}


def test_a_second_view_of_a_kind_is_refused():
    first = VIEW_BY_KIND["receipt"]
    with pytest.raises(SecondViewError, match="receipt"):
        renders("receipt")(lambda *_: None)
    assert VIEW_BY_KIND["receipt"] is first


def test_a_view_that_needs_a_decision_or_a_meeting_is_declared_with_that_source():
    """Otherwise it would miss the guards of that source, such as the one that hides a confidential item."""
    sources = {"DecisionBrief": Source.DECISION, "MeetingBrief": Source.MEETING}
    hints = {name: get_annotations(view, format=Format.STRING) for name, view in VIEW_BY_KIND.items()}
    needed = {name: sources.get(next(iter(hint.values()))) for name, hint in hints.items()}
    assert set(needed.values()) == {Source.DECISION, Source.MEETING, None}
    assert [name for name, source in needed.items() if source not in (None, KINDS[name].source)] == []


def test_no_kind_has_two_forms_of_email():
    forms = {Mail.IN_FULL, Mail.DESCRIBED, Mail.TO_PROPOSER, Mail.NEVER}
    assert [name for name, kind in KINDS.items() if len(kind.traits & forms) > 1] == []


def test_every_trait_is_used_and_an_unknown_kind_has_none():
    traits = [trait for concern in Trait.__subclasses__() for trait in concern]
    assert [trait for trait in traits if not list_kinds(trait)] == []
    assert [trait for trait in traits if has_trait("from-another-release", trait)] == []
    assert get_weight("from-another-release") is Weight.ALWAYS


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
    redrawn = set(list_kinds(Privacy.STORES_WORDS))
    assert {message.kind for message in messages if has_stored_words(message)} == redrawn | never_marked_later
