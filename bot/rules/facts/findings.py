"""The results of the rules: findings, each with its clause and numbers, and the outcome that they lead to."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum

Fact = str | int | bool | tuple[str, ...]
"""A number or name in a finding, such as a count or a seat ID. It is never a float or a person's free text."""


class Result(StrEnum):
    """The result of a decision. A missing fact makes it `undetermined`, never carried."""

    CARRIED = "carried"
    LOST = "lost"
    INQUORATE = "inquorate"
    TIED = "tied"
    NO_CONSENSUS = "no-consensus"
    REFERRED = "referred"
    DISPUTED = "disputed"
    DEFERRED = "deferred"
    NOT_RATIFIED = "not-ratified"
    VETOED = "vetoed"
    UNDETERMINED = "undetermined"


class Waiting(StrEnum):
    """A step that a decision is waiting for before it takes full effect."""

    SIGNATURE = "signature"
    RATIFICATION = "ratification"
    CASTING_VOTE = "casting-vote"
    RULING = "ruling"
    """A ruling on a declared interest. The result is undetermined until it is given."""
    MEMBER = "member"
    """A member's confirmation that they attended, or sent their alternate. The result is undetermined until then."""
    CONFIRMATION = "confirmation"
    """Someone's word that the result was recorded correctly, or that a rule is met. It is undetermined until then."""


OPEN_QUESTIONS = frozenset({Waiting.RULING, Waiting.MEMBER, Waiting.CASTING_VOTE, Waiting.CONFIRMATION})
"""The pending answers that can change an announced result."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """The result of applying one rule.

    `code` selects its message in the catalogue (`quorum-heads`, `recused`, ...), and `facts` holds the numbers and
    names for that message. `clause` is the clause number as printed in the terms, or "" if no clause applies and a
    reading decides. `met` is None if the finding only states a fact.
    """

    code: str
    clause: str = ""
    met: bool | None = None
    facts: Mapping[str, Fact] = field(default_factory=dict)
    reading: str = ""
    """The name of the reading (a chosen interpretation of the terms) that this finding relies on, if any."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Refusal:
    """The response to an act that the terms do not allow. Nothing was recorded."""

    finding: Finding

    @property
    def clause(self) -> str:
        """The clause that forbids the act."""
        return self.finding.clause


@dataclass(frozen=True, slots=True, kw_only=True)
class Outcome:
    """The result of a decision under its terms, with every finding that led to it.

    `present` and `quorum` are head counts. The other counts are votes: one per seat, or per organisation if the terms
    say so. `needed` and `base` are None if the rule has no such number. `refused` gives the reason for each ballot that
    was not counted.
    """

    result: Result
    waiting_for: frozenset[Waiting] = frozenset()
    quorate: bool | None = None
    present: int | None = None
    quorum: int | None = None
    votes_for: int = 0
    votes_against: int = 0
    abstentions: int = 0
    needed: int | None = None
    base: int | None = None
    refused: Mapping[str, str] = field(default_factory=dict)
    findings: tuple[Finding, ...] = ()

    @property
    def is_refused_entry(self) -> bool:
        """Whether nothing was decided, because the record of the result was refused or withdrawn."""
        return any(finding.code == "entry-refused" for finding in self.findings)

    @property
    def awaits_nomination(self) -> bool:
        """Whether the votes are counted, and the result waits for the Chair to confirm a nomination."""
        is_needed = any(finding.code == "stand-in-needed" for finding in self.findings)
        return is_needed and self.waiting_for == {Waiting.MEMBER}

    @property
    def awaits_deputy(self) -> bool:
        """Whether the votes are counted, and the result waits for a member to confirm that they sent a deputy."""
        is_needed = any(finding.code == "confirmation-needed" for finding in self.findings)
        return is_needed and self.waiting_for == {Waiting.MEMBER}

    @property
    def lacks_notice(self) -> bool:
        """Whether nothing was decided, because the meeting was held without due notice."""
        return any(finding.code == "without-notice" for finding in self.findings)

    @property
    def lacks_cost(self) -> bool:
        """Whether it authorises no spending, because its cost was not stated."""
        return any(finding.code == "cost-not-stated" for finding in self.findings)

    @property
    def count_problem(self) -> Finding | None:
        """Why nothing was decided, if a count without names does not fit or needs them, or a corrected count ties."""
        codes = ("count-too-large", "names-needed", "tie-revealed")
        return next((finding for finding in self.findings if finding.code in codes), None)

    @property
    def unchecked_rules(self) -> tuple[str, ...]:
        """The IDs of the rules that someone has to confirm now."""
        return tuple(str(finding.facts["rule"]) for finding in self.findings if finding.code == "rule-unchecked")

    @property
    def is_stopped_by_rule(self) -> bool:
        """Whether a rule that only a person can check is unconfirmed, or was found not to be met."""
        return any(finding.code in ("rule-unchecked", "rule-not-met") for finding in self.findings)

    @property
    def is_void(self) -> bool:
        """Whether the record decides nothing and waits for no one, so that the motion has to be put again."""
        return self.is_refused_entry or self.lacks_notice or self.count_problem is not None

    @property
    def has_failed(self) -> bool:
        """Whether it is known not to have carried, as it stands."""
        return self.is_void or self.result not in (Result.CARRIED, Result.UNDETERMINED)

    @property
    def cites(self) -> tuple[str, ...]:
        """The distinct clauses that the findings cite, in the order in which they were applied."""
        return tuple(dict.fromkeys(f.clause for f in self.findings if f.clause))
