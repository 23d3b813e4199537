"""Read what someone typed in a search: words, amounts, references, months and outcomes, in English or Welsh."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.parsing.days import month_typed
from bot.rules.parsing.references import decision_typed
from bot.rules.parsing.sums import sum_typed
from storage.facts.decision_search import LogOutcome, Meanings

if TYPE_CHECKING:
    from collections.abc import Container
    from datetime import date

_ACCENTS = re.compile("[\u0300-\u036f]")
_PUNCTUATION = ".,;:!?'\"“”()[]#"
_OUTCOME_BY_PHRASE = {
    **dict.fromkeys(("not ratified", "heb ei gadarnhau"), LogOutcome.NOT_RATIFIED),
    **dict.fromkeys(("not carried", "ni dderbyniwyd"), LogOutcome.NOT_CARRIED),
    **dict.fromkeys(("not yet final", "not final", "ddim yn derfynol eto"), LogOutcome.NOT_FINAL),
    **dict.fromkeys(("carried", "derbyniwyd"), LogOutcome.CARRIED),
    **dict.fromkeys(("replaced", "rescinded", "disodlwyd", "diddymwyd"), LogOutcome.REPLACED),
    **dict.fromkeys(("withdrawn", "tynnwyd yn ol"), LogOutcome.WITHDRAWN),
}
_OUTCOME_BY_RESULT = {
    **_OUTCOME_BY_PHRASE,
    **dict.fromkeys(("agreed", "approved", "passed", "ratified", "cytunwyd", "cymeradwywyd"), LogOutcome.CARRIED),
    **dict.fromkeys(("not agreed", "not approved", "lost", "rejected", "gwrthodwyd"), LogOutcome.NOT_CARRIED),
}
_TOKEN = re.compile(rf"\b(?:{'|'.join(_OUTCOME_BY_PHRASE)})(?![\w-])[.,]?|(?:£ ?)?\S+")
_YEAR = re.compile(r"(?:19|20)\d\d")
_PENCE = 100
_TOO_MUCH = 2**63


def fold(text: str) -> str:
    """Remove case, accents and curly apostrophes from text."""
    if text.isascii():
        return text.lower()
    text = text.replace("’", "'")
    return (
        text if text.replace("£", "").isascii() else _ACCENTS.sub("", unicodedata.normalize("NFKD", text))
    ).casefold()


@dataclass(frozen=True, slots=True, kw_only=True)
class Term(Meanings):
    """One part of a search. A decision must match one meaning of every term."""

    pattern: re.Pattern[str] | None = None
    """Set if the term has a number, which must not match part of a longer one."""

    def matches(self, text: str, amount_pence: int | None, day: date | None, outcomes: Container[LogOutcome]) -> bool:
        """Return whether a decision matches. `text` must be folded."""
        for spelling in self.spellings:
            if spelling in text and (self.pattern is None or self.pattern.search(text)):
                return True
        return (
            (amount_pence is not None and amount_pence == self.amount_pence)
            or (day is not None and (day.month == self.month or day.year == self.year))
            or (self.outcome is not None and self.outcome in outcomes)
        )


def parse_search(typed: str) -> tuple[Term, ...]:
    text = " ".join(fold(typed).split())
    is_one_amount = any(map(str.isdigit, text)) and isinstance(sum_typed(text), int)
    tokens = [text] if is_one_amount else [token.strip(_PUNCTUATION) or token for token in _TOKEN.findall(text)]
    return tuple(map(_parse_term, dict.fromkeys(tokens)))


def _parse_term(token: str) -> Term:
    term = Term(spellings=(token,), month=month_typed(token), outcome=_OUTCOME_BY_PHRASE.get(token))
    if not any(map(str.isdigit, token)):
        return term
    pence = sum_typed(token)
    pence = pence if isinstance(pence, int) and 0 < pence < _TOO_MUCH else None
    spellings = tuple(dict.fromkeys((token, *decision_typed(token).refs, *_spell_amount(pence))))
    pattern = re.compile(rf"(?<!\d)(?<!\d[,.])(?:{'|'.join(map(re.escape, spellings))})(?!\d|,\d\d\d|\.(?!00)\d)")
    year = int(token) if _YEAR.fullmatch(token) else None
    return replace(term, spellings=spellings, pattern=pattern, amount_pence=pence, year=year)


def _spell_amount(pence: int | None) -> tuple[str, ...]:
    """Return the usual ways of writing an amount in a proposal."""
    if pence is None:
        return ()
    pounds, rest = divmod(pence, _PENCE)
    ending = f".{rest:02}" if rest else ""
    return f"£{pounds:,}{ending}", f"£{pounds}{ending}"


def read_imported_result(result: str) -> set[LogOutcome]:
    """Return the outcome that an imported decision's own wording starts with, if it is one of the usual ones."""
    text = fold(result).strip()
    return {outcome for phrase, outcome in _OUTCOME_BY_RESULT.items() if text.startswith(phrase)}
