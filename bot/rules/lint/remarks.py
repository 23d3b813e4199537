"""The linter's findings: each kind of remark, its severity and the facts it carries."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from bot.rules.facts.findings import Fact
from bot.rules.facts.problems import Path


class Grade(StrEnum):
    """The severity of a remark.

    An error means the terms cannot work as written. A warning is a surprise that the committee may accept. A note
    describes something common and usually intended, and is shown only on request.
    """

    ERROR = "error"
    WARNING = "warning"
    NOTE = "note"


@dataclass(frozen=True, slots=True, kw_only=True)
class Remark:
    """One finding about a set of terms.

    `kind` selects its messages in the catalogue: what is wrong, why it matters and how to fix it. `path` locates it in
    the terms file, `clause` is the clause at that place, and `facts` are the values that the messages use.
    """

    kind: str
    grade: Grade
    path: Path = ()
    clause: str = ""
    facts: Mapping[str, Fact] = field(default_factory=dict)


KINDS: Mapping[str, tuple[Grade, str]] = {
    # Found by reading the terms
    "malformed": (
        Grade.ERROR,
        "A value does not match the schema. facts: problem, message, where, value, near, line",
    ),
    "share-without-base": (Grade.ERROR, "A share does not say what it is a share of. facts: share, count"),
    "blank-needed": (Grade.ERROR, "An unfilled blank prevents any decision. facts: blank, question"),
    "blank-open": (Grade.WARNING, "A blank is not filled in. facts: blank, question"),
    "blank-in-words": (Grade.WARNING, "The clause has a blank that the terms do not declare. facts: found"),
    "half-is-not-more": (Grade.ERROR, "The words say more than half, the rule at least half. facts: words, base"),
    "half-carries": (Grade.WARNING, "Exactly half is enough. facts: base"),
    "words-differ": (Grade.WARNING, "Wording and rule differ on the exact threshold. facts: words, rule, share"),
    "share-differs": (Grade.WARNING, "The wording and the rule give different shares. facts: words, share"),
    "days-differ": (Grade.WARNING, "The wording and the rule give different periods. facts: words, days"),
    "working-days-worded": (Grade.WARNING, "Only the wording counts working days. facts: words, key, days"),
    "working-days-unworded": (Grade.WARNING, "Only the rule counts working days. facts: words, key, days"),
    "working-days-clear": (Grade.WARNING, "Only the rule's working days are clear. facts: words, key, days"),
    "clear-days-worded": (Grade.WARNING, "Only the wording counts clear days. facts: words, key, days"),
    "clear-days-shared": (Grade.WARNING, "The meetings' way of counting applies here too. facts: words, key, days"),
    "rhythm-differs": (Grade.WARNING, "The wording and the rule give different frequencies. facts: words, rule"),
    "most-days-calendar": (Grade.WARNING, "The longest voting period ignores the unit of days. facts: unit"),
    "ladder-unused": (Grade.WARNING, "A listed task ignores the schedule under `ladder.of`. facts: task"),
    "instead-unused": (Grade.WARNING, "A first answer's settings are never applied. facts: blank"),
    "week-of-month-unused": (Grade.WARNING, "Meetings weeks apart ignore the week of the month. facts: day"),
    "class-unreached": (Grade.ERROR, "Nobody can open a decision of this class. facts: class"),
    "urgent-by-members": (Grade.ERROR, "Urgent decisions are open to members, who cannot take them. facts: role"),
    "channel-rule-unused": (Grade.WARNING, "A rule for a channel without votes. facts: class, channel"),
    "counts-nobody": (Grade.ERROR, "A comparison counts seats of which there are none. facts: count"),
    "seat-class-unused": (Grade.WARNING, "A class of seats that no rule names. facts: class, seats"),
    "organisation-unused": (Grade.WARNING, "An organisation without a seat. facts: organisation"),
    "organisation-voteless": (Grade.WARNING, "None of an organisation's seats has a vote. facts: organisation"),
    "alternates-missing": (Grade.WARNING, "The words speak of a deputy; the terms provide for none. facts: words"),
    "alternate-demanded": (Grade.WARNING, "The terms demand an alternate of these seats. facts: seats, count, words"),
    "no-summer-time": (Grade.WARNING, "The time zone has no summer time. facts: zone"),
    "meetings-uncalled": (Grade.WARNING, "Meetings can decide, and nobody can call one. facts: none"),
    "veto-unused": (Grade.WARNING, "There is a veto, and no class of decisions waits for it. facts: none"),
    "fallback-for-all": (Grade.ERROR, "One fallback vote replaces several different rules. facts: none"),
    "cost-in-title": (Grade.WARNING, "A spending threshold is only in a title. facts: word, pounds"),
    "band-overlapped": (Grade.WARNING, "Another band takes every cost but one. facts: class"),
    "band-easier": (Grade.WARNING, "A larger cost needs less than a smaller one. facts: class, other"),
    "title-twice": (Grade.WARNING, "Two seats have the same title and organisations. facts: title"),
    "offices-together": (
        Grade.WARNING,
        "One organisation holds offices that must be in different ones. facts: organisation",
    ),
    "no-cases": (Grade.WARNING, "The terms have no test cases. facts: none"),
    "clause-without-case": (Grade.NOTE, "No test case cites this clause. facts: none"),
    # Found by simulating votes
    "quorum-never-met": (Grade.ERROR, "Full attendance is not a quorum. facts: class, channel, present, needed"),
    "never-carried": (Grade.ERROR, "No voting pattern carries it. facts: class, channel, for, needed"),
    "quorum-too-small": (
        Grade.WARNING,
        "A unanimous quorum cannot carry it. facts: class, channel, present, needed, enough, consensus",
    ),
    "against-carries": (
        Grade.ERROR,
        "One more vote against carries. facts: class, channel, for, against, present, seat",
    ),
    "against-takes-part": (
        Grade.NOTE,
        "A vote against supplies the number that must take part. facts: class, channel, for, against, present, seat",
    ),
    "against-makes-quorum": (
        Grade.NOTE,
        "A vote against supplies the quorum, and so carries. facts: class, channel, for, against, present, seat",
    ),
    "presence-carries": (
        Grade.WARNING,
        "One more person present carries. facts: class, channel, for, against, present, seat",
    ),
    "for-loses": (Grade.ERROR, "One more vote for loses. facts: class, channel, for, against, present, seat"),
    "ballot-reopens": (
        Grade.WARNING,
        "A single ballot turns what the plan settled into an ordinary vote. facts: class, channel, needed",
    ),
    "tie-unsettled": (Grade.ERROR, "There is a casting vote, and nobody to give it. facts: none"),
    "tie-silent": (Grade.WARNING, "No clause says how a tie is settled. facts: class, channel, votes"),
}
"""The grade of each kind of remark, and a description for developers that ends with the names of its facts."""


def remark(kind: str, path: Path = (), clause: str = "", **facts: Fact) -> Remark:
    """Build a remark with its kind's usual grade. A trailing underscore is dropped, so `class_` becomes `class`."""
    named_facts = {name.rstrip("_"): value for name, value in facts.items()}
    return Remark(kind=kind, grade=KINDS[kind][0], path=path, clause=clause, facts=named_facts)
