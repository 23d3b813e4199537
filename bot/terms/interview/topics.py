"""The interview's topics, their questions and when each applies, and the validation of the answers."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from typing import Literal

from bot.terms.interview.phrases import Frequency, is_none, parse_frequency, parse_number, parse_period, parse_share
from bot.terms.interview.roles import MAX_MEMBERS, MAX_NAME_LENGTH, NO_VICE_CHAIR, Committee, read_committee
from bot.terms.interview.rule_data import (
    BASES,
    NEEDS,
    OWN_NUMBERS,
    Attendance,
    Tally,
    is_chair_left_out,
    read_majorities,
    read_quorum,
)

Answers = Mapping[str, str]
Problems = Iterator[tuple[str, str]]
MAX_VOTE_DAYS, MIN_VOTERS = 60, 2
_MAX_RHYTHM = {"weeks": 52, "months": 24, "years": 2, "a-year": 52}
_MAX_REVIEW = {"weeks": 104, "months": 24, "years": 10}


@dataclass(frozen=True, slots=True)
class Question:
    """One field of a topic, and the rule that it helps to state. A choice without `options` is a choice of roles."""

    field: str
    rule: str
    kind: Literal["text", "lines", "choice", "choices"] = "text"
    options: tuple[str, ...] = ()
    is_required: bool = False


def _choose(field: str, rule: str, *options: str, is_required: bool = True) -> Question:
    return Question(field, rule, "choice", options, is_required)


TOPICS: Mapping[str, tuple[Question, ...]] = {
    "members": (Question("name", "members", is_required=True), Question("members", "members", "lines", (), True)),
    "chair": (_choose("chair_role", "chair"), _choose("vice_chair_role", "chair")),
    "quorum": (
        Question("quorum_number", "quorum"),
        Question("quorum_share", "quorum"),
        _choose("quorum_both", "quorum", "larger", "smaller", is_required=False),
        _choose("quorum_of", "quorum", "voting", "seats", "everyone", is_required=False),
        _choose("quorum_chair", "quorum", "no", "chair", "either"),
        Question("quorum_groups", "quorum", "choices"),
    ),
    "quorum-roles": (_choose("quorum_need", "quorum", *NEEDS, OWN_NUMBERS), Question("quorum_counts", "quorum")),
    "vote": (
        Question("vote_share", "vote", is_required=True),
        _choose("vote_of", "vote", *BASES),
        _choose("vote_other", "vote", "no", "yes"),
        _choose("consensus", "consensus", "no", "yes"),
    ),
    "majorities": (
        Question("money_share", "money"),
        _choose("money_of", "money", *BASES, is_required=False),
        Question("money_from", "money"),
        Question("special_share", "special"),
        _choose("special_of", "special", *BASES, is_required=False),
        Question("special_title", "special"),
    ),
    "tie": (_choose("tie", "tie", "casting", "casting-only", "lost"),),
    "deputies": (
        _choose("deputies", "deputies", "no", "vote", "no-vote", "observe"),
        _choose("quorum_deputy", "deputies", "yes", "no", is_required=False),
        _choose("proxies", "proxies", "no", "1", "2", "3", "any"),
    ),
    "conflicts": (_choose("conflicts", "conflicts", "away", "counted"),),
    "between": (
        _choose("written", "written", "no", "same", "all"),
        Question("written_days", "written"),
        _choose("urgent", "urgent", "no", "chair", "secretary"),
        Question("urgent_consult", "urgent"),
        _choose("ratify", "ratify", "yes", "urgent", "no", is_required=False),
    ),
    "notice": (
        Question("notice", "notice", is_required=True),
        Question("extra_notice", "extra_notice"),
        _choose("short_notice", "short_notice", "no", "chair", "majority", "all", is_required=False),
        Question("request", "request"),
        Question("request_days", "request"),
    ),
    "deadlines": tuple(Question(name, name) for name in ("rhythm", "items", "papers", "minutes", "review")),
}
TOPIC_OF_RULE = {question.rule: topic for topic in reversed(list(TOPICS)) for question in TOPICS[topic]}
RULES = tuple(dict.fromkeys(question.rule for questions in TOPICS.values() for question in questions))
PEOPLE = frozenset({"members", "chair"})
"""The rules that say who is on the committee, and not how it decides."""
REMINDED = frozenset(question.rule for question in TOPICS["deadlines"])
"""The rules that Quorate reminds people of, but can't enforce."""


def list_rules(topic: str) -> tuple[str, ...]:
    """Return the rules that a topic asks about."""
    return tuple(dict.fromkeys(question.rule for question in TOPICS[topic]))


def list_topics(answers: Mapping[str, str]) -> tuple[str, ...]:
    """Return the topics that apply, given the answers so far."""
    share = parse_share(answers.get("vote_share", ""))
    has_other_majorities = answers.get("vote_other") == "yes"
    applies = {
        "quorum-roles": bool(answers.get("quorum_groups")),
        "majorities": has_other_majorities,
        "tie": share is None or not share.is_all or has_other_majorities,
    }
    return tuple(topic for topic in TOPICS if applies.get(topic, True))


def has_named_roles(answers: Mapping[str, str]) -> bool:
    """Return whether the quorum needs particular people."""
    return bool(answers.get("quorum_groups")) or answers.get("quorum_chair", "no") != "no"


def select_answers(answers: Mapping[str, str]) -> dict[str, str]:
    """Return the answers without those to questions that no longer apply."""
    topics = list_topics(answers)
    unused = {question.field for topic in TOPICS if topic not in topics for question in TOPICS[topic]}
    if answers.get("quorum_need") != OWN_NUMBERS:
        unused.add("quorum_counts")
    if answers.get("written") == "no" and answers.get("urgent") == "no":
        unused.add("ratify")
    if not has_named_roles(answers) or answers.get("deputies") in {"no", "observe"}:
        unused.add("quorum_deputy")
    return {field: value for field, value in answers.items() if value and field not in unused}


def is_answered(rule: str, answers: Mapping[str, str]) -> bool:
    """Return whether the answers state this rule. Its first question decides, except for the quorum."""
    first = next(question.field for question in TOPICS[TOPIC_OF_RULE[rule]] if question.rule == rule)
    return first in answers or (rule == "quorum" and "quorum_share" in answers) or rule == "members"


def check_topic(topic: str, answers: Answers) -> dict[str, str]:
    """Return the code of the first problem with each of a topic's fields."""
    committee = read_committee(answers)
    problems = {
        question.field: code for question in TOPICS[topic] if (code := _check_field(question, answers, committee))
    }
    if problems or topic not in _CHECKS:
        return problems
    return dict(reversed(list(_CHECKS[topic](answers, committee))))


def _check_field(question: Question, answers: Answers, committee: Committee) -> str:
    value = answers.get(question.field, "")
    if not value:
        return ("choose" if question.kind == "choice" else "missing") if question.is_required else ""
    if question.kind == "text":
        return "too-long" if len(value) > MAX_NAME_LENGTH else ""
    if question.kind == "choices":
        groups = {group for group, roles in committee.groups.items() if any(role.is_member for role in roles)}
        return "" if set(value.split(",")) <= groups else "choose"
    known = question.options or (*(role.id for role in committee.roles), NO_VICE_CHAIR)
    return "" if question.kind == "lines" or value in known else "choose"


def _check_members(_answers: Answers, committee: Committee) -> Problems:
    if len(committee.roles) > MAX_MEMBERS:
        yield "members", "too-many-roles"
    if len(committee.voting) < MIN_VOTERS:
        yield "members", "too-few-roles"
    if any(len(role.title) > MAX_NAME_LENGTH for role in committee.roles):
        yield "members", "role-too-long"


def _check_chair(answers: Answers, committee: Committee) -> Problems:
    if committee.chair is None:
        yield "chair_role", "choose"
    if committee.vice_chair is None and answers["vice_chair_role"] != NO_VICE_CHAIR:
        yield "vice_chair_role", "same-role"


def _check_quorum(answers: Answers, committee: Committee) -> Problems:
    quorum = read_quorum(answers, committee)
    number, share = answers.get("quorum_number"), answers.get("quorum_share")
    if not number and not share:
        yield "quorum_number", "no-quorum"
    if number and not 1 <= (quorum.number or 0) <= len(quorum.counted):
        yield "quorum_number", "members"
    if share and quorum.share is None:
        yield "quorum_share", "share"
    if number and share and not answers.get("quorum_both"):
        yield "quorum_both", "needed"
    if (share or committee.has_non_voting_members) and not answers.get("quorum_of"):
        yield "quorum_of", "needed"
    if quorum.chair == "either" and committee.vice_chair is None:
        yield "quorum_chair", "no-vice-chair"


def _check_quorum_roles(answers: Answers, committee: Committee) -> Problems:
    quorum = read_quorum(answers, committee)
    has_own_numbers = quorum.need == OWN_NUMBERS
    if answers.get("quorum_counts") and not has_own_numbers:
        yield "quorum_counts", "counts-unused"
    if has_own_numbers and len(quorum.counts) != len(quorum.groups):
        yield "quorum_counts", "counts"
    if not quorum.is_met(Attendance(committee.members)):
        yield "quorum_counts" if has_own_numbers else "quorum_need", "never-quorate"


def _check_majority(rule: str, answers: Answers) -> Problems:
    share, base = parse_share(answers[f"{rule}_share"]), answers.get(f"{rule}_of")
    if share is None:
        yield f"{rule}_share", "share"
    elif not base:
        yield f"{rule}_of", "needed"
    elif 2 * share.top + share.is_strict <= share.bottom or 2 * share.top < share.bottom:
        yield f"{rule}_share", "under-half"


def _check_majorities(answers: Answers, _committee: Committee) -> Problems:
    if not answers.get("money_share") and (answers.get("money_from") or not answers.get("special_share")):
        yield "money_share", "no-majority"
    for rule in ("money", "special"):
        if answers.get(f"{rule}_share"):
            yield from _check_majority(rule, answers)
    if bool(answers.get("special_share")) != bool(answers.get("special_title")):
        yield "special_title" if answers.get("special_share") else "special_share", "missing"


def _check_deputies(answers: Answers, _committee: Committee) -> Problems:
    if has_named_roles(answers) and answers["deputies"] in {"vote", "no-vote"} and not answers.get("quorum_deputy"):
        yield "quorum_deputy", "needed"


def _check_tie(answers: Answers, committee: Committee) -> Problems:
    everyone = Tally(len(committee.voting) - 1, 0, 0, 0, casting=1)
    can_carry = all(majority.is_met(everyone) for majority in read_majorities(answers).values())
    if is_chair_left_out(answers, committee) and not can_carry:
        yield "tie", "never-carried"


def _check_between(answers: Answers, committee: Committee) -> Problems:
    if answers["written"] == "same" and not read_quorum(answers, committee).is_met(Attendance(committee.voting)):
        yield "written", "voteless-quorum"
    if answers["written"] != "no" and not 1 <= (parse_number(answers.get("written_days", "")) or 0) <= MAX_VOTE_DAYS:
        yield "written_days", "days"
    if {answers["written"], answers["urgent"]} != {"no"} and not answers.get("ratify"):
        yield "ratify", "needed"


def _check_notice(answers: Answers, committee: Committee) -> Problems:
    for field in ("notice", "extra_notice"):
        if (value := answers.get(field)) and not is_none(value) and parse_period(value) is None:
            yield field, "period"
    request, days = answers.get("request", ""), answers.get("request_days", "")
    if (
        (request or days)
        and not parse_share(request)
        and not 1 <= (parse_number(request) or 0) <= len(committee.voting)
    ):
        yield "request", "members-or-share"
    if days and ((period := parse_period(days)) is None or period.unit not in {"days", "working"}):
        yield "request_days", "plain-period"


def _check_deadlines(answers: Answers, _committee: Committee) -> Problems:
    if (value := answers.get("rhythm")) and not _is_within(parse_frequency(value), _MAX_RHYTHM | {"named": 0}):
        yield "rhythm", "rhythm"
    for field in ("items", "papers", "minutes"):
        if (value := answers.get(field)) and parse_period(value) is None:
            yield field, "period"
    if (value := answers.get("review")) and not _is_within(parse_frequency(value), _MAX_REVIEW):
        yield "review", "review"


def _is_within(frequency: Frequency | None, limits: Mapping[str, int]) -> bool:
    return frequency is not None and frequency.count <= limits.get(frequency.unit, -1)


_CHECKS: Mapping[str, Callable[[Answers, Committee], Problems]] = {
    "members": _check_members,
    "chair": _check_chair,
    "quorum": _check_quorum,
    "quorum-roles": _check_quorum_roles,
    "vote": lambda answers, _: _check_majority("vote", answers),
    "majorities": _check_majorities,
    "tie": _check_tie,
    "deputies": _check_deputies,
    "between": _check_between,
    "notice": _check_notice,
    "deadlines": _check_deadlines,
}
