"""Put findings, refusals and outcomes into words, in one language."""

import logging
from collections.abc import Mapping
from functools import lru_cache

from babel.core import Locale, UnknownLocaleError

from bot.rules.decision.participation import DEFAULT_WHO_COUNTS, describe_who_counts
from bot.rules.facts.conditions import IN_PERSON, SUM
from bot.rules.facts.findings import Finding, Outcome, Refusal, Waiting
from bot.rules.terms.parts import Terms
from bot.text.catalogue import ENGLISH, CatalogueError, choose_urgent_key, languages
from bot.text.language import ENGLAND, Tongue
from bot.text.marks import own, plainly
from bot.text.naming import facts_in_words, is_quorum_of_organisations, name_roles
from bot.text.readings import Basis, find_basis, find_explanation_basis, is_default, is_silent_on_voters, reading_of

log = logging.getLogger(__name__)

UNKNOWN = "unknown"
BOTH = "both"
"""The language setting of a committee whose channel gets both Welsh and English."""
_SHARES_OF_VOTES = frozenset({"majority", "share", "unanimity"})
_BASES_OF_VOTES = frozenset({"eligible", "entitled", "votes_cast", "responded", "votes_present"})
_BASES_OF_MEMBERS = frozenset({"seats", "in_post"})
_OUTCOME_BY_ACT = {
    **dict.fromkeys(("ballot", "proxy-vote"), "refused-own-vote"),
    **dict.fromkeys(("consensus", "nomination-answer", "proxy-answer", "mandate-answer"), "refused-response"),
    **dict.fromkeys(("conflict", "item-conflict", "interest", "nothing-declared"), "refused-declaration"),
    **dict.fromkeys(("ruling", "item-ruling"), "refused-ruling"),
    **dict.fromkeys(("nomination", "proxy", "alternate-naming", "proxy-for-a-time", "in-error"), "refused-request"),
    "ballot-change": "refused-vote-change",
    "recording": "refused-vote-for-member",
    "show-of-hands": "refused-hands",
    "reminding": "refused-reminder",
}
"""The sentence that starts a refusal, by the name of the refused action. Any other action gets a general one."""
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
_ORDER = (
    *(Waiting.MEMBER, Waiting.RULING, Waiting.CASTING_VOTE, Waiting.CONFIRMATION),
    *(Waiting.SIGNATURE, Waiting.RATIFICATION),
)


class Words(Tongue):
    """A `Tongue` that can also describe findings, refusals and outcomes."""

    __slots__ = ()

    def finding(self, finding: Finding, terms: Terms | None, *, marked: bool = False) -> str:
        """Say what a rule found, and what that rests on. With `marked`, people stay as mentions. Refusals use `why`."""
        basis = Basis.CLAUSE if self.cites_every_clause else find_explanation_basis(finding, terms)
        return self._give_basis(self.bare(finding, terms), basis, finding, terms, marked=marked)

    def why(self, finding: Finding, terms: Terms | None, *, marked: bool = False, part: str = "") -> str:
        """Say why something is refused, and what that rests on. The attribute `part` replaces the text if it exists."""
        if finding.met:
            return self.finding(finding, terms, marked=marked)
        text = (part and self.bare(finding, terms, part)) or self.bare(finding, terms)
        basis = find_basis(finding, terms)
        if (finding.code, part, basis) == ("no-seat", "vote", Basis.CLAUSE) and terms is not None:
            basis = Basis.READING if is_silent_on_voters(terms, finding.clause) else basis
        return self._give_basis(text, basis, finding, terms, marked=marked)

    def _give_basis(self, text: str, basis: Basis, finding: Finding, terms: Terms | None, *, marked: bool) -> str:
        clause = finding.clause
        if basis is Basis.READING:
            return self._finish(text + self.cited(clause, is_reading=True), "", marked=marked)
        sentence = self._finish(text, clause if basis is Basis.CLAUSE else "", marked=marked)
        if basis is Basis.DEFAULT:
            return f"{sentence} {self.say('basis-default', **self._gather_facts(finding, terms))}"
        return f"{sentence} {self.say('basis-safeguard')}" if basis is Basis.SAFEGUARD else sentence

    def field_error(self, finding: Finding, terms: Terms | None) -> str:
        """Say what is wrong with a form's field, starting with the fix."""
        if finding.met:
            return self.finding(finding, terms)
        if self.bare(finding, terms, "field"):
            return self.why(finding, terms, part="field")
        return self._name_people(f"{self.bare(finding, terms, 'next')} {self.why(finding, terms)}".strip())

    def reason(self, finding: Finding, terms: Terms | None, *, marked: bool = False, act: str = "") -> str:
        """Say what did not happen, why, and what to do next. `act` is the name of the refused action, if known."""
        outcome = _OUTCOME_BY_ACT.get(act, "refused")
        why = self.why(finding, terms, marked=marked, part="vote" if outcome == "refused-own-vote" else "")
        lines = [self.say(outcome), why, self.bare(finding, terms, "next")]
        if (reading := reading_of(finding, terms)) is not None and not is_default(reading):
            cited = "" if reading.clause == finding.clause else self.cited(reading.clause)
            lines.append(self.say("refusal-reading", said=reading.words.rstrip("."), cited=cited))
        text = " ".join(line for line in lines if line)
        return text if marked else self._name_people(text)

    def refused(self, answer: object) -> str:
        """Explain a refusal, or list field errors by field name, on one line for a terminal."""
        if isinstance(answer, Refusal):
            return self.why(answer.finding, None)
        errors = getattr(answer, "errors", {})
        return " ".join(self.say("colon", label=name, said=self.field_error(f, None)) for name, f in errors.items())

    def cited(self, clause: str, *, is_reading: bool = False) -> str:
        """Return a clause in brackets, to end a sentence, or "" if there is none. An appendix goes by its own name."""
        if clause and is_reading:
            kind = "several" if ", " in clause else "named" if clause[:1].isupper() else "one"
            return self.say("cited-reading", clause=clause, kind=kind)
        return self.say("cited-by-name" if clause[:1].isupper() else "cited", clause=clause) if clause else ""

    def bare(self, finding: Finding, terms: Terms | None, part: str = "") -> str:
        """Return a finding's text without its clause or last full stop, or its attribute `part` ("" if it has none).

        A missing fact is a bug, so it is logged, and the reader gets a general sentence.
        """
        facts = self._gather_facts(finding, terms)
        key = choose_urgent_key(self._choose_key(finding, facts), terms)
        try:
            if part:
                return self.say(f"{key}.{part}", **facts) if self.has(f"{key}.{part}") else ""
            if finding.facts.get(IN_PERSON):
                return self._say_in_person(key, finding, facts)
            return self._say_with_names(key, finding, facts)
        except CatalogueError:
            log.exception("a finding of %s lacks a fact that its sentence asks for", finding.code)
            return "" if part else self.say(self._fallback_key)

    def sets(self, name: str) -> str:
        """Name the sets that are counted together, such as "votes in favour and abstentions"."""
        return self.listing([self.say(f"set-{part}") for part in name.split(SUM)])

    def _finish(self, text: str, clause: str, *, marked: bool) -> str:
        if ", " in clause:
            text = self.say("with-clauses", sentence=text, clause=clause)
        else:
            text = self.say("full-stop", sentence=text + self.cited(clause))
        return self._tidy(text, marked=marked)

    def _tidy(self, text: str, *, marked: bool) -> str:
        text = text if marked else self._name_people(text)
        return text[:1].upper() + text[1:]

    def _name_people(self, text: str) -> str:
        return plainly(text, self.say("somebody"), self.people)

    def _gather_facts(self, finding: Finding, terms: Terms | None) -> dict[str, object]:
        facts = facts_in_words(finding.facts, terms, self)
        currency = str(finding.facts.get("currency") or (self.currency if terms is None else terms.currency))
        facts["currency"] = self.in_currency(currency).name_currency()
        facts["met"] = "unknown" if finding.met is None else "yes" if finding.met else "no"
        facts["may_change"] = "yes" if terms is None or terms.ballots.may_change else "no"
        facts["has_proxies"] = "yes" if terms is not None and terms.proxies is not None else "no"
        facts |= DEFAULT_WHO_COUNTS if terms is None else describe_who_counts(terms)
        if finding.code in _ABOUT_A_ROLE:
            facts |= name_roles(finding.facts, terms, self)
        # These facts select a variant, so they must not be replaced by the title of something with the same ID.
        if finding.code in {"floor", "ceiling", "unanimity"}:
            facts["of"] = finding.facts.get("of", "")
        if finding.code == "quorum-votes":
            facts["counted"] = finding.facts.get("counted", "")
        if finding.code in {"notice", "notice-hours"}:
            facts["kind"] = finding.facts.get("kind", "")
        if finding.code in {"floor", "ceiling"}:
            facts["sets"] = self.sets(str(facts["of"]))
        if finding.code.endswith("-weighed"):
            facts["by"] = own(str(finding.facts["by"]).replace("-", " ").replace("_", " "), 60)
        if finding.code == "quorum-weighed" and terms is not None and is_quorum_of_organisations(terms):
            facts["once"] = "yes" if finding.facts["by"] == "organisation" else "no"
        if _lacks_one_role(finding, terms) and not self.cites_every_clause:
            facts["lacks_role"] = "yes"
        return facts

    def _choose_key(self, finding: Finding, facts: Mapping[str, object]) -> str:
        """Return the most specific sentence that the catalogue has for a finding and its facts."""
        if finding.code in _SHARES_OF_VOTES:
            return _choose_share_key(finding, has_sum="sum" in facts)
        variants = {
            "yours": finding.facts.get("seat") in self.mine,
            "together": SUM in str(facts.get("of", "")),
            "seated": "seat" in facts,
            "presided": finding.facts.get("presiding"),
            "once": facts.get("once") == "yes" and not self.cites_every_clause,
            "anywhere": "standing_in" in facts and not self.cites_every_clause,  # The released Welsh says "chaired".
            "sum": "sum" in facts,
            "untitled": "title" not in facts,
        }
        key = f"finding-{finding.code}"
        candidates = (*(f"{key}-{ending}" for ending, applies in variants.items() if applies), key)
        chosen = next(filter(self.has, candidates), None)
        if chosen is None:
            log.error("a finding of %s has no sentence", finding.code)
        return chosen or self._fallback_key

    @property
    def _fallback_key(self) -> str:
        """Documents in a released layout never change, so they keep their old sentence."""
        return f"finding-{UNKNOWN}" if self.cites_every_clause else "sentence-missing"

    def _say_in_person(self, key: str, finding: Finding, facts: Mapping[str, object]) -> str:
        """Render a finding about a count that leaves out alternates, proxies and stand-ins."""
        if finding.code == "quorum-office":
            return self.say("in-person-office", **facts)
        return self.say("in-person-only", sentence=self._say_with_names(key, finding, facts))

    def _say_with_names(self, key: str, finding: Finding, facts: Mapping[str, object]) -> str:
        """Render a finding, naming the group that it counted and anyone who blocked the proposal."""
        if "blocked_by" in facts and finding.code == "ceiling":
            return self.say("vetoed-by-group" if "group" in facts else "vetoed-by", **facts)
        if facts.get("lacks_role"):
            return self.say("group-quorum-role", **facts)
        if "group" in facts and finding.code in {"quorum-some", "votes-of-some"}:
            return self.say(f"group-{finding.code}-sum" if "sum" in facts else f"group-{finding.code}", **facts)
        sentence = self.say(key, **facts)
        if "group" in facts:
            return self.say("group-only", sentence=sentence, group=facts["group"])
        return self.say("not-unanimous", sentence=sentence, **facts) if "blocked_by" in facts else sentence

    def result(self, outcome: Outcome) -> str:
        """Describe an outcome, and anything it still waits for, in one sentence."""
        if is_signature_declined(outcome):
            return self.say("outcome-is-declined")
        waits = self.waits(outcome.waiting_for)
        if any(finding.code == "veto" for finding in outcome.findings):
            waits = tuple(self.say("waits-veto") if step == self.say("waits-signature") else step for step in waits)
        why = _find_casting_end(outcome)
        if why and outcome.result == "lost":
            return self.say("result-tied-ended", why=why)
        if not waits:
            return self.say(_choose_result_key(outcome))
        key = f"result-{outcome.result}"
        return self.say(f"{key}-waiting" if self.has(f"{key}-waiting") else key, waits=self.listing(waits))

    def heading(self, outcome: Outcome) -> str:
        """Describe an outcome in a few words, for a heading."""
        key = _choose_result_key(outcome)
        candidates = (f"{key}-heading-{what}" for what in outcome.waiting_for)
        short = next((candidate for candidate in candidates if self.has(candidate)), f"{key}-heading")
        return self.say(short if outcome.waiting_for and self.has(short) else key)

    def waits(self, waiting: frozenset[Waiting]) -> tuple[str, ...]:
        """Name each step that a decision is waiting for, in the order in which they happen."""
        return tuple(self.say(f"waits-{what}") for what in _ORDER if what in waiting)


def is_signature_declined(outcome: Outcome) -> bool:
    is_awaited = Waiting.SIGNATURE in outcome.waiting_for
    return is_awaited and any(finding.code == "signature-declined" for finding in outcome.findings)


def _lacks_one_role(finding: Finding, terms: Terms | None) -> bool:
    """Return whether a quorum failed for want of the one member who holds a role that it names."""
    group = finding.facts.get("group")
    is_one = terms is not None and isinstance(group, tuple) and len(group) == 1 and group[0] in terms.seat_ids
    return is_one and finding.code == "quorum-some" and finding.met is False


def _choose_share_key(finding: Finding, *, has_sum: bool) -> str:
    """Choose how to explain a vote that needed a share. "9 of 11" is used only if the 9 are among the 11."""
    facts = finding.facts
    in_favour, needed, base = (int(str(facts.get(name, 0))) for name in ("for", "needed", "base"))
    counted = facts.get("of")
    if counted == "against":
        return "votes-to-against"
    if needed > base:  # As when everyone abstains.
        return "finding-votes"
    is_all = finding.code == "unanimity" and needed == base and not has_sum
    if is_all and counted in {"votes_cast", "responded", "present", "votes_present"}:
        return "votes-of-all-who-could" if counted == "votes_present" else "votes-of-all-there"
    is_of_voters = counted in _BASES_OF_VOTES or (counted in _BASES_OF_MEMBERS and facts.get("unit") != "organisation")
    if is_of_voters and in_favour <= base and (is_all or has_sum):
        return "finding-share" if finding.code == "unanimity" and has_sum else f"finding-{finding.code}"
    return "finding-votes-sum" if has_sum else "finding-votes"


def _choose_result_key(outcome: Outcome) -> str:
    """Return the key of the message that describes how a decision ended."""
    if outcome.is_refused_entry:
        return "result-not-confirmed"
    if outcome.count_problem is not None:
        return "result-count-unusable"
    if outcome.lacks_notice:
        return "result-without-notice"
    if any(finding.code == "class-not-here" for finding in outcome.findings):
        return "not-to-be-taken-so"
    if any(finding.code == "urgent-authority" and finding.met is False for finding in outcome.findings):
        return "no-power-to-decide" if outcome.result == "inquorate" else f"result-{outcome.result}"
    if outcome.result == "undetermined" and any(finding.code.startswith("open-") for finding in outcome.findings):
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
    """Return the cached `Words` for a language. An unknown language falls back to English."""
    try:
        locale = ENGLAND if language == ENGLISH else Locale.parse(language)
    except UnknownLocaleError, ValueError:
        locale = ENGLAND
    return Words(language, locale)


def tongues(language: str) -> tuple[Words, ...]:
    """Return the `Words` for a shared message: one language's, or every language's if it is `both`."""
    if language != BOTH:
        return (words(language),)
    return tuple(words(code) for code in reversed(languages()))


def spoken(finding: Mapping[str, object] | Finding) -> Finding:
    """Rebuild a Finding from the mapping stored in an outbox message. A Finding is returned unchanged."""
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
