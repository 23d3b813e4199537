"""What a reader concludes about a decision from the English words, or an export's codes, in front of them.

The phrases are written out here, and nothing is imported from Quorate, so that a wrong status can't confirm itself.
"""

import re
from collections.abc import Mapping
from enum import StrEnum
from typing import Any, NamedTuple


class Standing(StrEnum):
    FINAL = "final"
    WAITING = "not yet final"
    REPLACED = "replaced or rescinded"
    ENDED = "not in force"


class Reading(NamedTuple):
    """A field is None if the text leaves that question open."""

    standing: Standing | None = None
    may_spend: bool | None = None


_PHRASES = (
    (
        Standing.REPLACED,
        r"Replaced|Reopened|Reconsidered|Rescinded|Later rescinded|Ratified, then (replaced|rescinded)",
    ),
    (Standing.REPLACED, r"This decision (has been replaced|was rescinded)"),
    (Standing.WAITING, r"(Result d|D)isputed|Members have since disputed|To be confirmed"),
    (Standing.ENDED, r"Vetoed|Not ratified|Rescission not ratified|Tied\. Final|Withdrawn|Stop: decision withdrawn"),
    (Standing.WAITING, r"([^.:]*, s|S)ignature declined|The signatory declined|It still awaited|It awaits"),
    (
        Standing.WAITING,
        r"[^.:]*not yet final|Carried, subject to|(Result a|Ratified, a|Tied, a|A)waiting|Not yet decided|Result awaited",
    ),
    (Standing.WAITING, r"Tied(?=$|[.:]| \()|(Chair’s action|Urgent decision) proposed"),
    (Standing.ENDED, r"Not (carried|agreed|quorate|unanimous)|No (decision|consensus|valid)|Tied, so|In dispute"),
    (Standing.ENDED, r"Deferred|Referred|Chair’s action not taken|Urgent decision not made"),
    (Standing.FINAL, r"Carried|Resolved|Agreed:|Ratified|Final|Chair’s action taken|Urgent decision made"),
)
"""The first that starts a sentence decides, because "RESOLVED" can be followed by "Vetoed"."""
_PATTERNS = [(standing, re.compile(rf"(?:^|[.:·] )(?:{phrases})", re.MULTILINE)) for standing, phrases in _PHRASES]
_ALLOWS = re.compile(r"Spending can start")
_FORBIDS = re.compile(r"Do not spend|[Nn]o (further action or )?spending is authorised|Nothing can be spent")
_BY_CODE = {
    **dict.fromkeys(("awaiting", "disputed", "signature-declined"), Standing.WAITING),
    **dict.fromkeys(("withdrawn", "corrected", "no-decision", "not-ratified", "not-carried"), Standing.ENDED),
    "reconsidered": Standing.REPLACED,
    "final": Standing.FINAL,
}


def read_status(text: str) -> Reading:
    """Read a status, with any sentences that qualify it."""
    text = re.sub(r" \(announced as “.*?”\)|[✅❌⏳⚠🛑]\ufe0f? ", "", text)
    text = re.sub(r"\b[A-Z]{2,}( [A-Z]{2,})*\b", lambda label: label[0].capitalize(), text)
    standing = next((standing for standing, pattern in _PATTERNS if pattern.search(text)), None)
    may_spend = read_instruction(text)
    if standing is Standing.FINAL and may_spend is False:  # Carried, but no spending is authorised.
        return Reading(may_spend=False)
    if may_spend is None and standing not in (None, Standing.WAITING):
        may_spend = standing is Standing.FINAL
    return Reading(standing, may_spend)


def read_instruction(text: str) -> bool | None:
    return False if _FORBIDS.search(text) else True if _ALLOWS.search(text) else None


def read_codes(row: Mapping[str, Any]) -> Reading:
    """Read a row of the decision log or financial log, as `docs/reference/files.md` tells a program to."""
    standing = _BY_CODE[row["status_code"]]
    if standing is Standing.FINAL and row.get("result_code", "carried") != "carried":
        standing = Standing.ENDED
    if standing is Standing.FINAL and row["waiting_for"]:
        standing = Standing.WAITING
    return Reading(standing, bool(row["amount"]) and row["may_act_code"] in ("yes", "provisionally"))


def read_cells(row: Mapping[str, Any]) -> Reading:
    """Read the same row as a finance officer does, from its words. Ratification alone does not hold up spending."""
    reading = read_status(f"{row.get('result') or ''}. {row['status']}".removeprefix(". "))
    if reading.standing is Standing.WAITING and reading.may_spend is None:
        return reading._replace(may_spend=bool(re.match(r"Awaiting ratification(?! and|, a)", row["status"])))
    return reading
