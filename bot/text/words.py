"""Says in one language what a rule found and how a decision ended, besides all that is plain."""

from __future__ import annotations

import logging
from collections.abc import Mapping
from functools import lru_cache

from babel.core import Locale, UnknownLocaleError

from bot.rules.decision.who_counts import DEFAULT_WHO_COUNTS, describe_who_counts
from bot.rules.facts.findings import Finding, Outcome, Refusal, Waiting
from bot.rules.facts.sets import SUM
from bot.rules.terms.parts import Terms
from bot.text.catalogue import ENGLISH, CatalogueError, languages
from bot.text.marks import own, plainly
from bot.text.naming import facts_in_words, name_roles
from bot.text.readings import reading_of
from bot.text.tongue import ENGLAND, Tongue

log = logging.getLogger(__name__)

UNKNOWN = "unknown"
BOTH = "both"
"""What a body sets whose channel reads Welsh and English."""
_WITH_A_SUM = frozenset({"majority", "share"})
"""Findings that show a sum; of a root, or of a share without its fraction, there is none to show."""
_ABOUT_A_ROLE = frozenset(
    {
        "seat-left",
        "predecessor-has-voted",
        "several-seats",
        "one-person-one-vote",
        "seat-vacant",
        "presider-not-there",
        "alternate-at-the-meeting",
        "doubled",
        "vacancies",
    }
)
"""Findings whose sentence speaks of a role itself, so the name of its holder would be wrong there."""
_ORDER = (Waiting.MEMBER, Waiting.RULING, Waiting.CASTING_VOTE, Waiting.SIGNATURE, Waiting.RATIFICATION)


class Words(Tongue):
    """The words of one language for findings and outcomes, and for all that a `Tongue` says."""

    __slots__ = ()

    def finding(self, finding: Finding, terms: Terms | None, *, marked: bool = False) -> str:
        """What a rule found, in one plain sentence that ends with its clause. `marked`: people stay marks."""
        said = self.bare(finding, terms)
        if finding.clause:
            several = "with-clauses" if ", " in finding.clause else "with-clause"
            said = self.say(several, sentence=said, clause=finding.clause)
        else:
            said = self.say("full-stop", sentence=said)
        said = said if marked else plainly(said, self.say("somebody"), self.people)
        return said[:1].upper() + said[1:]

    def cited(self, clause: str) -> str:
        """A clause in brackets after a sentence of ours, or nothing where the terms name none.

        An appendix goes by its own name.
        """
        return self.say("cited-by-name" if clause[:1].isupper() else "cited", clause=clause) if clause else ""

    def bare(self, finding: Finding, terms: Terms | None, part: str = "") -> str:
        """The sentence of a finding alone, without clause or full stop; `part` picks an attribute of it (`next`).

        A sentence that lacks a fact is a fault of ours, and is logged; the person still gets a plainer one.
        """
        facts = facts_in_words(finding.facts, terms, self)
        facts["met"] = "unknown" if finding.met is None else "yes" if finding.met else "no"
        facts["may_change"] = "yes" if terms is None or terms.ballots.may_change else "no"
        facts["has_proxies"] = "yes" if terms is not None and terms.proxies is not None else "no"
        if finding.code in _ABOUT_A_ROLE:
            facts |= name_roles(finding.facts, terms, self)
        facts |= DEFAULT_WHO_COUNTS if terms is None else describe_who_counts(terms)
        if finding.code in {"floor", "ceiling"}:
            facts["of"] = of = str(finding.facts["of"])
            facts["sets"] = self.sets(of)
        if finding.code.endswith("-weighed"):
            facts["by"] = own(str(finding.facts["by"]).replace("-", " ").replace("_", " "), 60)
        code = self._code(finding)
        code = f"{code}-together" if SUM in str(facts.get("of", "")) and self.has(f"finding-{code}-together") else code
        key = self._key(code, finding, facts)
        if part:
            key = f"finding-{code}.{part}"
            key = key if self.has(key) else f"otherwise-{part}"
        try:
            return self.say(key, **facts) if part else self._say_with_names(key, finding, facts)
        except CatalogueError:
            log.exception("a finding of %s lacks a fact that its sentence asks for", finding.code)
            return self.say(f"otherwise-{part}" if part else f"finding-{UNKNOWN}")

    def _say_with_names(self, key: str, finding: Finding, facts: Mapping[str, object]) -> str:
        """Render a finding, naming the group that it counted and anyone who blocked the proposal."""
        if "blocked_by" in facts and finding.code == "ceiling":
            return self.say("vetoed-by-group" if "group" in facts else "vetoed-by", **facts)
        if "group" in facts and finding.code in {"quorum-some", "votes-of-some"}:
            sentence = self.say(f"group-{finding.code}", **facts)
            return self.say("colon", label=sentence, said=facts["sum"]) if "sum" in facts else sentence
        sentence = self.say(key, **facts)
        if "group" in facts:
            return self.say("group-only", sentence=sentence, group=facts["group"])
        return self.say("not-unanimous", sentence=sentence, **facts) if "blocked_by" in facts else sentence

    def sets(self, name: str) -> str:
        """What is counted together: votes for and abstentions."""
        return self.listing([self.say(f"set-{one}") for one in name.split(SUM)])

    def _code(self, finding: Finding) -> str:
        """The code under which it is said: of the reader's own seat there may be a sentence to the reader."""
        yours = f"{finding.code}-yours"
        return yours if finding.facts.get("seat") in self.mine and self.has(f"finding-{yours}") else finding.code

    def _key(self, code: str, finding: Finding, facts: Mapping[str, object]) -> str:
        """The sentence of a code; a fuller one where the facts come to a sum, or tell of a seat or of who presides."""
        if code in {*_WITH_A_SUM, "unanimity"} and finding.facts.get("of") == "against":
            return "votes-to-against"
        if code in {*_WITH_A_SUM, "unanimity"} and _needs_more_than_all(finding):
            return "finding-votes"
        if code == "unanimity" and finding.facts.get("of") in {"votes_cast", "responded", "present"}:
            return "votes-of-all-there"
        key = f"finding-{code}" if "sum" in facts or code not in _WITH_A_SUM else "finding-votes"
        fuller = {"seated": "seat" in facts, "presided": finding.facts.get("presiding"), "sum": "sum" in facts}
        found = (f"{key}-{ending}" for ending, known in fuller.items() if known and self.has(f"{key}-{ending}"))
        return next(found, key if self.has(key) else f"finding-{UNKNOWN}")

    def reason(self, finding: Finding, terms: Terms | None, *, marked: bool = False) -> str:
        """A refusal whole: why, that nothing was recorded, what can be done instead, and the reading it rests on."""
        following = self.bare(finding, terms, "next")
        said = self.say("refusal", why=self.finding(finding, terms, marked=marked), next=following)
        read = reading_of(finding, terms)
        if read is not None:
            said = self.say("refusal-reading", refusal=said, said=read.words.rstrip("."), cited=self.cited(read.clause))
        return said if marked else plainly(said, self.say("somebody"), self.people)

    def refused(self, answer: object) -> str:
        """Why an act was not done, on a terminal: the finding of a Refusal, or every error at a field, by its name."""
        if isinstance(answer, Refusal):
            return self.finding(answer.finding, None)
        errors = getattr(answer, "errors", {})
        return " ".join(self.say("colon", label=name, said=self.finding(f, None)) for name, f in errors.items())

    def result(self, outcome: Outcome) -> str:
        """How it ended and what it still waits for, in one sentence."""
        waits = self.waits(outcome.waiting_for)
        if any(one.code == "veto" for one in outcome.findings):
            waits = tuple(self.say("waits-veto") if one == self.say("waits-signature") else one for one in waits)
        why = _find_casting_end(outcome)
        if why and outcome.result == "lost":
            return self.say("result-tied-ended", why=why)
        if not waits:
            return self.say(_ended(outcome))
        return self.say(f"result-{outcome.result}-waiting", waits=self.listing(waits))

    def heading(self, outcome: Outcome) -> str:
        """How it ended, in the few words of a heading."""
        key = _ended(outcome)
        own = (f"{key}-heading-{what}" for what in outcome.waiting_for)
        short = next((one for one in own if self.has(one)), f"{key}-heading")
        return self.say(short if outcome.waiting_for and self.has(short) else key)

    def waits(self, waiting: frozenset[Waiting]) -> tuple[str, ...]:
        """What is waited for, in the order in which it comes."""
        return tuple(self.say(f"waits-{what}") for what in _ORDER if what in waiting)


def _needs_more_than_all(finding: Finding) -> bool:
    """Return whether more votes are needed than the share is taken of, as when everyone abstains."""
    needed, base = finding.facts.get("needed"), finding.facts.get("base")
    return isinstance(needed, int) and isinstance(base, int) and needed > base


def _ended(outcome: Outcome) -> str:
    """The key of the words for how it ended."""
    if any(one.code == "class-not-here" for one in outcome.findings):
        return "not-to-be-taken-so"
    if outcome.result == "undetermined" and any(one.code.startswith("open-") for one in outcome.findings):
        return "not-open-as-it-must"
    if outcome.result == "lost" and _find_casting_end(outcome):
        return "result-tied"
    tied = bool(outcome.findings) and outcome.findings[-1].code in {"tie", "tie-of-some"}
    return "referred-on-a-tie" if tied and outcome.result == "referred" else f"result-{outcome.result}"


def _find_casting_end(outcome: Outcome) -> str:
    """Return why a tie ended without a casting vote, or "" if it did not."""
    return next((str(finding.facts["why"]) for finding in outcome.findings if finding.code == "casting-not-given"), "")


@lru_cache(maxsize=16)
def words(language: str = ENGLISH) -> Words:
    """The words of a language; a language that is not there is English."""
    try:
        locale = ENGLAND if language == ENGLISH else Locale.parse(language)
    except (UnknownLocaleError, ValueError):
        locale = ENGLAND
    return Words(language, locale)


def tongues(language: str) -> tuple[Words, ...]:
    """The words for what several read: of one language, or of each that there is where a body wants `both`."""
    if language != BOTH:
        return (words(language),)
    return tuple(words(one) for one in reversed(languages()))


def spoken(finding: Mapping[str, object] | Finding) -> Finding:
    """A finding as it was stored with a parcel, as a Finding again."""
    if isinstance(finding, Finding):
        return finding
    facts = finding.get("facts") or {}
    met = finding.get("met")
    return Finding(
        code=str(finding.get("code") or UNKNOWN),
        clause=str(finding.get("clause") or ""),
        met=met if isinstance(met, bool) else None,
        facts={k: tuple(v) if isinstance(v, list) else v for k, v in dict(facts).items()},  # type: ignore[call-overload]
        reading=str(finding.get("reading") or ""),
    )
