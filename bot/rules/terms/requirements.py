"""Rules and quorums of the terms, ready to be applied."""

from __future__ import annotations

from dataclasses import dataclass, replace

from bot.rules.facts.conditions import Condition
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Said
from bot.rules.schema.rule_slots import MissedQuorumForm


@dataclass(frozen=True, slots=True, kw_only=True)
class Rule:
    """A condition with the clause, the words and the named reading that it stands on."""

    condition: Condition
    clause: str = ""
    words: str = ""
    reading: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Fallback:
    """What is enough where there is no quorum, from which attempt on, and with which vote (None: the same)."""

    rule: Rule
    from_attempt: int
    vote: Rule | None
    needs_ratification: bool
    at_next_meeting: bool = False

    def holds_at(self, attempt: int, channel: Channel) -> bool:
        """Whether it is enough at this attempt: for some only at a meeting to which the matter comes again."""
        if self.at_next_meeting and (channel is not Channel.MEETING or attempt == 1):
            return False
        return attempt >= self.from_attempt


@dataclass(frozen=True, slots=True, kw_only=True)
class Quorums:
    """What a quorum needs: every one of these rules. Without any, the terms ask for none. `without`: what is lost.

    `to_go_on`: what is enough once a meeting has had its quorum.
    """

    rules: tuple[Rule, ...]
    without: Said
    fallback: Fallback | None = None
    to_go_on: Rule | None = None
    missed: MissedQuorumForm | None = None

    def once_begun(self) -> Quorums:
        """What keeps a meeting able to decide that has had its quorum."""
        return self if self.to_go_on is None else replace(self, rules=(self.to_go_on,))
