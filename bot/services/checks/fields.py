"""Parse and validate the text, amounts and deadlines typed into forms, in the committee's currency and time zone.

A committee has one currency, which is that of its terms in force. It is fixed once there is any cost or budget.
"""

import re
import unicodedata
from collections.abc import Mapping
from dataclasses import dataclass, field, fields, replace
from datetime import UTC, date, datetime
from typing import Any
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from bot.rules.days.dates import Meant, meant
from bot.rules.facts.findings import Fact, Finding
from bot.rules.parsing.addresses import find_unsendable, has_stray_words
from bot.rules.parsing.agendas import MAX_TITLE
from bot.rules.parsing.days import DateOrder, day_typed
from bot.rules.parsing.money import STERLING, Unclear, format_sum, names_other_currency, sum_typed
from bot.rules.parsing.text import replace_word_bullets, seen
from bot.rules.terms.parts import Terms
from bot.terms.countries import find_date_order
from storage.facts import Act
from storage.queries.inbox import service_result
from storage.transaction import Transaction

TITLE_LIMIT = 150
ITEM_TITLE_LIMIT = MAX_TITLE
"""A council's agenda gives each item as a sentence that says what is to be decided."""
TEXT_LIMIT = 2_900
"""A Slack section holds 3,000 characters. The remainder is left for the text that the view adds."""
REASON_LIMIT = 500
AMOUNT_DIGITS = 12
"""The maximum number of digits in an amount in pence."""

_LOCAL_TIME = re.compile(r"(?P<wall>\d{4}-\d{2}-\d{2}T\d{2}:\d{2})(?::00)?(?P<offset>[+-]\d{2}:\d{2}|Z)?", re.ASCII)
"""Matches a mention of a whole channel or user group, in Slack's markup or as typed."""
_LINE_BREAK = re.compile(r"\r\n?|[\x0b\x0c\u0085\u2028\u2029]")


@dataclass(frozen=True, slots=True, kw_only=True)
class CurrencyQuery:
    act: Act
    body: str


def get_currency(tx: Transaction, body_id: str) -> str:
    body = tx.body(body_id)
    return STERLING if body is None else tx.terms(body.terms).currency


def read_currency(tx: Transaction, query: CurrencyQuery) -> str:
    return get_currency(tx, query.body)


def with_own_currency(tx: Transaction, body_id: str, terms: Terms) -> Terms:
    """Return earlier terms with the committee's currency. Business from before it was chosen can gain a cost later."""
    currency = get_currency(tx, body_id)
    return terms if terms.currency == currency else replace(terms, currency=currency)


def describe_currency(currency: str) -> dict[str, str]:
    """Return the fact that names a currency in a finding or a queued message. Without it, amounts are in pounds."""
    return {} if currency == STERLING else {"currency": currency}


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class FieldErrors:
    """A form's validation errors, keyed by the command's field name. Nothing was recorded."""

    errors: Mapping[str, Finding] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionDetails:
    """The optional text of a vote or a motion. Each field has the same name on the forms and in `Decision`.

    A field that is declared here is read from the forms, validated, stored, hashed and filled in again.
    """

    plan_line: str = ""
    """The line of the plan, or the instruction, that covers the decision."""
    consulted: str = ""
    """The people who were consulted, if the principles in the terms require consultation."""
    papers: str = ""
    """The papers for members to read before voting, with one link or name on each line."""


DETAIL_FIELDS = tuple(spec.name for spec in fields(DecisionDetails))


def pick_details(values: Mapping[str, str]) -> dict[str, Any]:
    """Return the details among a form's values."""
    return {name: values.get(name, "") for name in DETAIL_FIELDS}


def copy_details(source: object) -> dict[str, Any]:
    """Return the details that are set in a draft or a stored decision."""
    return {name: value for name in DETAIL_FIELDS if (value := getattr(source, name))}


def entry_error(code: str, **facts: Fact) -> Finding:
    """Return the finding that something entered in a form is invalid."""
    return Finding(code=code, met=False, facts=facts, reading="entry")


def reject_field(name: str, /, code: str, **facts: Fact) -> FieldErrors:
    return FieldErrors(errors={name: entry_error(code, **facts)})


def wrong_fields(found: Mapping[str, Finding | None]) -> FieldErrors | None:
    """Collect the findings that are not None into `FieldErrors`. Return None if every field is valid."""
    errors = {name: finding for name, finding in found.items() if finding is not None}
    return FieldErrors(errors=errors) if errors else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Deadline:
    """A deadline as a UTC instant, with the local time and zone in which it was entered."""

    instant: datetime
    entered: str
    zone: str


def clean_text(text: str, *, lines: bool = False) -> str:
    """Normalise text for storage: NFC, trimmed, and without control, bidirectional or invisible characters.

    Emoji stay intact. With `lines`, line breaks are kept, with at most one empty line in a row. Otherwise each run of
    whitespace becomes one space.
    """
    text = _LINE_BREAK.sub("\n", text)
    visible = seen(replace_word_bullets(text) if lines else text)
    if not lines:
        return unicodedata.normalize("NFC", " ".join(visible.split()))
    rows = [" ".join(row.split()) for row in visible.split("\n")]
    return unicodedata.normalize("NFC", re.sub(r"\n{3,}", "\n\n", "\n".join(rows))).strip()


def check_words(text: str, *, name: str, limit: int, required: bool = True) -> Finding | None:
    """Return a finding if cleaned text is required but empty, or is too long in Slack's UTF-16 units."""
    length = len(text.encode("utf-16-le")) // 2
    if required and not text:
        return entry_error(f"{name}-empty")
    if length > limit:
        facts = {"length": length, "limit": limit, "over": length - limit}
        return Finding(code=f"{name}-too-long", met=False, facts=facts, reading="entry")
    return None


def parse_amount(text: str, currency: str = STERLING) -> int | Finding:
    """Parse a typed amount (`£1,234.50`, `2k`, `two thousand`) into pence, or return the error."""
    pence = sum_typed(text, currency)
    if pence is None:
        code = "amount-other-currency" if names_other_currency(text, currency) else "amount-not-a-number"
        facts = {"typed": text.strip()[:60], **describe_currency(currency)}
        return Finding(code=code, met=False, facts=facts, reading="entry")
    if isinstance(pence, Unclear):
        return unclear(text.strip(), pence, currency)
    if len(str(abs(pence))) > AMOUNT_DIGITS:
        return entry_error("amount-too-large", digits=AMOUNT_DIGITS)
    if pence < 0:
        return entry_error("amount-negative")
    return pence


def unclear(named: str, worth: Unclear, currency: str = STERLING) -> Finding:
    """Build the field error for an ambiguous amount, giving both possible values."""
    less, more = (format_sum(pence, currency) for pence in (worth.less, worth.more))
    return entry_error("amount-unclear", named=named[:60], less=less, more=more)


def parse_deadline(date: str, time: str, zone: str, which: str = "") -> Deadline | Finding:
    """Parse a date (`2026-12-01`) and a local time (`17:00`) in a zone. See `read_deadline`."""
    return read_deadline(f"{date.strip()}T{time.strip()}", zone, which)


def read_deadline(local: str, zone: str, which: str = "") -> Deadline | Finding:
    """Parse a local time such as `2026-12-01T17:00` in a zone. Return a finding if it is invalid or ambiguous.

    When the clocks change, a time may not exist or may occur twice. The finding then offers the two nearest instants as
    `first` and `second`, with their offsets (`2026-10-25T01:30+01:00`), and either text is accepted as input.
    Alternatively, `which` selects `first` or `second`. It is ignored unless the time occurs twice.
    """
    try:
        tz = ZoneInfo(zone)
    except ZoneInfoNotFoundError, ValueError, OSError:
        return entry_error("zone-unknown")
    match = _LOCAL_TIME.fullmatch(local.strip())
    if match is None:
        return entry_error("deadline-unreadable")
    try:
        clock = meant(datetime.fromisoformat(match["wall"]), tz)
    except ValueError, OverflowError:
        return entry_error("deadline-unreadable")
    instants = list(clock.at)
    offset = match["offset"]
    if offset is not None:
        explicit = datetime.fromisoformat(match["wall"] + offset.replace("Z", "+00:00")).astimezone(UTC)
        instants = [instant for instant in instants if instant == explicit]
    elif len(instants) > 1 and which in _OCCURRENCES:
        instants = [instants[_OCCURRENCES.index(which)]]
    if len(instants) == 1:
        return Deadline(instant=instants[0], entered=_entered(local.strip(), instants[0], clock, tz), zone=zone)
    code = "deadline-happens-twice" if instants else "deadline-does-not-exist"
    offered = {
        name: instant.astimezone(tz).isoformat(timespec="minutes")
        for name, instant in zip(_OCCURRENCES, clock.nearest, strict=False)
    }
    return Finding(code=code, met=False, facts={"zone": zone, **offered}, reading="entry")


def _entered(local: str, instant: datetime, clock: Meant, place: ZoneInfo) -> str:
    """Return the local time to store. A time that occurs twice gets its offset, to make it unambiguous."""
    return local if len(clock.at) == 1 else instant.astimezone(place).isoformat(timespec="minutes")


def restate_deadline(deadline: Deadline, zone: str) -> str:
    """Return the local time to store for a deadline, as it would have been entered in this zone."""
    if deadline.zone == zone:
        return deadline.entered
    place = ZoneInfo(zone)
    local = deadline.instant.astimezone(place).replace(tzinfo=None, fold=0)
    return _entered(local.isoformat(timespec="minutes"), deadline.instant, meant(local, place), place)


_OCCURRENCES = ("first", "second")
CLOCKS_CHANGE = frozenset({"deadline-does-not-exist", "deadline-happens-twice"})
"""The error codes for a local time that is skipped or repeated when the clocks change."""


def read_day(text: str) -> date | Finding:
    """Parse a date from a date picker (`2026-12-01`) or as typed (1 December 2026), or return the error."""
    return day_typed(text) or entry_error("day-unreadable")


def explain_bad_email(line: str) -> Finding:
    """Say why a typed line was not accepted as an email address."""
    if address := find_unsendable(line):
        return entry_error("email-undeliverable", email=address[:100])
    if line.count("@") == 1 and has_stray_words(line):
        return entry_error("email-unclear", line=line[:100])
    return entry_error("email-unreadable", line=line[:100])


@dataclass(frozen=True, slots=True, kw_only=True)
class LocalTimeQuery:
    """`body` is a committee's ID or key."""

    act: Act
    body: str


@dataclass(frozen=True, slots=True)
class LocalTime:
    zone: str
    date_order: DateOrder


def read_local_time(tx: Transaction, query: LocalTimeQuery) -> LocalTime:
    body = tx.body(query.body) or tx.body_by_key(query.body)
    if body is None:
        return LocalTime("UTC", DateOrder.UNKNOWN)
    terms = tx.terms(body.terms)
    return LocalTime(terms.time_zone, find_date_order(terms))
