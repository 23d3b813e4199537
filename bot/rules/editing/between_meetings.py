"""The forms for votes between meetings, and for chair's action."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.editing.classes import (
    EVERYONE,
    HALF,
    SAME,
    read_limits,
    read_remote_mode,
    reshaping,
    write_remote_mode,
)
from bot.rules.editing.questions import (
    CLAUSE,
    NO,
    YES,
    Question,
    Topic,
    UnfitAnswerError,
    ask_number,
    ask_whether,
    choose,
    put,
    tick,
)
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import OWN_RULE, Office

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.editing.questions import Answers, Data, Source
    from bot.rules.schema.slots import EarlyCloseForm
    from bot.rules.schema.unchecked_slots import UncheckedForm

AGREEMENT = "agreement-"
"""Starts the ID of the unchecked rule by which a role must agree to a chair's action."""
_WITH_VICE_CHAIR = ("if-away", "officers")
_WAITS = {"wait": 5, "at-once": 0}
"""The answers by which a vote closes when everyone has voted, each with its wait in minutes."""
_HOURS_IN_A_DAY = 24
_PLANNED_DEFAULT = "planned-open-for-a-day"
"""The reading by which the supplied cluster's planned spending has a period of its own."""


def list_actors(source: Source) -> list[str]:
    """Return those who can be given a power. An office is offered only if the committee has it."""
    offices = (office.value for office in Office if office in source.terms.offices)
    return [*offices, "member", "secretariat"]


def is_agreement_rule(rule: UncheckedForm) -> bool:
    return rule.id.startswith(AGREEMENT) and rule.confirmed_by is not None


def _ask_remote(source: Source) -> Iterator[Question]:
    channel = source.terms.channels[Channel.REMOTE]
    yield choose("carries", read_remote_mode(source.data) if channel.allowed else NO, (NO, SAME, HALF, EVERYONE))
    starters = channel.opened_by if channel.allowed else channel.opened_by or (source.chair_office, "secretariat")
    yield tick("starters", starters, list_actors(source), optional=True)
    if channel.open_for.at_least_hours is None:
        yield ask_number("days", channel.open_for.at_least_days or None, unit=channel.open_for.days)
    else:
        yield Question(name="hours", kind="number", value=str(channel.open_for.at_least_hours))
    has_answer = channel.allowed or channel.early_close is not None
    yield choose("early", _read_early_close(channel.early_close) if has_answer else "wait", (NO, *_WAITS))
    yield ask_whether("ratified", channel.needs_ratification)


def _read_early_close(rule: EarlyCloseForm | None) -> str | None:
    """Return the answer that stands for this rule, or None if the form can't express it."""
    if rule is None:
        return NO
    is_plain = rule.when == "all-answered" and not rule.after_days
    return next((name for name, minutes in _WAITS.items() if is_plain and minutes == rule.wait_minutes), None)


def _write_remote(source: Source, answers: Answers) -> None:
    data = source.data
    channels = data.setdefault("channels", {})
    if answers["carries"] == NO:
        if not answers.has_changed("carries"):
            raise UnfitAnswerError("carries", "not-allowed")
        channels["remote"] = answers.cite(allowed=False)
        write_remote_mode(data, SAME, {})
        return _update_ratification(data, answers)
    if not answers["starters"]:
        raise UnfitAnswerError("starters", "no-starter")
    if answers.has_changed("carries"):
        write_remote_mode(data, answers["carries"], answers.cite())
    channel = channels.get("remote") or {"allowed": False}
    takes_default = not channel["allowed"] and "early_close" not in channel
    if answers.has_changed("starters", "ratified") or not channel["allowed"]:
        channel = answers.cite(channel, allowed=True, opened_by=answers.get_several("starters"))
        put(channel, "needs_ratification", answers["ratified"] == YES)
    if answers.has_changed("days", "hours"):
        _write_period(data, channel, answers)
    if answers.has_changed("early") or takes_default:
        _write_early_close(channel, answers)
    channels["remote"] = channel
    return _update_ratification(data, answers)


def _write_period(data: Data, channel: Data, answers: Answers) -> None:
    """Set the minimum period. Planned spending that has its default of a day gets the longer of the two."""
    days, hours = answers.get_number("days") or 0, answers.get_number("hours", least=1)
    least = {"at_least_hours": hours} if hours else {"at_least_days": days}
    reading = None if answers[CLAUSE] else OWN_RULE  # Without either, a refusal would cite the channel's clause.
    channel["open_for"] = period = answers.cite(channel.get("open_for"), reading=reading, **least)
    is_longer = days > 1 or (hours or 0) > _HOURS_IN_A_DAY or (days == 1 and "days" in period)
    for kind in data["classes"]:
        if kind.get("ratification_only") and kind.get("open_for", {}).get("reading") in (_PLANNED_DEFAULT, OWN_RULE):
            kind["open_for"] = {**(period if is_longer else {"at_least_days": 1}), "reading": OWN_RULE}


def _write_early_close(channel: Data, answers: Answers) -> None:
    if answers["early"] == NO:
        channel.pop("early_close", None)
    else:
        channel["early_close"] = answers.cite(when="all-answered", wait_minutes=_WAITS[answers["early"]] or None)


def _update_ratification(data: Data, answers: Answers) -> None:
    """Add the section that says who records a ratification, the first time that one is needed."""
    if answers["ratified"] == YES and not data.get("ratification"):
        officers = [entry["office"] for entry in data.get("offices", ())]
        data["ratification"] = answers.cite(recorded_by=[*dict.fromkeys(officers), "secretariat"])


def _list_agreements(data: Data) -> list[Data]:
    rules = data.get("unchecked", ())
    return [
        rule
        for rule in rules
        if rule["id"].startswith(AGREEMENT) and rule.get("applies") == "urgent" and "confirmed_by" in rule
    ]


def _map_takers(source: Source) -> dict[str, list[str]]:
    """Return who can take an urgent decision under each answer."""
    chair = source.chair_office
    return {"chair": [chair], "if-away": [chair], "officers": [chair, "vice-chair"], "secretary": ["secretariat"]}


def _ask_urgent(source: Source) -> Iterator[Question]:
    terms, channel = source.terms, source.terms.channels[Channel.URGENT]
    known = _map_takers(source)
    takers = next((name for name, actors in known.items() if actors == sorted(channel.opened_by)), None)
    takers = "if-away" if takers == "chair" and channel.vice_chair_if_away else takers
    options = [name for name in known if name not in _WITH_VICE_CHAIR or terms.vice_chair or takers == name]
    named = {entry["id"] for entry in source.data["seats"] if (entry.get("number") or 1) == 1 and "each" not in entry}
    titles = {seat.id: seat.shown_title for seat in terms.seats if seat.id in named}
    others = [name for name in titles if name != terms.chair][:90]
    agreeing = [rule["confirmed_by"] for rule in _list_agreements(source.data)]
    yield choose("taker", (takers if channel.alone else None) if channel.allowed else NO, (NO, *options))
    if others or agreeing:
        yield tick("agreeing", agreeing, others, titles=titles, optional=True)
    yield ask_number("limit", read_limits(source.data).urgent)
    yield ask_whether("ratified", channel.needs_ratification)


def _write_urgent(source: Source, answers: Answers) -> None:
    data, is_allowed = source.data, answers["taker"] != NO
    channels = data.setdefault("channels", {})
    if not is_allowed and not answers.has_changed("taker"):
        raise UnfitAnswerError("taker", "not-allowed")
    if answers.has_changed("taker", "ratified"):
        old = channels.get("urgent") or {}
        takers = _map_takers(source).get(answers["taker"])
        keys = {"opened_by": takers, "alone": True} if takers else {}
        channel = answers.cite(old if old.get("allowed") else {"needs_reason": True}, allowed=True, **keys)
        put(channel, "needs_ratification", answers["ratified"] == YES)
        if keys:
            put(channel, "vice_chair_if_away", answers["taker"] == "if-away")
        channels["urgent"] = channel if is_allowed else answers.cite(allowed=False)
    if answers.has_changed("limit") or not is_allowed:
        with reshaping(data) as limits:
            limits.urgent = answers.get_amount("limit", source.terms.currency) if is_allowed else None
    _write_agreements(source, answers, answers.get_several("agreeing") if is_allowed else [])
    if is_allowed:
        _update_ratification(data, answers)


def _write_agreements(source: Source, answers: Answers, seats: list[str]) -> None:
    if answers["taker"] in _WITH_VICE_CHAIR and source.terms.vice_chair in seats:
        raise UnfitAnswerError("agreeing", "agrees-with-self")
    old, wording = _list_agreements(source.data), source.phrases.get("agreement", "{role} must agree.")
    rules = [rule for rule in source.data.get("unchecked", ()) if rule not in old or rule["confirmed_by"] in seats]
    for seat in (name for name in seats if all(rule["confirmed_by"] != name for rule in old)):
        words = wording.replace("{role}", source.terms.seat(seat).shown_title)
        rules.append(
            {
                **answers.cite(),
                "id": f"{AGREEMENT}{seat}"[:60].rstrip("-_"),
                "words": words,
                "applies": "urgent",
                "confirmed_by": seat,
            }
        )
    if rules != list(source.data.get("unchecked", ())):
        put(source.data, "unchecked", rules)


REMOTE, URGENT = Topic(_ask_remote, _write_remote), Topic(_ask_urgent, _write_urgent)
