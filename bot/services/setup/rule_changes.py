"""Change one rule in a draft from "Your rules", including its country, time zone and currency.

The currency follows the country, until a cost or a budget fixes it.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from bot.rules.editing.edit import TOPICS, Written
from bot.rules.editing.history import History, load_history, save_answers
from bot.rules.editing.procedure import CURRENCY, find_zone
from bot.rules.editing.questions import KEEP, UnfitAnswerError, list_unanswered
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.problems import near
from bot.rules.parsing.money import STERLING, find_country_currency, find_currency
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import read_terms
from bot.services.checks.fields import clean_text, get_currency
from bot.services.setup.activation import terms_of
from bot.services.setup.drafts import DraftSaved, draft_of, saved
from bot.services.setup.people import reseat
from bot.services.shared_writes.refusals import refuse_in
from bot.terms.countries import (
    find_country,
    find_country_code,
    find_only_zone,
    list_regions,
    list_zones,
    name_calendar,
    split_calendar,
    suggest_zone,
    why_unknown,
)
from bot.terms.interview.terms import list_left_to_people
from storage.facts import Act, Draft
from storage.queries.inbox import service_result
from storage.transaction import Transaction

REGION = "region"


def settle_currency(tx: Transaction, draft: Draft, values: Mapping[str, str]) -> dict[str, str]:
    """Return the answers of `read_place` with the currency to save. Raise UnfitAnswerError if it can't be changed."""
    old = str(draft.terms.get(CURRENCY, STERLING))
    typed = values.get(CURRENCY, old)
    if draft.body is not None and tx.has_amounts(draft.body):
        if find_currency(typed) != (fixed := get_currency(tx, draft.body)):
            raise UnfitAnswerError(CURRENCY, "currency-fixed", code=fixed)
        return dict(values)
    before, after = _find_country(draft.terms), _find_country({**draft.terms, **values})
    was_chosen = typed != old or old not in (STERLING, find_country_currency(before))
    if was_chosen or after == before:
        return dict(values)
    return {**values, CURRENCY: find_country_currency(after) or old}


def _find_country(place: Mapping[str, object]) -> str:
    """Return the code of the country whose holidays apply, or else of the time zone's, or ""."""
    return find_country_code(str(place["holidays"])) or find_country(str(place["time_zone"])) or ""


def read_place(written: Written, values: Mapping[str, str]) -> dict[str, str]:
    """Return the form's answers with the names of one calendar and one zone. Raise UnfitAnswerError if there is none.

    The stored calendar and zone are always accepted, whatever they are.
    """
    is_unset = "place" in list_unanswered(written.data)
    old_calendar, old_zone = ("", "") if is_unset else (written.data["holidays"], written.data["time_zone"])
    calendar = _read_calendar(values, old_calendar)
    country, typed = find_country_code(calendar), values.get("time_zone", old_zone)
    if typed != old_zone or not typed:
        return {**values, "holidays": calendar, "time_zone": _read_zone(typed, country)}
    zones = list_zones(country)
    if zones and country != find_country_code(old_calendar) == find_country(old_zone):
        city = old_zone.rpartition("/")[2].replace("_", " ").lower()
        raise UnfitAnswerError("time_zone", "zone-abroad", zone=zones[0], old=old_zone, city=city.title())
    return {**values, "holidays": calendar}


def _read_calendar(values: Mapping[str, str], old: str) -> str:
    old_country, old_region = split_calendar(old) if old else ("", "")
    country = values.get("holidays", KEEP)
    country = old_country if country == KEEP else country
    region = values.get(REGION, old_region if country == old_country else "")
    if not country or why_unknown(country):
        raise UnfitAnswerError("holidays", "unanswered")
    if (country, region) == (old_country, old_region):
        return old
    if (calendar := name_calendar(country, region)) is not None:
        return calendar
    if not (regions := list_regions(country)):
        raise UnfitAnswerError(REGION, "no-regions")
    raise UnfitAnswerError(REGION, "region", region=near(region, regions) or regions[0])


def _read_zone(typed: str, country: str | None) -> str:
    if meant := suggest_zone(typed, country):
        raise UnfitAnswerError("time_zone", "zone-fixed", zone=meant, typed=typed[:30])
    if zone := find_zone(typed) if typed else find_only_zone(country):
        return zone
    raise UnfitAnswerError("time_zone", "zone-unknown", zone=(list_zones(country) or list_zones("GB"))[0])


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeRule:
    """Command to save one form of "Your rules". `phrases` is the wording that `edit_rule` may add to the terms."""

    act: Act
    draft: str
    topic: str
    values: Mapping[str, str]
    phrases: Mapping[str, str] = field(default_factory=dict)


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RuleUnfit:
    """An answer that was not saved: its question, the name of the reason, and the facts for the message."""

    name: str
    why: str
    facts: Mapping[str, str | int]


@dataclass(frozen=True, slots=True, kw_only=True)
class DateChange:
    """Command to say when a change of rules applies, as an ISO date, and who agreed it."""

    act: Act
    draft: str
    holds_from: str
    agreed: str


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepDocument:
    """Command to keep a dumped `Document` with a draft, until the draft is approved or discarded."""

    act: Act
    draft: str
    document: Mapping[str, Any]


def open_rules(draft: Draft, terms: Terms) -> Written:
    return Written(data=draft.terms, fill=draft.fill, left=tuple(list_left_to_people(terms)))


def open_history(draft: Draft, terms: Terms) -> History:
    return load_history(draft.history, open_rules(draft, terms))


def change_rule(tx: Transaction, command: ChangeRule) -> DraftSaved | RuleUnfit | Refusal:
    """Save the answers that differ from the draft's rules. If one can't be used, the draft stays as it was."""
    draft = _lock_editable(tx, command.draft)
    if isinstance(draft, Refusal):
        return draft
    if command.topic.partition(":")[0] not in TOPICS:
        return _refuse_outdated(tx, draft)
    history = open_history(draft, read_terms(draft.terms, draft.fill))
    values = {name: clean_text(value, lines=True) for name, value in command.values.items()}
    try:
        values = settle_currency(tx, draft, read_place(history.current, values)) if command.topic == "place" else values
        changed = save_answers(history, command.topic, values, command.phrases)
    except UnfitAnswerError as error:
        return RuleUnfit(name=error.name, why=error.why, facts=error.facts)
    if changed is history:
        return DraftSaved(draft=draft.id)
    has_people = command.topic.partition(":")[0] == "members" and bool(draft.seats or draft.attendees)
    people = reseat(draft, history.current.terms, changed.current.terms) if has_people else {}
    return saved(tx, draft, terms=changed.current.data, fill=changed.current.fill, history=changed.dump(), **people)


def date_change(tx: Transaction, command: DateChange) -> DraftSaved | Refusal:
    """Save the start date and the agreement. They are checked when the draft is sent."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    return saved(tx, draft, holds_from=command.holds_from, agreed=clean_text(command.agreed, lines=True))


def keep_document(tx: Transaction, command: KeepDocument) -> DraftSaved | Refusal:
    draft = _lock_editable(tx, command.draft)
    return draft if isinstance(draft, Refusal) else saved(tx, draft, interview={"documents": [command.document]})


def _lock_editable(tx: Transaction, ident: str) -> Draft | Refusal:
    """An interview builds its terms again from its answers, which would undo a change made here."""
    draft = draft_of(tx, ident, tx.act.person)
    if not isinstance(draft, Refusal) and (draft.is_interviewed or terms_of(draft) is None):
        return _refuse_outdated(tx, draft)
    return draft


def _refuse_outdated(tx: Transaction, draft: Draft) -> Refusal:
    finding = Finding(code="interview-changed", met=False, reading="state")
    return refuse_in(tx, "draft", finding, body=draft.body or "")
