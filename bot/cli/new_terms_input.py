"""The answers to `quorate new-terms`: given in advance as flags or in a file, or asked for in a terminal."""

import json
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TextIO

from bot.rules.facts.problems import Problem, near
from bot.terms.interview import topic_steps
from bot.terms.interview.earlier import DEFAULTS, UNASKED, Fields, translate
from bot.terms.interview.roles import Role, parse_roles
from bot.terms.interview.rule_data import PLACE
from bot.terms.interview.screen import Field, Quote, Step
from bot.terms.interview.state import Interview
from bot.terms.interview.terms import list_pairs, mark_document
from bot.terms.interview.topics import TOPICS, select_answers
from bot.terms.strict_yaml import ReadingError, flow, read_file, read_yaml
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
_FIELDS = (*(question.field for questions in TOPICS.values() for question in questions), topic_steps.FIELD)
_PREFIXES = ("example-", "mark-", "rule-", "sources-", "search-", "shown-")

Ask = Callable[[str], str]
_FOLLOWS: Mapping[str, tuple[tuple[str, ...], Callable[[Iterator[bool]], bool]]] = {
    "quorum_both": (("quorum_number", "quorum_share"), all),
    "money_of": (("money_share",), any),
    "money_from": (("money_share",), any),
    "special_of": (("special_share",), any),
    "special_title": (("special_share",), any),
    "quorum_deputy": (("deputies",), any),
    "written_days": (("written",), any),
    "urgent_consult": (("urgent",), any),
    "ratify": (("written", "urgent"), any),
    "request_days": (("request",), any),
}
"""Questions that are asked only if all, or any, of some earlier answers are neither blank nor "no"."""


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
    if topic_steps.FIELD in fields and (in_use := topic_steps.list_in_use(fields)):
        # A rule that is spelt out must not be lost because the list leaves it out.
        listed = [name for name in fields[topic_steps.FIELD].split(",") if name not in {"", topic_steps.NONE}]
        fields[topic_steps.FIELD] = ",".join(dict.fromkeys((*listed, *in_use)))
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


def _format_quote(quote: Quote) -> str:
    return f"> {quote.clause} {quote.text}" if quote.clause else f"> {quote.text}"


def _describe_field(field: Field, words: Words) -> Iterator[str]:
    yield from map(_format_quote, field.quotes)
    yield from filter(
        None,
        (
            field.note,
            field.label + ("" if field.is_required else f" {words.say('interview-terminal.optional')}"),
            field.hint,
        ),
    )


def match_options(field: Field, typed: str, *, by_number: bool = False) -> str:
    """Replace each option that is given by its label, or by its number in the list, with its value."""
    if not field.options:
        return typed
    known = {label.casefold(): value for value, label in field.options} | {value: value for value, _ in field.options}
    known |= {str(number): value for number, (value, _) in enumerate(field.options, start=1) if by_number}
    parts = typed.split(",") if field.kind == "choices" else [typed]
    return ",".join(known.get(part.strip().casefold(), part.strip()) for part in parts if part.strip())


def format_open_step(step: Step, words: Words) -> Iterator[str]:
    """Yield a step as part of a file of answers. Every line is a comment, so that nothing is answered by default."""
    yield from ("", f"## {step.title}", *(f"# {line}" for line in step.lines))
    for field in step.fields:
        yield from ("", *(f"# {line}" for line in _describe_field(field, words)))
        yield from (f"#   {value}: {label}" for value, label in field.options)
        value = json.dumps(field.value, ensure_ascii=False) if field.value else ""
        yield f"# {get_file_key(field.name)}: {value}".rstrip()


@dataclass(frozen=True, slots=True)
class Terminal:
    """Asks questions with `ask`, which reads a line."""

    ask: Ask
    out: TextIO
    words: Words

    def introduce(self, step: Step) -> None:
        print(f"\n== {step.title} ({step.number}/{step.count})", *step.lines, sep="\n", file=self.out)

    def ask_fields(
        self, fields: tuple[Field, ...], values: Mapping[str, str], errors: Mapping[str, str]
    ) -> dict[str, str]:
        """Ask for each field, offering its value in `values`. If there are errors, ask only for those fields."""
        answers = dict(values)
        for field in fields:
            earlier, combine = _FOLLOWS.get(field.name, ((), all))
            if errors and field.name not in errors and "quorum_number" not in errors:
                continue
            if field.name in errors or combine(answers.get(name, "") not in {"", "no"} for name in earlier):
                answers[field.name] = self._ask_field(field, answers.get(field.name, ""), errors.get(field.name, ""))
        return answers

    def _ask_field(self, field: Field, current: str, error: str) -> str:
        print("", *_describe_field(field, self.words), sep="\n", file=self.out)
        numbers = {value: str(number) for number, (value, _) in enumerate(field.options, start=1)}
        for value, label in field.options:
            print(f"  {numbers[value]}. {label}", file=self.out)
        how = {"choices": "several", "lines": "lines"}.get(field.kind)
        for line in filter(None, (how and self.words.say(f"interview-terminal.{how}"), error)):
            print(line, file=self.out)
        shown = ",".join(numbers.get(part, part) for part in current.split(",")).replace("\n", "; ")
        typed = self.ask(f"[{shown}] > " if current else "> ").strip()
        while field.kind == "lines" and typed and (line := self.ask("> ").strip()):
            typed += f"\n{line}"
        return "" if typed == "-" else match_options(field, typed, by_number=True) if typed else current

    def choose_sentence(self, interview: Interview) -> str | None:
        """Return the key of a sentence whose mark is to be changed, or None to finish."""
        while interview.documents:
            print(self.words.say("interview-terminal.change"), file=self.out)
            typed = self.ask("> ").strip()
            if not typed:
                break
            if typed.isdecimal() and 1 <= int(typed) <= len(interview.keys):
                return interview.keys[int(typed) - 1]
        return None


def format_summary(interview: Interview, words: Words) -> Iterator[str]:
    """Yield the whole document with its marks, then each rule under its sentences."""
    for number, marked in enumerate(mark_document(interview), start=1):
        mark = f"[{words.say(f'interview-mark-{marked.mark}')}] " if marked.mark else ""
        yield f"{number:>4}  {mark}{marked.sentence.text}"
    for pair in list_pairs(interview, words):
        yield from ("", pair.title, *map(_format_quote, pair.quotes), pair.rule)
