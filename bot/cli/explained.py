"""Explain one case in words: its facts, its outcome, and the counts, clauses and readings behind it."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TextIO

from bot.rules.calendar import duties
from bot.rules.calendar.consent import apply_consent
from bot.rules.calendar.duties import Due
from bot.rules.calendar.notice import check_notice
from bot.rules.conduct.actors import SECRETARIAT
from bot.rules.facts.findings import Finding, Outcome
from bot.rules.facts.problems import near
from bot.rules.facts.record import Channel, Choice, Record
from bot.rules.terms.parts import Terms
from bot.terms.cases.answers import act, local, outcome_of, record_of
from bot.terms.cases.form import ActCase, Case, DecisionCase, MeetingCase, NoticeCase, YearCase
from bot.terms.cases.run import AGREED, DISAGREED, UNREADABLE, Verdict, check, read_case_file
from bot.terms.countries import bank_holidays
from bot.terms.strict_yaml import ReadingError
from bot.text import Words, words
from bot.text.catalogue import choose_urgent_key
from bot.text.marks import cut
from bot.text.naming import body_words, numbered_title_of
from bot.views.decisions.result import told_once
from bot.views.decisions.tallies import explain_tie, word_tie_reason

MAX_VALUE_LENGTH = 900
"""The maximum length of an expected or actual value when it is quoted in a sentence."""

Found = tuple[list[str], list[tuple[str, Finding]]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Picked:
    """A case selected from a file, with its terms and its position in the file, counted from 1."""

    terms: Terms
    case: Case
    number: int


class NoSuchCaseError(LookupError):
    """Raised when no single case in a file matches a name or number. The message is meant for the user."""


def explain_case(file: Path, which: str, *, out: TextIO, err: TextIO) -> int:
    """Run `quorate explain FILE CASE`, and return its exit status.

    That is 0 if the case passes, 1 if it fails, and 2 if the file cannot be read or has no such case.
    """
    try:
        picked = pick(file, which)
        verdict = tuple(check(file))[picked.number - 1]
    except ReadingError as error:
        print(*error.lines(), sep="\n", file=err)
        return UNREADABLE
    except NoSuchCaseError as error:
        print(error, file=err)
        return UNREADABLE
    print(*_render_case(picked, verdict, words()), sep="\n", file=out)
    return AGREED if verdict.agrees else DISAGREED


def pick(file: Path, which: str) -> Picked:
    """Select a case from a file by its name, its number or a unique part of its name.

    Raise NoSuchCaseError if there is not exactly one match, or ReadingError if the file is invalid.
    """
    case_file = read_case_file(file)
    names = [case.name.casefold() for case in case_file.cases]
    query = which.strip().casefold()
    matches = [n for n, name in enumerate(names, start=1) if name == query]
    if not matches and query.isascii() and query.isdigit():
        matches = [int(query)] if 1 <= int(query) <= len(names) else []
    elif not matches:
        matches = [n for n, name in enumerate(names, start=1) if query and query in name]
    if len(matches) != 1:
        raise NoSuchCaseError(_describe_no_match(file, which, case_file.cases, matches))
    return Picked(terms=case_file.terms, case=case_file.cases[matches[0] - 1], number=matches[0])


def _describe_no_match(file: Path, which: str, cases: tuple[Case, ...], matches: list[int]) -> str:
    facts = {"file": str(file), "case": which[:300], "count": len(cases)}
    if matches:
        listing = words().listing(f"{n} ({cases[n - 1].name})" for n in matches)
        return words().say("case-several", cases=listing, **facts)
    guess = near(which, [case.name for case in cases])
    return words().say("case-missing-near", near=guess, **facts) if guess else words().say("case-missing", **facts)


def _render_case(picked: Picked, verdict: Verdict, wording: Words) -> Iterator[str]:
    terms, case = picked.terms, picked.case
    yield wording.say("case-heading", name=case.name, number=picked.number)
    yield wording.say("case-of", body=terms.title, source=terms.source) if terms.source else terms.title
    yield ""
    if isinstance(case, DecisionCase):
        record = record_of(case, terms)
        outcome = outcome_of(terms, record)
        yield from _render_result(terms, outcome, wording)
        yield from _render_section("case-facts", facts_of(terms, record, wording), wording)
        yield from _render_grounds(terms, outcome.findings, wording)
    else:
        facts, findings = findings_of(terms, case, wording)
        yield from _render_section("result-why", (line for line, _ in findings), wording)
        yield from _render_section("case-facts", facts, wording)
        yield from _render_grounds(terms, [finding for _, finding in findings], wording)
    yield _render_verdict(verdict, wording)


def outcome_lines(terms: Terms, outcome: Outcome, said: Words) -> Iterator[str]:
    """Yield the lines that explain an outcome: the result, each finding, and the clauses and readings applied."""
    yield from _render_result(terms, outcome, said)
    yield from _render_grounds(terms, outcome.findings, said)


def _render_result(terms: Terms, outcome: Outcome, wording: Words) -> Iterator[str]:
    """Yield the lines for the result, the vote counts and each distinct reason."""
    yield wording.say("case-result", result=wording.result(outcome))
    if outcome.present is not None:
        counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
        yield wording.say("card-votes", **counts)
    yield ""
    findings = told_once(explain_tie(terms, outcome))
    yield from _render_section("result-why", (reason(terms, finding, wording) for finding in findings), wording)


def reason(terms: Terms, finding: Finding, said: Words) -> str:
    """Put a finding into words, starting with "not met" if its rule was not met."""
    line = said.finding(finding, terms)
    return word_tie_reason(finding, line, said) or (said.say("not-met", said=line) if finding.met is False else line)


def _render_grounds(terms: Terms, findings: Iterable[Finding], wording: Words) -> Iterator[str]:
    """Yield the wording of the clauses that the findings cite, and the readings that they rely on."""
    applied = tuple(findings)
    cited = dict.fromkeys(finding.clause for finding in applied if terms.clauses.get(finding.clause))
    clauses = (wording.say("clause-words", clause=clause, text=terms.clauses[clause]) for clause in cited)
    yield from _render_section("explained-clauses", clauses, wording)
    used = dict.fromkeys(finding.reading for finding in applied if finding.reading in terms.readings)
    known = (terms.readings[name] for name in used)
    readings = (
        wording.say("reading-words", said=reading.words, cited=wording.cited(reading.clause)) for reading in known
    )
    yield from _render_section("explained-readings", readings, wording)


def _render_section(key: str, lines: Iterable[str], wording: Words) -> Iterator[str]:
    listed = [f"  - {line}" for line in lines]
    if listed:
        yield from (wording.say(key), *listed, "")


def _render_verdict(verdict: Verdict, wording: Words) -> str:
    if verdict.agrees:
        return wording.say("case-agrees")
    return wording.say(
        "case-differs", told="; ".join(_render_difference(verdict, key, wording) for key in verdict.differences)
    )


def _render_difference(verdict: Verdict, key: str, wording: Words) -> str:
    expected, got = (cut(_format_value(values[key]), MAX_VALUE_LENGTH) for values in (verdict.expected, verdict.got))
    return wording.say("case-difference", key=key, expected=expected, got=got)


def _format_value(value: object) -> str:
    if isinstance(value, Mapping):
        return ", ".join(f"{name}: {_format_value(entry)}" for name, entry in value.items()) or "–"
    if isinstance(value, list | tuple):
        return ", ".join(_format_value(entry) for entry in value) or "–"
    return "–" if value is None else str(value)


def facts_of(terms: Terms, record: Record, said: Words) -> Iterator[str]:
    """Yield a line for each fact in a record, naming seats by title.

    This reveals how each seat voted, so use it only for cases or after the close.
    """
    own = body_words(terms)
    kind = numbered_title_of(terms, record.decision_class)
    yield said.say(
        "card-kind",
        **{"class": kind, "channel": said.say(choose_urgent_key(f"channel-{record.channel}", terms), **own)},
    )
    if record.opened_at is not None and record.closes_at is not None:
        span = (said.moment(moment, terms.time_zone) for moment in (record.opened_at, record.closes_at))
        yield said.say("case-open", **dict(zip(("opened", "closed"), span, strict=True)))
    if record.attempt > 1:
        yield said.say("case-attempt", attempt=record.attempt)
    if record.channel is Channel.URGENT and record.decided_by:
        is_secretary = record.decided_by.startswith(SECRETARIAT)
        decider = said.say("actor-secretariat") if is_secretary else numbered_title_of(terms, record.decided_by)
        yield said.say(choose_urgent_key("case-decided-by", terms), seat=decider)
    yield from _render_people(terms, record, said)
    yield from _render_votes(terms, record, said)
    for fact, value in (("signed", record.signed), ("ratified", record.ratified)):
        if value is not None:
            yield said.say(f"case-{fact}", answer="yes" if value else "no")


def _render_people(terms: Terms, record: Record, wording: Words) -> Iterator[str]:
    groups: tuple[tuple[str, Iterable[str]], ...] = (
        ("vacant", record.vacant - record.doubled - record.lapsed.keys()),
        ("lapsed", record.lapsed),
        ("doubled", record.doubled),
        ("present", record.present),
        ("acting", [alternate.seat for alternate in record.alternates if alternate.notified]),
        ("not-notified", [alternate.seat for alternate in record.alternates if not alternate.notified]),
        ("stands-in" if record.stands_in else "presiding", [record.presiding] if record.presiding else []),
        ("quorum-stand-in", [record.quorum_stand_in] if record.quorum_stand_in else []),
        ("recused", record.recused),
        ("unruled", record.unruled.union(alternate.seat for alternate in record.alternates if alternate.unruled)),
        ("lacks-authority", record.lacks_authority),
    )
    for key, seats in groups:
        if names := _sort_seats(terms, seats):
            yield wording.say(
                f"case-{key}", seats=_join_titles(terms, names, wording), count=len(names), **body_words(terms)
            )
    for name, choice in record.positions.items():
        facts = {"organisation": numbered_title_of(terms, name), "choice": wording.say(f"choice-{choice}")}
        yield wording.say("case-position", **facts)


def _render_votes(terms: Terms, record: Record, wording: Words) -> Iterator[str]:
    if record.objections is not None:
        names = _sort_seats(terms, record.objections)
        yield wording.say("case-objected", seats=_join_titles(terms, names, wording), count=len(names))
    for proxy in record.proxies:
        choice = "" if proxy.instruction is None else wording.say(f"choice-{proxy.instruction}")
        named = {
            "seat": numbered_title_of(terms, proxy.grantor),
            "holder": numbered_title_of(terms, proxy.holder) if proxy.holder else "",
            "choice": choice,
        }
        key = "case-proxy" if proxy.holder else "case-proxy.unheld"
        yield wording.say(key if choice else "case-proxy-free", **named)
    for choice in Choice:
        seats = _sort_seats(terms, [ballot.seat for ballot in record.ballots if ballot.choice is choice])
        if seats:
            voted = {"choice": wording.say(f"choice-{choice}"), "count": len(seats)}
            yield wording.say("case-voted", seats=_join_titles(terms, seats, wording), **voted)
    if record.unnamed is not None:
        yield wording.say("case-count", **dict(zip(map(str, Choice), record.unnamed.figures, strict=True)))
    if record.casting is not None:
        yield wording.say("case-casting", choice=wording.say(f"choice-{record.casting}"))
    if record.casting_ended is not None:
        yield wording.say("case-casting-ended", why=record.casting_ended.value)
    if record.entry is not None:
        yield wording.say(f"case-entry-{record.entry}")


def _sort_seats(terms: Terms, seats: Iterable[str]) -> list[str]:
    """Sort seats into the order of the terms, with any unknown ones last."""
    wanted = set(seats)
    listed = [seat.id for seat in terms.seats if seat.id in wanted]
    return listed + sorted(wanted.difference(listed))


def _join_titles(terms: Terms, seats: Iterable[str], wording: Words) -> str:
    titles = tuple(numbered_title_of(terms, seat) for seat in seats)
    return "; ".join(titles) if any("," in title for title in titles) else wording.listing(titles)


def findings_of(terms: Terms, case: Case, said: Words) -> Found:
    """Describe a case that is not a decision. Return its facts as lines, and each conclusion with its finding."""
    return _DESCRIBERS[type(case) if not isinstance(case, ActCase) else ActCase](terms, case, said)


def _describe_act(terms: Terms, case: ActCase[Any], wording: Words) -> Found:
    finding = act(terms, case)
    facts = [wording.say("case-act", act=_humanise(case.act), by=_name_actor(terms, case.by, wording))]
    with_ = case.with_.model_dump(mode="json", by_alias=True, exclude_unset=True)
    facts += [
        wording.say("colon", label=_humanise(name), said=_format_fact(terms, value)) for name, value in with_.items()
    ]
    line = wording.finding(finding, terms)
    return facts, [(wording.say("not-met", said=line) if not finding.met else line, finding)]


def _name_actor(terms: Terms, by: str, wording: Words) -> str:
    return (
        wording.say("actor-secretariat")
        if by == "role:secretariat"
        else numbered_title_of(terms, by.removeprefix("role:"))
    )


def _humanise(name: str) -> str:
    return name.replace("_", " ").replace("-", " ").strip()


def _format_fact(terms: Terms, value: object) -> str:
    match value:
        case bool():
            return "yes" if value else "no"
        case list() | tuple():
            return ", ".join(_format_fact(terms, entry) for entry in value) or "–"
        case Mapping():
            return ", ".join(numbered_title_of(terms, str(name)) for name in value) or "–"
        case _:
            return numbered_title_of(terms, str(value))


def _describe_notice(terms: Terms, case: NoticeCase, wording: Words) -> Found:
    given, held = local(terms, case.notice.given), local(terms, case.notice.held)
    off = bank_holidays(terms.holidays, case.notice.given.year)
    finding = check_notice(terms, kind=case.notice.kind, given=given, held=held, holidays=off)
    facts = [
        wording.say("case-meeting-kind", kind=case.notice.kind),
        wording.say("case-given", moment=wording.moment(given, terms.time_zone)),
        wording.say("case-held", moment=wording.moment(held, terms.time_zone)),
    ]
    line = wording.finding(finding, terms)
    conclusions = [(wording.say("not-met", said=line) if not finding.met else line, finding)]
    if "counted_from" in finding.facts:
        named = {name: wording.iso_date(f"{finding.facts[name]}T12:00:00+00:00", terms.time_zone) for name in _DAYS}
        sum_ = wording.say("case-notice-sum", days=finding.facts["clear_days"], count=finding.facts["count"], **named)
        conclusions.append((sum_, finding))
    consent = apply_consent(terms, case.notice.kind, finding, case.notice.consent, case.notice.vacant)
    if consent is not finding:
        line = wording.finding(consent, terms)
        conclusions.append((line if consent.met else wording.say("not-met", said=line), consent))
    return facts, conclusions


_DAYS = ("counted_from", "earliest")


def _describe_meeting(terms: Terms, case: MeetingCase, wording: Words) -> Found:
    held = case.meeting.held.date()
    due = duties.from_meeting(terms, held, bank_holidays(terms.holidays, held.year), kind=case.meeting.asked_kind)
    return [wording.say("case-held", moment=wording.day(held))], list(_describe_dues(due, wording))


def _describe_year(terms: Terms, case: YearCase, wording: Words) -> Found:
    year = case.year
    due = duties.from_calendar(terms, year.from_, year.to, adopted=year.adopted, chair_since=year.chair_since)
    facts = [wording.say("case-span", first=wording.day(year.from_), last=wording.day(year.to))]
    facts += [wording.say("case-adopted", day=wording.day(year.adopted))] if year.adopted else []
    facts += (
        [wording.say("case-chair-since", day=wording.day(year.chair_since), **body_words(terms))]
        if year.chair_since
        else []
    )
    return facts, list(_describe_dues(due, wording))


def _describe_dues(due: tuple[Due, ...], wording: Words) -> Iterator[tuple[str, Finding]]:
    for duty in due:
        line = wording.say(
            "case-due", duty=_humanise(duty.name), day=wording.day(duty.on), cited=wording.cited(duty.clause)
        )
        yield line, Finding(code="due", clause=duty.clause, reading=duty.reading)


_DESCRIBERS: Mapping[type, Callable[[Terms, Any, Words], Found]] = {
    ActCase: _describe_act,
    NoticeCase: _describe_notice,
    MeetingCase: _describe_meeting,
    YearCase: _describe_year,
}
