"""Read one topic's questions from any terms, and write the answers back without touching anything else."""

from __future__ import annotations

import json
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import TYPE_CHECKING, Any

from bot.rules.editing import between_meetings, business, confirmed, majorities, members, quorum, taking_part, timing
from bot.rules.editing.citing import cite_main_rule
from bot.rules.editing.classes import Limits, get_own_limit_rule, remove_limits
from bot.rules.editing.head_counts import keep_counts_right
from bot.rules.editing.listed_roles import Membership, write_membership
from bot.rules.editing.questions import (
    CLAUSE,
    NEW,
    OTHER,
    SHARE,
    Answers,
    Question,
    Source,
    UnfitAnswerError,
    make_id,
    pick_renamings,
    put,
)
from bot.rules.editing.sense import list_faults
from bot.rules.editing.shares import tidy_share
from bot.rules.editing.tidying import carry_over, drop_titles
from bot.rules.editing.unanswered import PLACE, ROLES, list_unanswered, mark_answered
from bot.rules.editing.voteless import keep_voteless_out
from bot.rules.schema.basics import OWN_RULE
from bot.rules.terms.choosing import as_chosen
from bot.rules.terms.following import fitting, following, proposed
from bot.rules.terms.reading import TermsError, form_of, read_terms

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.editing.questions import Data
    from bot.rules.terms.parts import Terms

TOPICS = {
    "members": members.MEMBERS,
    "quorum": quorum.QUORUM,
    "majority": majorities.MAJORITY,
    "business": business.BUSINESS,
    "spending": majorities.SPENDING,
    "interests": taking_part.INTERESTS,
    "deputies": taking_part.COVER,
    "remote": between_meetings.REMOTE,
    "urgent": between_meetings.URGENT,
    "notice": timing.NOTICE,
    "tasks": timing.TASKS,
    "place": timing.PLACE,
    "confirmed": confirmed.CONFIRMED,
    "left": confirmed.LEFT,
}
MAX_CLAUSE = 20
_UNCITED = ("place", "business", "confirmed", "left")
_FROM_NOTHING = "Entered in Quorate"
_OWN_RULE = "The committee entered this rule without a clause number."
_REQUIRED = {"members": (), "quorum": (), "majority": ("share", "base", "tie"), "notice": ()}
"""The topics that a committee without a model must answer, each with the questions that then have no preset."""


@dataclass(frozen=True, kw_only=True)
class Written:
    """Terms as they are stored, with the values of their blanks."""

    data: Mapping[str, Any]
    fill: Mapping[str, object] = field(default_factory=dict)
    left: tuple[str, ...] = ()
    """The sentences that an earlier set-up left to people."""

    @cached_property
    def terms(self) -> Terms:
        return read_terms(self.data, self.fill)

    @cached_property
    def _chosen(self) -> str:
        """A JSON copy shares nothing between its parts, unlike YAML with anchors."""
        return json.dumps(as_chosen(form_of(self.data, self.fill), self.data, self.fill))

    def open(self, topic: str) -> Source:
        data, terms = json.loads(self._chosen), self.terms
        return Source(
            data=data,
            terms=terms,
            subject=topic.partition(":")[2],
            left=self.left,
            is_placeholder=is_placeholder(data, topic),
        )


def start_from_nothing(name: str) -> Data:
    """Return the least that terms can be. `list_unset` names the topics in which they are only placeholders."""
    anyone = ["member", "secretariat"]
    vote = {"reading": OWN_RULE, "rule": {"count": "for", "more_than": "1/2", "of": "votes_cast"}}
    kinds = {kind: {"called_by": ["chair", "secretariat"]} for kind in ("ordinary", "extraordinary")}
    return {
        "id": make_id(f"own {name}", ()),
        "title": name or _FROM_NOTHING,
        "source": _FROM_NOTHING,
        "time_zone": "Europe/London",
        "holidays": "England",
        "unanswered": list(PLACE),
        "words": {"alternate": "deputy"},
        "readings": [{"name": OWN_RULE, "words": _OWN_RULE}],
        "seats": [{"id": "chair", "title": "Chair"}, {"id": "member", "title": "Member", "number": 4}],
        "offices": [{"office": "chair", "seat": "chair"}],
        "quorum": {"to_meet": {"reading": OWN_RULE, "rule": {"count": "present", "more_than": "1/2", "of": "in_post"}}},
        "classes": [
            {"id": "ordinary", "title": "Ordinary", "financial": False, "vote": vote},
            {"id": "spending", "title": "Spending", "financial": True, "vote": vote},
        ],
        "channels": {"meeting": {"allowed": True, "opened_by": anyone}},
        "meetings": {"kinds": kinds, "stand_down": {"agreed_by": ["chair"]}},
        "titles": {"cy": {"Chair": "Cadeirydd", "Member": "Aelod", "Ordinary": "Cyffredin", "Spending": "Gwariant"}},
    }


def separate_limits(written: Written) -> tuple[Terms, Limits]:
    """Return the terms without their limits on spending, which are stored as cost bands, and those limits."""
    data = written.open("urgent").data
    count, rule, limits = len(data["classes"]), get_own_limit_rule(data), remove_limits(data)
    put(data, "unchecked", [other for other in data.get("unchecked", ()) if other is not rule])
    drop_titles(data)
    is_same = limits.urgent is None and count == len(data["classes"])
    return written.terms if is_same else read_terms(data, written.fill), limits


def list_unset(data: Mapping[str, Any]) -> tuple[str, ...]:
    return tuple(topic for topic in TOPICS if is_placeholder(data, topic) or topic in list_unanswered(data))


def is_placeholder(data: Mapping[str, Any], topic: str) -> bool:
    """Return whether a rule that every committee must have is still Quorate's stand-in for it."""
    if topic == "members" and ROLES in data.get("unanswered", ()):
        return True
    return data.get("source") == _FROM_NOTHING and topic in _REQUIRED and topic not in data.get("varied", ())


def list_questions(written: Written, topic: str) -> tuple[Question, ...]:
    """Return a form's questions with their current answers. `topic` can end in a colon and an entry's ID."""
    return _list_questions(written.open(topic), topic.partition(":")[0])


def _list_questions(source: Source, topic: str) -> tuple[Question, ...]:
    unset = (*(_REQUIRED[topic] if source.is_placeholder else ()), *list_unanswered(source.data).get(topic, ()))
    questions = [replace(row, value="") if row.name in unset else row for row in TOPICS[topic].ask(source)]
    clause = [] if topic in _UNCITED else [Question(name=CLAUSE, kind="text", optional=True)]
    return (*questions, *clause)


def edit_rule(
    written: Written, topic: str, values: Mapping[str, str], phrases: Mapping[str, str] | None = None
) -> Written:
    """Return the terms with the answers that differ from the current ones. Raise UnfitAnswerError if one can't be used.

    A question that is missing from `values` keeps its answer.
    """
    return apply_answers(written, topic, values, phrases)[0]


def apply_answers(
    written: Written, topic: str, values: Mapping[str, str], phrases: Mapping[str, str] | None = None
) -> tuple[Written, Answers]:
    """Do as `edit_rule` does, and also return the answers, which say which of them were changed and used."""
    source, name = replace(written.open(topic), phrases=phrases or {}), topic.partition(":")[0]
    questions = _list_questions(source, name)
    given = {row.name: _read_answer(row, values.get(row.name, row.value)) for row in questions}
    given |= {row.name: "" for row in questions if row.follows and given[row.follows] != OTHER}
    changed = {row.name for row in questions if given[row.name] != tidy_answer(row, row.value)}
    changed -= set() if name in ("confirmed", "business") else {CLAUSE}
    answers, before = Answers(given | pick_renamings(values), frozenset(changed)), json.loads(json.dumps(source.data))
    if changed or name in list_unset(written.data):
        TOPICS[name].write(source, answers)
        keep_voteless_out(source)
        keep_counts_right(before, source.data)
    if source.data == before and given.get(CLAUSE) and name not in _UNCITED:
        cite_main_rule(source.data, name, answers)
    if source.data == before and name not in list_unset(written.data):
        return written, answers
    first = next((row.name for row in questions if row.name in changed), questions[0].name)
    return _save(written, source, before, name, varied=_name_varied(name, changed), question=first), answers


def replace_roles(written: Written, membership: Membership) -> tuple[Written, list[str]]:
    """Return the terms with a list's roles in place of their own, and those roles' IDs. Raise UnfitAnswerError."""
    source = written.open("members")
    before = json.loads(json.dumps(source.data))
    ids = write_membership(source, membership)
    keep_voteless_out(source)
    keep_counts_right(before, source.data)
    return _save(written, source, before, "members", varied="members", question="voters"), ids


def _save(written: Written, source: Source, before: Data, topic: str, *, varied: str, question: str) -> Written:
    """Return the terms with a topic's changes. Any fault is reported against `question`."""
    data = carry_over(
        written.data,
        before,
        json.loads(json.dumps(source.data)),
        written.fill,
        source.phrases.get("own-rule", _OWN_RULE),
    )
    data["varied"] = list(dict.fromkeys((*data.get("varied", ()), varied)))
    mark_answered(data, topic)
    return replace(written, data=data, fill=_check_terms(written, source, data, question))


def _name_varied(topic: str, changed: set[str]) -> str:
    """A limit on spending adds a rule that a person confirms, and leaves the model's clauses on spending true."""
    is_limit = topic == "spending" and changed == {"limit"}
    return "confirmed" if is_limit or topic == "left" else topic


def tidy_answer(question: Question, value: str) -> str:
    """Return an answer in the form in which it is compared: without spare spaces, and with its options in order."""
    if question.unit == SHARE:
        return tidy_share(value)
    if question.kind == "several":
        return ",".join(option for option in question.options if option in value.split(","))
    return "\n".join(filter(None, (" ".join(line.split()) for line in value.splitlines())))


def _read_answer(question: Question, value: str) -> str:
    answer = tidy_answer(question, value)
    is_missing = not answer and not question.optional and (question.kind != "several" or bool(question.value))
    is_offered = answer in question.options or (question.takes_new and answer.startswith(NEW))
    if is_missing or (question.kind == "choice" and not is_offered):
        raise UnfitAnswerError(question.name, "unanswered")
    if question.name == CLAUSE and len(answer) > MAX_CLAUSE:
        raise UnfitAnswerError(CLAUSE, "too-long", most=MAX_CLAUSE)
    return answer


def _check_terms(written: Written, source: Source, data: Data, name: str) -> dict[str, object]:
    """Return the values of the blanks that remain. A fault that the terms already had does not stop another change."""
    try:
        read_terms(data)
        blanks = {blank["name"] for blank in data.get("blanks", ())}
        fill = {blank: value for blank, value in written.fill.items() if blank in blanks}
        if any(blank.proposed is not None and blank.name in fill for blank in source.terms.blanks):
            fill = following(proposed(written.data, written.fill), proposed(data, fill), fill)
        terms = read_terms(data, fill)
    except TermsError as error:
        problem = error.problems[0]
        if problem.path[:1] == ("fill",) and len(problem.path) > 1 and problem.path[1] not in fitting(data, fill):
            raise UnfitAnswerError(name, "detail-conflicts", line=problem.message) from error
        raise UnfitAnswerError(name, "conflicts", line=str(problem)[:200]) from error
    known = {why for why, _ in list_faults(source.terms)}
    for why, facts in list_faults(terms):
        if why not in known:
            raise UnfitAnswerError(name, why, **facts)
    return fill
