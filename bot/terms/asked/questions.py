"""Ten plain questions about how a body decides, and what is understood of the answers."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.problems import near

SHARES: Mapping[str, tuple[str, str]] = {
    "majority": ("more_than", "1/2"),
    "half": ("at_least", "1/2"),
    "third": ("at_least", "1/3"),
    "quarter": ("at_least", "1/4"),
    "two-thirds": ("at_least", "2/3"),
    "three-quarters": ("at_least", "3/4"),
    "all": ("at_least", "all"),
}
BASES: Mapping[str, str] = {"voting": "votes_cast", "present": "present", "members": "eligible"}
_CARRIES = ("majority", "majority-present", "majority-members", "two-thirds", "two-thirds-members")
CARRIES = (*_CARRIES, "three-quarters", "three-quarters-members", "all", "all-members")
"""What can carry a vote: a share, of those who vote unless it says otherwise."""
SAME, NO = "same", "no"
CHOICES: Mapping[str, tuple[str, ...]] = {
    "quorum": ("majority", "half", "third", "quarter", "two-thirds"),
    "vote": CARRIES,
    "money": (SAME, *CARRIES),
    "tie": ("casting", "lost"),
    "between": (NO,),
    "notice": (NO,),
    "conflicts": ("away", "counted"),
}
"""The answers among which one is chosen. A quorum can be a number as well, and so are days."""
NUMBERS: Mapping[str, int] = {"quorum": 300, "between": 60, "notice": 60}
"""Where a number is an answer, and the largest."""
QUESTIONS = ("name", "members", "chair", "quorum", "vote", "money", "tie", "between", "notice", "conflicts")
SUM = "money_from"
"""What goes with the question on money: from which sum, or for which class of matters."""
USUAL: Mapping[str, str] = {
    "quorum": "majority",
    "vote": "majority",
    "money": SAME,
    "tie": "casting",
    "between": "7",
    "notice": "7",
    "conflicts": "away",
}
"""What is meant where nothing is answered; names are in the catalogue."""
MAX_MEMBERS, MAX_NAME_LENGTH, MAX_SUM_LENGTH = 200, 100, 60

_MANY = re.compile(r"(?P<title>.*?)\s+[x×*]\s*(?P<many>\d{1,3})", re.IGNORECASE)
_VOTELESS = re.compile(
    r"\s*\((?:no vote|non-voting|without (?:a )?vote|dim pleidlais|heb bleidlais)\)\s*", re.IGNORECASE
)
_NUMBER = re.compile("[0-9]{1,3}")
_COUNTED = re.compile(r"(\d{1,3})(?: (?:clear )?(?:days?|members?))?")
_ALSO: Mapping[str, str] = {
    **dict.fromkeys(("half plus one", "half + 1", "50% + 1", "simple majority", "a majority"), "majority"),
    "1/2": "half",
    "50%": "half",
    "a half": "half",
    "1/3": "third",
    "a third": "third",
    "1/4": "quarter",
    "a quarter": "quarter",
    "2/3": "two-thirds",
    "3/4": "three-quarters",
    "75%": "three-quarters",
    **dict.fromkeys(("unanimous", "unanimously", "unanimity", "everybody", "everyone"), "all"),
    "none": NO,
    "never": NO,
    "casting vote": "casting",
}
"""Other words for the answers, as people type them."""
_NO_NAMES = frozenset({"member", "members", "voting-member", "secretariat", "parent", "parent-chair", "signatory"})
"""Names that the form uses for others than one seat."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A post on the body: its name in the terms, its title, and whether it has a vote."""

    id: str
    title: str
    votes: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Answers:
    """What a body answered, in words that the form knows; `money_from` as it was typed."""

    name: str
    members: tuple[Member, ...]
    chair: Member
    stands_in: Member | None
    quorum: str
    vote: str
    money: str
    money_from: str
    tie: str
    between: int
    notice: int
    conflicts: str

    @property
    def voting(self) -> tuple[Member, ...]:
        """Those who have a vote."""
        return tuple(one for one in self.members if one.votes)


def understood(given: Mapping[str, str], usual: Mapping[str, str]) -> Answers | dict[str, Finding]:
    """The answers; or what is wrong, by question. `usual`: a name and members for a body that gives none."""
    said = {name: given.get(name, "").strip() or {**USUAL, **usual}.get(name, "") for name in (*QUESTIONS, SUM)}
    wrong = {name: found for name, word in said.items() if (found := unclear(name, word)) is not None}
    members = tuple(_members(said["members"]))
    voting = [one for one in members if one.votes]
    many = _wrong_members(members, len(voting))
    if many is not None:
        return {**wrong, "members": many}
    presiding = _presiding(said["chair"], members, voting)
    if isinstance(presiding, Finding):
        wrong["chair"] = presiding
    if said["quorum"].isdecimal() and not 1 <= int(said["quorum"]) <= len(voting):
        wrong["quorum"] = _at("asked-quorum-unreadable", members=len(voting))
    if wrong or isinstance(presiding, Finding):
        return wrong
    chair, stands_in = presiding
    days = {name: 0 if said.pop(name) == NO else int(given.get(name) or USUAL[name]) for name in ("between", "notice")}
    people = {"members": members, "chair": chair, "stands_in": stands_in}
    return Answers(**{**said, **days, **people})  # type: ignore[arg-type]  # each under its own name


def as_meant(name: str, typed: str, labels: Mapping[str, str]) -> str:
    """What somebody typed as one of the answers that a question has: by its name, its words, or its number of days.

    `labels`: the answers in the words in which they were shown. What fits none stays as it was typed.
    """
    plain = " ".join(typed.casefold().split())
    if name not in CHOICES or not plain:
        return typed.strip()
    if name in NUMBERS and plain == "yes":
        return ""
    if (number := _COUNTED.fullmatch(plain)) is not None and name in NUMBERS:
        return number[1]
    word = _ALSO.get(plain, plain).replace(" ", "-")
    if word in CHOICES[name]:
        return word
    begun = (choice for choice, label in labels.items() if label.casefold().startswith(plain))
    return next(begun, typed.strip())


def unclear(name: str, answer: str) -> Finding | None:
    """Why an answer is none of those that a question has; None where it is one."""
    if name in {"name", SUM} and len(answer) > (MAX_NAME_LENGTH if name == "name" else MAX_SUM_LENGTH):
        return _at("asked-answer-too-long", most=MAX_NAME_LENGTH if name == "name" else MAX_SUM_LENGTH)
    if name not in CHOICES or answer in CHOICES[name]:
        return None
    number = _NUMBER.fullmatch(answer) is not None and int(answer) <= NUMBERS.get(name, -1)
    return None if number else _at("asked-answer-unreadable", answer=answer[:MAX_NAME_LENGTH], answers=CHOICES[name])


def _at(code: str, **facts: Fact) -> Finding:
    return Finding(code=code, met=False, facts=facts, reading="entry")


def _members(text: str) -> Iterator[Member]:
    """Posts, a line each or with commas between them: “Councillor x7”, “Clerk (no vote)”. Equal titles get numbers."""
    posts: list[tuple[str, bool]] = []
    for part in re.split(r"\n" if "\n" in text.strip() else r",", text):
        title, votes = _VOTELESS.sub(" ", part).strip(), _VOTELESS.search(part) is None
        several = _MANY.fullmatch(title)
        many = int(several["many"]) if several else 1
        title = " ".join((several["title"] if several else title).split())
        posts += [(title, votes)] * min(many, MAX_MEMBERS + 1) if title else []
    titles = [title for title, _ in posts]
    taken: set[str] = set()
    for at, (title, votes) in enumerate(posts):
        called = f"{title} {titles[: at + 1].count(title)}" if titles.count(title) > 1 else title
        name = named(called, taken)
        taken.add(name)
        yield Member(id=name, title=called, votes=votes)


def named(title: str, taken: Collection[str] = ()) -> str:
    """A name in small letters that no other has."""
    plain = unicodedata.normalize("NFKD", title).encode("ascii", "ignore").decode().lower()
    name = re.sub(r"[^a-z0-9]+", "-", re.sub(r"['’]", "", plain)).strip("-")[:50].strip("-") or "seat"
    name = f"{name}-1" if name in _NO_NAMES else name
    free, number = name, 1
    while free in taken:
        number += 1
        free = f"{name}-{number}"
    return free


def _wrong_members(members: tuple[Member, ...], voting: int) -> Finding | None:
    if voting < 2:  # noqa: PLR2004  with one there is nothing to vote on
        return _at("asked-members-missing")
    if len(members) > MAX_MEMBERS:
        return _at("asked-members-too-long", most=MAX_MEMBERS)
    long = next((one.title for one in members if len(one.title) > MAX_NAME_LENGTH), None)
    return None if long is None else _at("asked-answer-too-long", most=MAX_NAME_LENGTH)


def _presiding(said: str, members: tuple[Member, ...], voting: list[Member]) -> tuple[Member, Member | None] | Finding:
    """Who takes the chair, and who stands in: as they are named, or the first two members who have a vote."""
    if not said:
        return voting[0], voting[1]
    known = {one.title.casefold(): one for one in members}
    names = [" ".join(one.split()) for one in re.split(r"[,\n]", said) if one.strip()]
    for at in range(len(names)):  # A title can contain commas of its own.
        titles = [", ".join(part) for part in (names[:at], names[at:]) if part]
        if all(title.casefold() in known for title in titles):
            names = titles
            break
    for name in names:
        if name.casefold() not in known:
            return _at(
                "asked-chair-unknown", name=name[:MAX_NAME_LENGTH], near=known.get(near(name, known), members[0]).title
            )
    if len(names) != len({*map(str.casefold, names)}) or not 1 <= len(names) <= 2:  # noqa: PLR2004  a chair and one who stands in
        return _at("asked-chair-unreadable")
    chair, *others = (known[name.casefold()] for name in names)
    return chair, next(iter(others), None)
