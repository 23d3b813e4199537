"""The forms for decisions between meetings, interests, deputies, proxies, notice, tasks, time zone and currency."""

from collections.abc import Iterator
from copy import deepcopy
from zoneinfo import available_timezones

from bot.rules.calendar.duties import REVIEW_ITEM
from bot.rules.editing.questions import (
    CLAUSE,
    EVERYONE,
    HALF,
    KEEP,
    NO,
    OWN_LIMIT,
    SAME,
    YES,
    Answers,
    Data,
    Question,
    Source,
    Topic,
    UnfitAnswerError,
    ask_number,
    ask_whether,
    choose,
    put,
    read_limits,
    read_remote_mode,
    reshaping,
    tick,
    write_remote_mode,
)
from bot.rules.facts.record import Channel
from bot.rules.parsing.money import STERLING, find_currency, format_sum
from bot.rules.schema.basics import OWN_RULE, Office
from bot.rules.schema.calendar import RHYTHM_WAYS, MeetingKind, MeetingsForm
from bot.rules.schema.counting import UncheckedForm
from bot.rules.schema.membership import EarlyCloseForm
from bot.rules.terms.parts import APRIL

AGREEMENT = "agreement-"
"""Starts the ID of the unchecked rule by which a role must agree to a chair's action."""
_WITH_VICE_CHAIR = ("if-away", "officers")
_WAITS = {"wait": 5, "at-once": 0}
"""The answers by which a vote closes when everyone has voted, each with its wait in minutes."""
_HOURS_IN_A_DAY = 24
_PLANNED_DEFAULT = "planned-open-for-a-day"
"""The reading by which the supplied cluster's planned spending has a period of its own."""

_INTERESTS = {"counted": "counts_as_present", "in-base": "stays_in_base", "self-ruling": "members_decide"}
_DEPUTIES: dict[str, Data] = {
    "votes": {"votes": True, "counts_as_present": True},
    "counted": {"votes": False, "counts_as_present": True},
    "observes": {"votes": False, "counts_as_present": False},
}
_NAMED_BY_MEMBERS = "members"
ANY_NUMBER = 1000
"""The limit on proxies that stands for no limit."""
_PROXIES = {"one": 1, "two": 2, "any": ANY_NUMBER}

CURRENCY = "currency"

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
        _write_voting_period(data, channel, answers)
    if answers.has_changed("early") or takes_default:
        _write_early_close(channel, answers)
    channels["remote"] = channel
    return _update_ratification(data, answers)


def _write_voting_period(data: Data, channel: Data, answers: Answers) -> None:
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


def _ask_interests(source: Source) -> Iterator[Question]:
    return (ask_whether(name, getattr(source.terms.conflicts, key)) for name, key in _INTERESTS.items())


def _write_interests(source: Source, answers: Answers) -> None:
    changes = {key: answers[name] == YES for name, key in _INTERESTS.items() if answers.has_changed(name)}
    source.data["conflicts"] = answers.cite(source.data.get("conflicts"), **changes)


def _ask_cover(source: Source) -> Iterator[Question]:
    deputies, proxies = source.terms.alternates, source.terms.proxies
    powers = deputies and deputies.model_dump(include={"votes", "counts_as_present"})
    power = next((name for name, keys in _DEPUTIES.items() if keys == powers), None) if deputies else NO
    most = next((name for name, count in _PROXIES.items() if count == proxies.per_holder), None) if proxies else NO
    yield choose("deputies", power, (NO, *_DEPUTIES))
    if deputies and source.terms.may_preside:
        rule = source.terms.chairs_deputy
        passes = NO if rule is None else _NAMED_BY_MEMBERS if rule.named_by_members else YES
        can_name = source.terms.chair is not None or passes == _NAMED_BY_MEMBERS
        yield choose("chair-away", passes, (NO, YES, *([_NAMED_BY_MEMBERS] if can_name else ())))
    yield choose("proxies", most, (NO, *_PROXIES))


def _write_cover(source: Source, answers: Answers) -> None:
    data = source.data
    if answers.has_changed("deputies"):
        old = data.pop("alternates", None)
        data |= {} if answers["deputies"] == NO else {"alternates": answers.cite(old, **_DEPUTIES[answers["deputies"]])}
        if old is None:  # Terms without a word of their own say "alternate", which is not what the form asked about.
            data["words"] = {"alternate": "deputy", **data.get("words", {})}
    if answers.has_changed("chair-away") or answers["deputies"] == NO:
        old = data.pop("chairs_deputy", None)
        if NO not in (answers["deputies"], answers["chair-away"]):
            data["chairs_deputy"] = answers.cite(old, named_by_members=answers["chair-away"] == _NAMED_BY_MEMBERS)
    if answers.has_changed("proxies"):
        old = data.pop("proxies", None)
        data |= (
            {} if answers["proxies"] == NO else {"proxies": answers.cite(old, per_holder=_PROXIES[answers["proxies"]])}
        )


INTERESTS, COVER = Topic(_ask_interests, _write_interests), Topic(_ask_cover, _write_cover)


def write_currency(source: Source, answers: Answers) -> None:
    """Save the currency. Thresholds keep their figures, because nothing is ever converted."""
    if not answers.has_changed(CURRENCY):
        return
    if (new := find_currency(answers[CURRENCY])) is None:
        raise UnfitAnswerError(CURRENCY, "currency")
    put(source.data, CURRENCY, new != STERLING and new)
    for rule in source.data.get("unchecked", ()):
        band = source.terms.classes.get(rule.get("of_class", ""))
        if rule["id"] == OWN_LIMIT and band is not None and band.cost is not None:  # Its words give the limit.
            old_limit, limit = (format_sum(band.cost.line_pence, code) for code in (source.terms.currency, new))
            rule["words"] = rule["words"].replace(old_limit, limit)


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
            kind = meetings["kinds"][name] = _write_notice_period(kind, answers, f"days.{name}")  # noqa: PLW2901
        if answers.has_changed(callers):
            notice_by = kind.get("notice_by") or {key: kind[key] for key in ("clause", "words") if key in kind} or None
            meetings["kinds"][name] = answers.cite(kind, called_by=answers.get_several(callers), notice_by=notice_by)
    if answers.has_changed("counting") and any(answers[f"days.{name}"] for name in meetings["kinds"]):
        meetings.pop("notice_reading", None)
        if counting == "clear":
            meetings.pop("clear_days", None)
        elif counting in ("no-sundays", "working"):
            put(meetings, "week", list(SIX_DAYS) if counting == "no-sundays" else None)


def _write_notice_period(kind: Data, answers: Answers, name: str) -> Data:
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
    yield Question(name=CURRENCY, kind="text", value=source.terms.currency)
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
