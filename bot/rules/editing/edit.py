"""Read one topic's questions from any terms, and write the answers back without touching anything else."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from bot.rules.editing import confirmed, majorities, members, procedure, quorum
from bot.rules.editing.examples import list_faults
from bot.rules.editing.members import LISTS, Membership, read_lists, write_membership
from bot.rules.editing.questions import (
    BECAME,
    CLAUSE,
    NEW,
    NO,
    OTHER,
    PLACE,
    ROLES,
    SHARE,
    Answers,
    Data,
    Limits,
    Question,
    Source,
    UnfitAnswerError,
    get_own_limit_rule,
    list_unanswered,
    make_id,
    mark_answered,
    pick_renamings,
    put,
    remove_limits,
    tidy_share,
)
from bot.rules.editing.quorum import keep_voteless_out
from bot.rules.editing.roles import (
    MAX_CHOICES,
    TASK_KEYS,
    Matches,
    NewLists,
    OldLists,
    ask_leads,
    compare_titles,
    find_named,
    list_missing,
    map_unmatched,
    match_roles,
    match_unchanged,
    name_line,
    name_organisation_question,
)
from bot.rules.editing.tidying import carry_over, cite_main_rule, drop_titles, keep_counts_right
from bot.rules.schema.basics import OWN_RULE
from bot.rules.terms.blanks import as_chosen
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, fitting, following, form_of, proposed, read_terms

TOPICS = {
    "members": members.MEMBERS,
    "quorum": quorum.QUORUM,
    "majority": majorities.MAJORITY,
    "business": majorities.BUSINESS,
    "spending": majorities.SPENDING,
    "interests": procedure.INTERESTS,
    "deputies": procedure.COVER,
    "remote": procedure.REMOTE,
    "urgent": procedure.URGENT,
    "notice": procedure.NOTICE,
    "tasks": procedure.TASKS,
    "place": procedure.PLACE,
    "confirmed": confirmed.CONFIRMED,
    "left": confirmed.LEFT,
}
MAX_CLAUSE = 20
_UNCITED = ("place", "business", "confirmed", "left")
_FROM_NOTHING = "Entered in Quorate"
_OWN_RULE = "The committee entered this rule without a clause number."
_REQUIRED = {"members": (), "quorum": (), "majority": ("share", "base", "tie"), "notice": ()}
"""The topics that a committee without a model must answer, each with the questions that then have no preset."""

_MAX_ASKED = 55
"""As many as fit on the form beside its other questions."""
_CLOSE = 65
"""The percentage of their letters that two titles must share to preset an answer, wherever they are in the list."""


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


def ask_about_names(written: Written, values: Mapping[str, str], *, has_people: bool) -> list[Question]:
    """Return the questions that the lists in `values` raise. Nothing is asked unless something depends on it."""
    source = written.open("members")
    answers = Answers({name: values[name] for name in LISTS if name in values}, frozenset(values))
    if source.is_placeholder:
        return []
    try:
        old, new = read_lists(source, answers)
    except UnfitAnswerError:
        return []  # Saving the form reports it.
    presets = _preset_roles(source, answers, old, new)
    roles = _ask_roles(source, old, new, presets, has_people=has_people)
    return [*_ask_organisations(source, new, presets, has_people=has_people), *roles][:_MAX_ASKED]


def _preset_roles(source: Source, answers: Answers, old: OldLists, new: NewLists) -> Matches:
    """Pair the closest lines first, and only then go by their positions."""
    matches = match_unchanged(old, new)
    lines = list(map_unmatched(new, matches).items())[:MAX_CHOICES]
    scores = [
        (compare_titles(earlier.title, line.title), compare_titles(str(earlier), str(line)), entry["id"], str(line))
        for earlier, entry in list_missing(old, matches)[:_MAX_ASKED]
        for _, line in lines
    ]
    closest: dict[str, str] = {}
    for score, _, role, text in sorted(scores, reverse=True):
        if score >= _CLOSE and name_line(text) not in closest.values():
            closest.setdefault(BECAME + role, name_line(text))
    return match_roles(source, Answers({**answers.values, **closest}, frozenset(LISTS)), old, new)


def _ask_roles(
    source: Source, old: OldLists, new: NewLists, presets: Matches, *, has_people: bool
) -> Iterator[Question]:
    unchanged = match_unchanged(old, new)
    missing = list_missing(old, unchanged)
    needed = find_named(source.data, "seats", *TASK_KEYS) | {question.value for question in ask_leads(source.terms)}
    needed |= {entry["id"] for _, entry in missing if has_people or entry.keys() & {"classes", "weights", "chair_of"}}
    lines = list(map_unmatched(new, unchanged).values())[:MAX_CHOICES]
    if not lines or needed.isdisjoint(entry["id"] for _, entry in missing):
        return
    # An office alone is asked about after saving. Asking here too saves that step.
    needed.update(*source.terms.offices.values())
    titles = {name_line(str(line)): str(line) for line in lines}
    values = {entry["id"]: name_line(str(new[name][at])) for (name, at), entry in presets.items()}
    for line, entry in missing:
        if entry["id"] in needed:
            yield _ask(BECAME + entry["id"], str(line), values.get(entry["id"], ""), titles)


def _ask_organisations(source: Source, new: NewLists, presets: Matches, *, has_people: bool) -> Iterator[Question]:
    """Ask about each new name if it could give an organisation a second vote, or take it out of a rule."""
    terms = source.terms
    known = {title.casefold(): name for name, title in terms.organisations.items()}
    typed = {title.casefold(): title for lines in new.values() for line in lines for title in line.organisations}
    voting = {title.casefold() for line in new["voters"] for title in line.organisations}
    needed = find_named(source.data, "organisations")
    needed |= {entry["id"] for entry in source.data.get("organisations", ()) if "weights" in entry}
    asked: set[str] = set()
    if any(name in needed and title not in typed for title, name in known.items()):
        asked = set(typed)
    elif terms.ballots.unit == "organisation" and (has_people or known.keys() & typed.keys()):
        asked = voting
    titles = dict(list(terms.organisations.items())[:MAX_CHOICES])
    for key, title in typed.items():
        if key in asked and key not in known:
            yield _ask(
                name_organisation_question(title), title, _preset_organisation(source, title, new, presets), titles
            )


def _preset_organisation(source: Source, title: str, new: NewLists, presets: Matches) -> str:
    """Return the organisation that has this name in the committee's details, or the one that its roles were in."""
    for blank in source.terms.blanks:
        name = blank.name.replace("_", "-")
        if name in source.terms.organisations and str(blank.value).casefold() == title.casefold():
            return name
    entries = (entry for (name, at), entry in presets.items() if new[name][at].organisations == (title,))
    earlier = {name for entry in entries for name in entry.get("organisations", ())}
    return str(earlier.pop()) if len(earlier) == 1 else ""


def _ask(name: str, about: str, value: str, titles: Mapping[str, str]) -> Question:
    return Question(name=name, kind="choice", about=about, value=value, options=(*titles, NO), titles=titles)
