"""The answers that `quorate new-terms` is given in advance, as flags or in a file."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from bot.interview import optional_rules
from bot.interview.earlier import DEFAULTS, UNASKED, Fields, translate
from bot.interview.roles import Role, parse_roles
from bot.interview.rule_data import PLACE
from bot.interview.topics import TOPICS, select_answers
from bot.rules.facts.problems import Problem, near
from bot.terms.flow_yaml import flow
from bot.terms.strict_yaml import ReadingError, read_file, read_yaml
from bot.text import Words

FLAGS = ("name", "members", "chair", "quorum", "vote", "money", "money_from", "tie", "between", "notice", "conflicts")
SAME = "same"
"""As the share for spending, this stands for the ordinary majority, which may not be known yet."""
_MAJORITIES = (
    *("majority", "majority-present", "majority-members", "two-thirds", "two-thirds-members"),
    *("three-quarters", "three-quarters-members", "all", "all-members"),
)
_CHOICES: Mapping[str, tuple[str, ...]] = {
    "quorum": ("majority", "half", "third", "quarter", "two-thirds"),
    "vote": _MAJORITIES,
    "money": (SAME, *_MAJORITIES),
    "tie": ("casting", "lost"),
    "between": ("no",),
    "notice": ("no",),
    "conflicts": ("away", "counted"),
}
"""The named answers to each flag. The start of an answer's label is accepted for it too."""
_EXAMPLES = {"quorum": ("4", "40%", "4 including the Chair"), "between": ("7",), "notice": ("7", "5 working days")}
_NOTICE = "notice_period"
"""The interview's `notice` field goes by this name in a file, because the flag `notice` counts clear days."""
_FIELDS = (*(question.field for questions in TOPICS.values() for question in questions), optional_rules.FIELD)
_PREFIXES = ("example-", "mark-", "rule-", "sources-", "search-", "shown-")


def get_file_key(field: str) -> str:
    """Return the key under which a field is answered in a file."""
    return _NOTICE if field == "notice" else field


def format_answers(answers: Mapping[str, str]) -> str:
    """Return the text of a file of answers."""
    return "".join(f"{get_file_key(field)}: {flow(value)}\n" for field, value in answers.items())


def read_answers(path: Path) -> Iterator[tuple[str, str]]:
    """Yield each answer in a file. Raises ReadingError for a key that is not a question."""
    document = read_yaml(read_file(path), str(path))
    data = document.data if isinstance(document.data, Mapping) else {}
    known = tuple(dict.fromkeys((*FLAGS, *PLACE, *map(get_file_key, _FIELDS))))
    if unknown := [name for name in data if name not in known and not str(name).startswith(_PREFIXES)]:
        message = "is not a question; use one of: " + ", ".join(known)
        raise document.error(Problem((name,), message, "", near(name, known)) for name in unknown)
    for name, value in data.items():
        yield name, _to_text(value, "\n" if name in FLAGS else ",")


def _to_text(value: Any, separator: str) -> str:
    if isinstance(value, list):
        return separator.join(_to_text(entry, separator) for entry in value)
    return ("yes" if value else "no") if isinstance(value, bool) else "" if value is None else str(value)


def merge_flags(from_file: Mapping[str, str], flags: Mapping[str, str | None]) -> dict[str, str]:
    """Return a file's answers with the flags in place of those that they override."""
    given = {name: value for name, value in flags.items() if value is not None}
    overridden = {"vote_other"} if given.get("money") or given.get("money_from") else set()
    return {name: value for name, value in from_file.items() if name not in overridden} | given


def to_fields(given: Mapping[str, str], members: str, words: Words) -> dict[str, str]:
    """Return the answers under the interview's field names. Raises ReadingError listing those it can't understand."""
    fields = {"notice" if name == _NOTICE else name: value for name, value in given.items() if name not in FLAGS}
    roles, problems = tuple(parse_roles(members)), []
    for name in FLAGS:
        if not (answer := _normalise(name, given.get(name, ""), words)):
            continue
        translated = _translate_flag(name, answer, roles)
        if translated is not None:
            if name == "quorum":
                fields |= {"quorum_number": "", "quorum_share": ""}
            fields |= translated
        elif name == "chair":
            problems.append(Problem((name,), _explain_chair(answer, [role.title for role in roles], words)))
        else:
            answers = ", ".join((*_CHOICES[name], *_EXAMPLES.get(name, ())))
            problems.append(Problem((name,), words.say("asked-answer-unreadable", answer=answer, answers=answers)))
    _settle_other_majorities(fields)
    if optional_rules.FIELD in fields and (in_use := optional_rules.list_in_use(fields)):
        # A rule that is spelt out must not be lost because the list leaves it out.
        listed = [name for name in fields[optional_rules.FIELD].split(",") if name not in {"", optional_rules.NONE}]
        fields[optional_rules.FIELD] = ",".join(dict.fromkeys((*listed, *in_use)))
    if problems:
        raise ReadingError("answers", [(0, problem) for problem in problems])
    return fields


def _translate_flag(name: str, answer: str, roles: tuple[Role, ...]) -> Fields | None:
    if (name, answer) == ("money", SAME):
        return {"money_share": SAME, "money_of": ""}
    return translate(name, answer, roles)


def _settle_other_majorities(fields: Fields) -> None:
    """Answer whether any decision has its own majority, so that no answer about one is left unread."""
    is_same = fields.get("money_share") == SAME
    if is_same and not fields.get("money_from"):
        fields |= {"money_share": "", "money_of": ""}
    if any(fields.get(name) for name in ("money_share", "money_from", "special_share")):
        fields.setdefault("vote_other", "yes")
    elif is_same:
        fields["vote_other"] = "no"


def list_unused(given: Mapping[str, str], answers: Mapping[str, str]) -> list[str]:
    """Return the flags whose questions turned out not to apply, given the interview's final `answers`."""
    applied = select_answers(answers)
    return [name for name in FLAGS if name in _FIELDS and given.get(name, "").strip() and name not in applied]


def _normalise(name: str, typed: str, words: Words) -> str:
    plain = " ".join(typed.casefold().split())
    if name not in _CHOICES or not plain:
        return typed.strip()
    if plain == "yes" and name in _EXAMPLES:
        return DEFAULTS[name]
    if (choice := {"casting vote": "casting"}.get(plain, plain).replace(" ", "-")) in _CHOICES[name]:
        return choice
    for choice in _CHOICES[name]:
        label = words.say(f"asked-{'vote' if name == 'money' and choice != SAME else name}.{choice}")
        if label.casefold().startswith(plain) and plain != "everyone":
            return choice
    return typed.strip()


def _explain_chair(answer: str, titles: list[str], words: Words) -> str:
    known = {title.casefold(): title for title in titles}
    names = (" ".join(name.split()) for name in answer.replace("\n", ",").split(","))
    unknown = next((name for name in names if name and name.casefold() not in known), None)
    if unknown is None or not titles:
        return words.say("asked-chair-unreadable")
    return words.say("asked-chair-unknown", name=unknown, near=known.get(near(unknown, known), titles[0]))


def list_defaults(members: str, known: Mapping[str, str], words: Words) -> dict[str, str]:
    """Return the answers that apply without a document, leaving out any that would mix with a known rule."""
    defaults = {"name": words.say("asked-name.usual"), "members": members, **UNASKED}
    for name, answer in DEFAULTS.items():
        defaults |= translate(name, answer, tuple(parse_roles(members))) or {}
    if known.get("money_from"):
        defaults.setdefault("money_share", SAME)
    if known.get("quorum_number"):
        del defaults["quorum_share"]
    return defaults
