"""How the signs of a rule are described."""

from dataclasses import dataclass

from bot.terms.interview.finding.sentences import Pattern, words

STRONG, LIKELY, POSSIBLE, WEAK = 6, 4, 3, 2
"""A strong candidate seems to give the rule's answer, so it can cast doubt on another sentence."""


@dataclass(frozen=True, slots=True)
class Cue:
    score: int
    needs: tuple[Pattern, ...]
    unless: Pattern | None

    def matches(self, text: str) -> bool:
        return all(need.search(text) for need in self.needs) and not (self.unless and self.unless.search(text))


@dataclass(frozen=True, slots=True)
class Topic:
    triggers: frozenset[str]
    """For speed, the cues are tried only on sentences with one of these words."""
    cues: tuple[Cue, ...]
    """Strongest first."""
    heading: Pattern
    implied: Cue | None
    """For a sentence that leaves its subject to the heading or lead-in, such as "Four members" under "Quorum"."""


def cue(score: int, *needs: str, unless: str = "") -> Cue:
    return Cue(score, tuple(map(Pattern, needs)), Pattern(unless) if unless else None)


def topic(triggers: str, *cues: Cue, heading: str, implied: Cue | None = None) -> Topic:
    return Topic(words(triggers), cues, Pattern(heading), implied)
