"""The forms for notice of meetings, for tasks, and for the time zone and holidays."""

from __future__ import annotations

from copy import deepcopy
from typing import TYPE_CHECKING
from zoneinfo import available_timezones

from bot.rules.calendar.duties import REVIEW_ITEM
from bot.rules.editing.between_meetings import list_actors
from bot.rules.editing.currency import ask_currency, write_currency
from bot.rules.editing.questions import KEEP, Question, Topic, UnfitAnswerError, ask_number, choose, put, tick
from bot.rules.schema.meeting_slots import RHYTHM_WAYS
from bot.rules.terms.parts import APRIL

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.editing.questions import Answers, Data, Source
    from bot.rules.schema.meeting_slots import MeetingKind, MeetingsForm

_UNITS = {
    "clear": "clear_days",
    "days": "days",
    "no-sundays": "working_days",
    "working": "working_days",
    "hours": "hours",
}
SIX_DAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday")
_DEADLINES = {
    "agenda-items": "clear_days_before",
    "papers": "clear_days_before",
    "minutes": "days_after",
    "terms-review": "every_years",
}
_NEW_TASKS: dict[str, Data] = {
    "agenda-items": {"owner": "members", "to": "chair"},
    "terms-review": {"owner": "chair", "agenda": REVIEW_ITEM},
}
YEAR_START = "year_start_month"
_RHYTHMS = ("every_weeks", "every_months", "times_a_year")


def _read_counting(kind: MeetingKind, meetings: MeetingsForm) -> str | None:
    if kind.working_days is not None or (kind.clear_days is not None and meetings.clear_days == "working"):
        weeks: dict[object, str] = {None: "working", SIX_DAYS[:5]: "working", SIX_DAYS: "no-sundays"}
        return weeks.get(meetings.week)
    return "hours" if kind.hours else "clear" if kind.days is None else None if kind.working else "days"


def _ask_notice(source: Source) -> Iterator[Question]:
    meetings = source.terms.meetings
    ways = {_read_counting(kind, meetings) for kind in meetings.kinds.values() if kind.notice is not None} or {"clear"}
    for name, kind in meetings.kinds.items():
        yield ask_number(f"days.{name}", kind.notice, about=name, unit="hours" if kind.hours else "")
    if meetings.kinds:
        yield choose("counting", ways.pop() if len(ways) == 1 else None, _UNITS)
    callers = {name: frozenset(kind.called_by) for name, kind in meetings.kinds.items()}
    shared = set(callers.values())
    for name, actors in [("", shared.pop())] if len(shared) == 1 else callers.items():
        yield tick(f"callers.{name}".rstrip("."), sorted(actors), list_actors(source), about=name)


def _write_notice(source: Source, answers: Answers) -> None:
    meetings, counting = source.data["meetings"], answers["counting"]
    for name, kind in meetings["kinds"].items():
        callers = f"callers.{name}" if f"callers.{name}" in answers.values else "callers"
        is_recounted = answers.has_changed("counting") and answers[f"days.{name}"]
        if answers.has_changed(f"days.{name}") or is_recounted:
            kind = meetings["kinds"][name] = _write_period(kind, answers, f"days.{name}")  # noqa: PLW2901
        if answers.has_changed(callers):
            notice_by = kind.get("notice_by") or {key: kind[key] for key in ("clause", "words") if key in kind} or None
            meetings["kinds"][name] = answers.cite(kind, called_by=answers.get_several(callers), notice_by=notice_by)
    if answers.has_changed("counting") and any(answers[f"days.{name}"] for name in meetings["kinds"]):
        meetings.pop("notice_reading", None)
        if counting == "clear":
            meetings.pop("clear_days", None)
        elif counting in ("no-sundays", "working"):
            put(meetings, "week", list(SIX_DAYS) if counting == "no-sundays" else None)


def _write_period(kind: Data, answers: Answers, name: str) -> Data:
    old = next((unit for unit in _UNITS.values() if unit in kind), None)
    is_same_unit = old is not None and not answers.has_changed("counting")
    unit = old if is_same_unit and old else _UNITS.get(answers["counting"], "clear_days")
    number = answers.get_number(name, least=int(unit == "hours"))
    cleared = dict.fromkeys((*_UNITS.values(), "notice_by", *(() if is_same_unit and number else ("working",))))
    return answers.cite(kind, **{**cleared, unit: number}, **({} if number is not None else {"short_notice": None}))


def _ask_tasks(source: Source) -> Iterator[Question]:
    duties, rhythm = {duty.name: duty for duty in source.terms.duties}, source.terms.meetings.rhythm
    for name, usual in _DEADLINES.items():
        way = duties[name].due.way if name in duties else usual
        number = getattr(duties[name].due, way) if name in duties else None
        if number is None or type(number) is int:  # A deadline such as "the Friday before" is left as it is.
            yield ask_number(name, number, unit=way)
    way = next((name for name in RHYTHM_WAYS if getattr(rhythm, name, None)), "every_months")
    if source.terms.meetings.kinds:
        yield ask_number("frequency", getattr(rhythm, way) if rhythm and way in _RHYTHMS else None)
        yield choose("frequency-unit", way, _RHYTHMS)


def _write_tasks(source: Source, answers: Answers) -> None:
    data, ways = source.data, {duty.name: duty.due.way for duty in source.terms.duties}
    for name in filter(answers.has_changed, _DEADLINES):
        way, duties = ways.get(name, _DEADLINES[name]), data.get("duties", [])
        number = answers.get_number(name, least=int(way.startswith("every")))
        at = next((at for at, duty in enumerate(duties) if duty["name"] == name), len(duties))
        old = duties[at] if at < len(duties) else {"name": name, **deepcopy(_NEW_TASKS.get(name, {})), "due": {}}
        duties[at : at + 1] = [] if number is None else [answers.cite(old, due={**old["due"], way: number})]
        put(data, "duties", duties)
    if answers.has_changed("frequency", "frequency-unit"):
        if answers["frequency-unit"] == KEEP:
            raise UnfitAnswerError("frequency-unit", "replace-whole")
        meetings, most = data["meetings"], {"every_weeks": 104, "every_months": 24}.get(answers["frequency-unit"], 52)
        kind = "ordinary" if "ordinary" in meetings["kinds"] else next(iter(meetings["kinds"]))
        number, old = answers.get_number("frequency", least=1, most=most), meetings.get("rhythm") or {"kind": kind}
        keys = {**dict.fromkeys(RHYTHM_WAYS), answers["frequency-unit"]: number}
        put(meetings, "rhythm", number and answers.cite(old, **keys))


def find_zone(typed: str) -> str | None:
    """Return the time zone with this name or city, or None."""
    name = typed.replace(" ", "_").casefold()
    zones = sorted(
        zone for zone in available_timezones() if name in (zone.casefold(), zone.casefold().rpartition("/")[2])
    )
    if not zones:
        return None
    return zones[-1] if "/" in zones[-1] else zones[0]


def _ask_place(source: Source) -> Iterator[Question]:
    """The rules don't know which calendars exist, so the caller must check the name of one."""
    yield Question(name="holidays", kind="text", value=source.terms.holidays)
    yield Question(name="time_zone", kind="text", value=source.terms.time_zone)
    yield ask_currency(source)
    yield choose(YEAR_START, str(source.terms.year_start_month), map(str, range(1, 13)))


def _write_place(source: Source, answers: Answers) -> None:
    if answers.has_changed("holidays"):
        source.data["holidays"] = answers["holidays"]
    if answers.has_changed("time_zone"):
        if (zone := find_zone(answers["time_zone"])) is None:
            raise UnfitAnswerError("time_zone", "time-zone")
        source.data["time_zone"] = zone
    write_currency(source, answers)
    if answers.has_changed(YEAR_START):
        month = answers.get_number(YEAR_START, least=1, most=12)
        put(source.data, YEAR_START, month != APRIL and month)


NOTICE, TASKS, PLACE = (
    Topic(_ask_notice, _write_notice),
    Topic(_ask_tasks, _write_tasks),
    Topic(_ask_place, _write_place),
)
