"""Render a topic with the committee's own sentences, and save its answers and the sentences that they follow."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.terms.interview.roles import (
    MAX_MEMBERS,
    MAX_NAME_LENGTH,
    NO_VICE_CHAIR,
    Committee,
    find_offices,
    read_committee,
)
from bot.terms.interview.rule_data import NEEDS, OWN_NUMBERS, Quorum, read_quorum
from bot.terms.interview.screen import Field
from bot.terms.interview.sources import COVERED, LEFT, add_list_items, get_evidence, list_candidates, quote_all
from bot.terms.interview.state import Interview
from bot.terms.interview.topics import (
    MAX_VOTE_DAYS,
    TOPIC_OF_RULE,
    TOPICS,
    Question,
    check_topic,
    has_named_roles,
    list_rules,
)
from bot.terms.interview.wording import describe_rule
from bot.text import cut

if TYPE_CHECKING:
    from bot.text import Words

OPTIONAL_STEP, FIELD, NONE = "optional", "optional_rules", "none"
_NO = "no"
_YES_OR_NO = ("consensus", "vote_other")

MAX_LABEL, _MAX_ROLE_SENTENCE = 72, 160
_SEARCHABLE = frozenset({"quorum", "vote", "tie", "deputies", "conflicts", "notice"})
"""The topics where the secretary can point out a sentence that wasn't found. Each is also the name of its main rule."""

_MAX_OPTIONS = 100


@dataclass(frozen=True, slots=True)
class OptionalRule:
    """A rule that a committee can do without. It is named after its first field."""

    topic: str
    mentions: tuple[str, ...]
    """The rules whose sentences would show that the committee has it."""
    without: Mapping[str, str]
    """The answers of a committee that doesn't have it."""


def _describe(rule: str, *others: str, **without: str) -> OptionalRule:
    return OptionalRule(TOPIC_OF_RULE[rule], (rule, *others), without)


OPTIONAL_RULES: Mapping[str, OptionalRule] = {
    "consensus": _describe("consensus", consensus=_NO),
    "vote_other": OptionalRule("vote", ("money", "special"), {"vote_other": _NO}),
    "deputies": _describe("deputies", deputies=_NO, quorum_deputy=""),
    "proxies": _describe("proxies", proxies=_NO),
    "written": _describe("written", "ratify", written=_NO, written_days=""),
    "urgent": _describe("urgent", "ratify", urgent=_NO, urgent_consult=""),
    "extra_notice": _describe("extra_notice", extra_notice=""),
    "short_notice": _describe("short_notice", short_notice=""),
    "request": _describe("request", request="", request_days=""),
}


def list_unmentioned(interview: Interview) -> tuple[str, ...]:
    """Return the optional rules for which there is no sentence."""
    return tuple(
        name
        for name, optional in OPTIONAL_RULES.items()
        if not any(list_candidates(interview, rule) for rule in optional.mentions)
    )


def list_settled_fields(interview: Interview) -> set[str]:
    """Return the fields that need no question, because the list of optional rules has answered them."""
    unmentioned = list_unmentioned(interview)
    declined = {
        name
        for name in interview.declined
        if name in unmentioned and interview.answers.get(name, "") == OPTIONAL_RULES[name].without[name]
    }
    fields = {field for name in declined for field in OPTIONAL_RULES[name].without}
    if OPTIONAL_STEP in interview.confirmed:  # A tick is the whole answer to these.
        fields |= {name for name in _YES_OR_NO if name in unmentioned and interview.answers.get(name) == "yes"}
    return fields | ({"ratify"} if declined >= {"written", "urgent"} else set())


def list_in_use(answers: Mapping[str, str]) -> list[str]:
    """Return the optional rules that these answers say the committee has."""
    return [name for name in OPTIONAL_RULES if answers.get(name, "") not in {"", _NO}]


def is_open(interview: Interview) -> bool:
    """Return whether the question is needed. It isn't if each of its rules has been confirmed in its own topic."""
    topics = {OPTIONAL_RULES[name].topic for name in list_unmentioned(interview)}
    return OPTIONAL_STEP not in interview.confirmed and not topics <= set(interview.confirmed)


def list_optional_fields(interview: Interview, words: Words) -> Iterator[Field]:
    names, in_use = list_unmentioned(interview), list_in_use(interview.answers)
    unanswered = [name for name in names if not interview.answers.get(name) and name not in interview.declined]
    ticked = [name for name in names if name in in_use or (OPTIONAL_STEP in interview.confirmed and name in unanswered)]
    yield Field(
        name=FIELD,
        label=words.say("interview-optional"),
        kind="choices",
        hint=words.say("interview-optional.hint"),
        options=tuple((name, words.say(f"interview-optional.is-{name}")) for name in (*names, NONE)),
        value=",".join(ticked) or (NONE if OPTIONAL_STEP in interview.confirmed else ""),
        note=words.say("interview-optional.silent") if interview.documents else "",
    )


def submit_optional(interview: Interview, values: Mapping[str, str], words: Words) -> Interview | dict[str, str]:
    """Answer No for each rule that is not ticked, and reopen the topic of each that was No and is now ticked."""
    names, ticked = list_unmentioned(interview), set(values.get(FIELD, "").split(",")) - {""}
    if ticked != {NONE} and not (ticked and ticked <= OPTIONAL_RULES.keys()):
        return {FIELD: words.say("interview-error-optional")}
    declined = tuple(name for name in names if name not in ticked)
    added = [
        name for name in names if name in ticked and (name in interview.declined or interview.answers.get(name) == _NO)
    ]
    answers = {field: value for field, value in interview.answers.items() if field not in added}
    answers |= {field: value for name in declined for field, value in OPTIONAL_RULES[name].without.items()}
    answers |= {name: "yes" for name in _YES_OR_NO if name in names and name in ticked}
    reopened = {OPTIONAL_RULES[name].topic for name in added}
    confirmed = tuple(name for name in dict.fromkeys((*interview.confirmed, OPTIONAL_STEP)) if name not in reopened)
    return interview.change(answers=answers, declined=declined, confirmed=confirmed)


def _list_own_rules(topic: str) -> tuple[str, ...]:
    """Return the rules whose sentences the secretary confirms in this topic."""
    return tuple(rule for rule in list_rules(topic) if TOPIC_OF_RULE[rule] == topic and rule != "members")


def list_source_fields(interview: Interview, topic: str, words: Words) -> Iterator[Field]:
    rules = _list_own_rules(topic)
    shown = sorted({at for rule in rules for at in list_candidates(interview, rule)})
    if shown:
        ticked = {key for rule in rules for key in _list_ticked(interview, rule)}
        yield Field(
            name=f"sources-{topic}",
            label=words.say("interview-sources"),
            kind="choices",
            hint=words.say("interview-sources.hint"),
            options=tuple((interview.keys[at], _label_sentence(interview, at)) for at in shown),
            value=",".join(interview.keys[at] for at in shown if interview.keys[at] in ticked),
            is_required=False,
        )
    is_searchable = topic in _SEARCHABLE and topic not in list_settled_fields(interview)
    if interview.documents and is_searchable:
        label = words.say("interview-search", rule=words.say(f"interview-rule-{topic}"))
        hint = words.say("interview-search.hint")
        yield Field(name=f"search-{topic}", label=label, kind="text", hint=hint, is_required=False)


def _list_ticked(interview: Interview, rule: str) -> list[str]:
    """Return the sentences confirmed earlier and those pointed out since."""
    pointed_out = [key for key, mark in interview.marks.items() if mark == rule]
    return [*pointed_out, *interview.sources.get(rule, ())]


def _list_best(interview: Interview, rule: str) -> list[str]:
    return [interview.keys[at] for at in list_candidates(interview, rule)[:1]]


def _label_sentence(interview: Interview, position: int) -> str:
    sentence = interview.sentences[position]
    return cut(f"{sentence.clause} {sentence.text}".strip(), MAX_LABEL)


def _select_sources(interview: Interview, rule: str, ticked: set[str]) -> tuple[str, ...]:
    """Return a rule's ticked sentences. One that is another rule's best candidate isn't also taken as a spare."""
    candidates = [interview.keys[at] for at in list_candidates(interview, rule)]
    own = [*_list_ticked(interview, rule), *_list_best(interview, rule)]
    others = {key for other in list_rules(TOPIC_OF_RULE[rule]) if other != rule for key in _list_best(interview, other)}
    return tuple(key for key in candidates if key in ticked and (key in own or key not in others))


def _select_role_sentences(interview: Interview, committee: Committee) -> tuple[str, ...]:
    """Return the short list items that name one of the roles. Prose may say much more."""
    titles = {role.group.casefold() for role in committee.roles}
    keys = []
    for at in list_candidates(interview, "members"):
        text, lead_in = interview.sentences[at].text, interview.sentences[at].lead_in
        is_item = (lead_in or not text.endswith(".")) and len(text) <= _MAX_ROLE_SENTENCE
        if is_item and _names_a_role(text, titles - {"member", "members"}):
            keys.append(interview.keys[at])
    return tuple(keys)


def _names_a_role(text: str, titles: set[str]) -> bool:
    return any(re.search(rf"\b{re.escape(title)}(?:e?s)?(?!\w)", text.casefold()) for title in titles)


def search_sentences(interview: Interview, text: str) -> tuple[str, ...] | None:
    """Return the sentences that contain these words or have this clause number, or None if nothing was typed."""
    wanted = " ".join(text.casefold().split())
    if not wanted:
        return None
    return tuple(
        key
        for key, sentence in zip(interview.keys, interview.sentences, strict=True)
        if not sentence.is_heading and (wanted == sentence.clause.casefold() or wanted in sentence.text.casefold())
    )


def choose_sources(
    interview: Interview, topic: str, answers: Mapping[str, str], ticks: str, searched: tuple[str, ...]
) -> dict[str, tuple[str, ...]]:
    """Return the keys of the sentences that each of a topic's rules follows."""
    ticked = set(ticks.split(","))
    sources = {rule: _select_sources(interview, rule, ticked) for rule in _list_own_rules(topic)}
    if searched:
        sources[topic] = tuple(dict.fromkeys((*sources[topic], *searched)))
    if topic == "members":
        sources[topic] = _select_role_sentences(interview, read_committee({"members": answers["members"]}))
    return sources


def list_fields(interview: Interview, topic: str, words: Words) -> Iterator[Field]:
    """Yield a topic's fields. The first field of each rule carries the sentences for that rule."""
    introduced: set[str] = set()
    for question in list_questions(interview, topic):
        is_first = question.rule not in introduced and question.field != "name"
        introduced |= {question.rule} if is_first else set()
        options = tuple(_list_options(question, interview.answers, words))
        yield Field(
            name=question.field,
            label=words.say(f"interview-field-{question.field}"),
            kind=question.kind,
            hint=_word_hint(question.field, interview.answers, words),
            options=options,
            value=_get_value(interview, question, options),
            is_required=question.is_required,
            quotes=quote_all(interview, _list_shown(interview, question, is_first=is_first)),
            note=_describe_state(interview, question, words) if is_first and topic != "quorum-roles" else "",
        )
    yield from list_source_fields(interview, topic, words)


def _word_hint(field: str, answers: Mapping[str, str], words: Words) -> str:
    key, committee = f"interview-field-{field}.hint", read_committee(answers)
    if field == "chair_role":
        return describe_rule("members", answers, words)
    if field == "quorum_counts":
        titles = (committee.groups[group][0].group for group in read_quorum(answers, committee).groups)
        return words.say(key, roles="; ".join(titles))
    return words.say(key) if words.has(key) else ""


def list_questions(interview: Interview, topic: str) -> tuple[Question, ...]:
    """Return the questions of a topic that earlier answers haven't settled. There may be none."""
    skipped = {"name": bool(interview.answers.get("name")), "quorum_deputy": not has_named_roles(interview.answers)}
    skipped["quorum_counts"] = "," not in interview.answers.get("quorum_groups", "")
    skipped |= dict.fromkeys(list_settled_fields(interview), True)
    return tuple(question for question in TOPICS[topic] if not skipped.get(question.field))


def _list_shown(interview: Interview, question: Question, *, is_first: bool) -> tuple[int, ...]:
    if question.field == "vote_other":
        return tuple(sorted({at for rule in list_rules("majorities") for at in list_candidates(interview, rule)[:1]}))
    candidates = list_candidates(interview, question.rule) if is_first else ()
    return tuple(sorted(candidates)) if question.rule == "members" else add_list_items(interview, candidates)


def _list_options(question: Question, answers: Mapping[str, str], words: Words) -> Iterator[tuple[str, str]]:
    if question.kind in {"text", "lines"}:
        return
    committee = read_committee(answers)
    key = f"interview-field-{question.field.replace('money_', 'vote_').replace('special_', 'vote_')}"
    hidden = {"everyone": not committee.has_non_voting_members, "either": committee.vice_chair is None}
    if question.field == "quorum_need":
        hidden |= dict.fromkeys(_list_unworkable_needs(read_quorum(answers, committee)), True)
    yield from ((value, words.say(f"{key}.is-{value}")) for value in question.options if not hidden.get(value))
    if question.field == "vice_chair_role":
        yield NO_VICE_CHAIR, words.say(f"{key}.none")
    if not question.options:
        groups = [
            (group, cut(roles[0].group, MAX_LABEL))
            for group, roles in committee.groups.items()
            if question.kind == "choice" or any(role.is_member for role in roles)
        ]
        yield from groups[: _MAX_OPTIONS - 1]


def _list_unworkable_needs(quorum: Quorum) -> Iterator[str]:
    """Yield the choices that ask for more people than hold the roles, or that need several roles to make sense."""
    size = sum(len(quorum.committee.groups[group]) for group in quorum.groups)
    yield from (need for need in NEEDS if need.isdecimal() and int(need) > size)
    if len(quorum.groups) == 1:
        yield from (OWN_NUMBERS, *(need for need in NEEDS if need.startswith("each-")))


def _get_value(interview: Interview, question: Question, options: tuple[tuple[str, str], ...]) -> str:
    value = interview.answers.get(question.field, "")
    if question.rule == "chair" and not value:
        value = find_offices(read_committee(interview.answers)).get(question.field, "")
    if question.kind in {"text", "lines"}:
        return value
    return ",".join(part for part in value.split(",") if part in dict(options))


def _describe_state(interview: Interview, question: Question, words: Words) -> str:
    """Say if the rule was not found, and name anything in it that can't be expressed."""
    if not interview.documents:
        return ""
    candidates = list_candidates(interview, question.rule)
    if not candidates:
        return words.say("interview-silent") if question.is_required or question.rule == "quorum" else ""
    unsupported = get_evidence(interview).unsupported
    notes = [words.say(f"interview-unsupported-{unsupported[at]}") for at in candidates if at in unsupported]
    if interview.answers.get(question.field) and TOPIC_OF_RULE[question.rule] not in interview.confirmed:
        notes.append(words.say("interview-earlier"))
    return " ".join(dict.fromkeys(notes))


def submit_topic(
    interview: Interview, topic: str, values: Mapping[str, str], words: Words
) -> Interview | dict[str, str]:
    """Save a topic's answers and the sentences that they follow, or return an error for each field that is wrong."""
    entered = {question.field: values.get(question.field, "").strip() for question in list_questions(interview, topic)}
    if entered.get("quorum_groups"):  # Each role's own number is given in the order of the list of roles.
        order = list(read_committee(interview.answers).groups)
        ticked = entered["quorum_groups"].split(",")
        entered["quorum_groups"] = ",".join(sorted(ticked, key=(order + ticked).index))
    answers = interview.answers | entered
    if topic == "majorities" and not answers["money_share"] + answers["special_share"] + answers["money_from"]:
        return interview.change(answers=answers | {"vote_other": "no"})
    if answers.get("quorum_groups") != interview.answers.get("quorum_groups"):  # They were for other roles.
        answers = {field: value for field, value in answers.items() if field not in {"quorum_need", "quorum_counts"}}
    problems = check_topic(topic, answers)
    searched = search_sentences(interview, values.get(f"search-{topic}", ""))
    if searched is not None and len(searched) != 1:
        problems[f"search-{topic}"] = "several-sentences" if searched else "no-sentence"
    if problems:
        return {field: describe_problem(code, answers, words) for field, code in problems.items()}
    sources = choose_sources(interview, topic, answers, values.get(f"sources-{topic}", ""), searched or ())
    used = {key for keys in sources.values() for key in keys}
    # Whether a source is covered in full must be asked again if the answers changed. What is left to people stays so.
    kept = {LEFT, COVERED} if answers == interview.answers else {LEFT}
    marks = {key: mark for key, mark in interview.marks.items() if mark in kept or key not in used}
    confirmed = tuple(dict.fromkeys((*interview.confirmed, topic)))
    return interview.change(answers=answers, sources=interview.sources | sources, marks=marks, confirmed=confirmed)


def describe_problem(code: str, answers: Mapping[str, str], words: Words) -> str:
    """Put a problem from `check_topic` into words."""
    limits = {"length": MAX_NAME_LENGTH, "roles": MAX_MEMBERS, "days": MAX_VOTE_DAYS}
    return words.say(f"interview-error-{code}", members=len(read_committee(answers).voting), **limits)
