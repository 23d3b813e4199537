"""Explain one case in words: its facts, its outcome, and the counts, clauses and readings behind it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TextIO

from bot.cases.act_form import ActCase
from bot.cases.acts import act
from bot.cases.form import Case, DecisionCase, MeetingCase, NoticeCase, YearCase
from bot.cases.outcomes import local, outcome_of, record_of
from bot.cases.reading import read_case_file
from bot.cases.run import AGREED, DISAGREED, UNREADABLE, Verdict, check
from bot.rules.calendar import duties
from bot.rules.calendar.duties import Due
from bot.rules.calendar.notice import check_notice
from bot.rules.facts.findings import Finding, Outcome
from bot.rules.facts.problems import near
from bot.rules.facts.record import Channel, Choice, Record
from bot.rules.terms.parts import Terms
from bot.terms.bank_holidays import bank_holidays
from bot.terms.strict_yaml import ReadingError
from bot.text import Words, words
from bot.text.clean import cut
from bot.text.naming import body_words, title_of, titles_of
from bot.views.decisions.result import told_once
from bot.views.decisions.ties import explain_tie, word_tie_reason

MAX_VALUE_LENGTH = 900
"""Of what a case expects and what was found, in one sentence."""

Found = tuple[list[str], list[tuple[str, Finding]]]


@dataclass(frozen=True, slots=True, kw_only=True)
class Picked:
    """One case of a file, with the terms that it is about and its number in the file, counted from one."""

    terms: Terms
    case: Case
    number: int


class NoSuchCaseError(LookupError):
    """A file holds no case of this name or number; the message is for whoever asked."""


def explain_case(file: Path, which: str, *, out: TextIO, err: TextIO) -> int:
    """`quorate explain FILE CASE`: 0 the case agrees, 1 it expects otherwise, 2 no such file or case."""
    try:
        picked = pick(file, which)
        verdict = tuple(check(file))[picked.number - 1]
    except ReadingError as error:
        print(*error.lines(), sep="\n", file=err)
        return UNREADABLE
    except NoSuchCaseError as error:
        print(error, file=err)
        return UNREADABLE
    print(*_lines(picked, verdict, words()), sep="\n", file=out)
    return AGREED if verdict.agrees else DISAGREED


def pick(file: Path, which: str) -> Picked:
    """The case of this name (or the part of a name that only one has) or number. NoSuchCaseError, ReadingError."""
    read = read_case_file(file)
    names = [case.name.casefold() for case in read.cases]
    asked = which.strip().casefold()
    found = [n for n, name in enumerate(names, start=1) if name == asked]
    if not found and asked.isascii() and asked.isdigit():
        found = [int(asked)] if 1 <= int(asked) <= len(names) else []
    elif not found:
        found = [n for n, name in enumerate(names, start=1) if asked and asked in name]
    if len(found) != 1:
        raise NoSuchCaseError(_missed(file, which, read.cases, found))
    return Picked(terms=read.terms, case=read.cases[found[0] - 1], number=found[0])


def _missed(file: Path, which: str, cases: tuple[Case, ...], found: list[int]) -> str:
    facts = {"file": str(file), "case": which[:300], "count": len(cases)}
    if found:
        said = words().listing(f"{n} ({cases[n - 1].name})" for n in found)
        return words().say("case-several", cases=said, **facts)
    guess = near(which, [case.name for case in cases])
    return words().say("case-missing-near", near=guess, **facts) if guess else words().say("case-missing", **facts)


def _lines(picked: Picked, verdict: Verdict, said: Words) -> Iterator[str]:
    terms, case = picked.terms, picked.case
    yield said.say("case-heading", name=case.name, number=picked.number)
    yield said.say("case-of", body=terms.title, source=terms.source) if terms.source else terms.title
    yield ""
    if isinstance(case, DecisionCase):
        record = record_of(case, terms)
        outcome = outcome_of(terms, record)
        yield from _result(terms, outcome, said)
        yield from _part("case-facts", facts_of(terms, record, said), said)
        yield from _grounds(terms, outcome.findings, said)
    else:
        facts, findings = findings_of(terms, case, said)
        yield from _part("result-why", (line for line, _ in findings), said)
        yield from _part("case-facts", facts, said)
        yield from _grounds(terms, [finding for _, finding in findings], said)
    yield _verdict(verdict, said)


def outcome_lines(terms: Terms, outcome: Outcome, said: Words) -> Iterator[str]:
    """How a decision ends and why: each rule's finding with its sum, the clauses' own words, the readings used."""
    yield from _result(terms, outcome, said)
    yield from _grounds(terms, outcome.findings, said)


def _result(terms: Terms, outcome: Outcome, said: Words) -> Iterator[str]:
    """How it ends, and each reason once."""
    yield said.say("case-result", result=said.result(outcome))
    if outcome.present is not None:
        counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
        yield said.say("card-votes", **counts)
    yield ""
    findings = told_once(explain_tie(terms, outcome))
    yield from _part("result-why", (reason(terms, finding, said) for finding in findings), said)


def reason(terms: Terms, finding: Finding, said: Words) -> str:
    """What one rule found; a rule that is not met says so first."""
    line = said.finding(finding, terms)
    return word_tie_reason(finding, line, said) or (said.say("not-met", said=line) if finding.met is False else line)


def _grounds(terms: Terms, findings: Iterable[Finding], said: Words) -> Iterator[str]:
    """The clauses that were applied, in their own words, and how their doubtful words were read."""
    found = tuple(findings)
    cited = dict.fromkeys(one.clause for one in found if terms.clauses.get(one.clause))
    clauses = (said.say("clause-words", clause=clause, text=terms.clauses[clause]) for clause in cited)
    yield from _part("explained-clauses", clauses, said)
    used = dict.fromkeys(one.reading for one in found if one.reading in terms.readings)
    known = (terms.readings[name] for name in used)
    readings = (said.say("reading-words", said=one.words, cited=said.cited(one.clause)) for one in known)
    yield from _part("explained-readings", readings, said)


def _part(key: str, lines: Iterable[str], said: Words) -> Iterator[str]:
    listed = [f"  - {line}" for line in lines]
    if listed:
        yield from (said.say(key), *listed, "")


def _verdict(verdict: Verdict, said: Words) -> str:
    if verdict.agrees:
        return said.say("case-agrees")
    return said.say("case-differs", told="; ".join(_told(verdict, key, said) for key in verdict.differences))


def _told(verdict: Verdict, key: str, said: Words) -> str:
    expected, got = (cut(_plain(one[key]), MAX_VALUE_LENGTH) for one in (verdict.expected, verdict.got))
    return said.say("case-difference", key=key, expected=expected, got=got)


def _plain(value: object) -> str:
    if isinstance(value, Mapping):
        return ", ".join(f"{name}: {_plain(one)}" for name, one in value.items()) or "–"
    if isinstance(value, list | tuple):
        return ", ".join(_plain(one) for one in value) or "–"
    return "–" if value is None else str(value)


def facts_of(terms: Terms, record: Record, said: Words) -> Iterator[str]:
    """A line for each fact of a record, seats by title. Ballots are named: for cases and after a close only."""
    own = body_words(terms)
    kind = title_of(terms, record.decision_class)
    yield said.say("card-kind", **{"class": kind, "channel": said.say(f"channel-{record.channel}", **own)})
    if record.opened_at is not None and record.closes_at is not None:
        span = (said.moment(one, terms.time_zone) for one in (record.opened_at, record.closes_at))
        yield said.say("case-open", **dict(zip(("opened", "closed"), span, strict=True)))
    if record.attempt > 1:
        yield said.say("case-attempt", attempt=record.attempt)
    if record.channel is Channel.URGENT and record.decided_by:
        yield said.say("case-decided-by", seat=title_of(terms, record.decided_by))
    yield from _people(terms, record, said)
    yield from _votes(terms, record, said)
    for fact, value in (("signed", record.signed), ("ratified", record.ratified)):
        if value is not None:
            yield said.say(f"case-{fact}", answer="yes" if value else "no")


def _people(terms: Terms, record: Record, said: Words) -> Iterator[str]:
    groups: tuple[tuple[str, Iterable[str]], ...] = (
        ("vacant", record.vacant - record.doubled - record.lapsed.keys()),
        ("lapsed", record.lapsed),
        ("doubled", record.doubled),
        ("present", record.present),
        ("acting", [one.seat for one in record.alternates if one.notified]),
        ("not-notified", [one.seat for one in record.alternates if not one.notified]),
        ("stands-in" if record.stands_in else "presiding", [record.presiding] if record.presiding else []),
        ("recused", record.recused),
        ("unruled", record.unruled.union(one.seat for one in record.alternates if one.unruled)),
        ("lacks-authority", record.lacks_authority),
    )
    for key, seats in groups:
        if names := _in_order(terms, seats):
            yield said.say(f"case-{key}", seats=_listed(terms, names, said), count=len(names), **body_words(terms))
    for name, choice in record.positions.items():
        facts = {"organisation": title_of(terms, name), "choice": said.say(f"choice-{choice}")}
        yield said.say("case-position", **facts)


def _votes(terms: Terms, record: Record, said: Words) -> Iterator[str]:
    if record.objections is not None:
        names = _in_order(terms, record.objections)
        yield said.say("case-objected", seats=_listed(terms, names, said), count=len(names))
    for proxy in record.proxies:
        choice = "" if proxy.instruction is None else said.say(f"choice-{proxy.instruction}")
        named = {"seat": title_of(terms, proxy.grantor), "holder": title_of(terms, proxy.holder), "choice": choice}
        yield said.say("case-proxy" if choice else "case-proxy-free", **named)
    for choice in Choice:
        seats = _in_order(terms, [one.seat for one in record.ballots if one.choice is choice])
        if seats:
            voted = {"choice": said.say(f"choice-{choice}"), "count": len(seats)}
            yield said.say("case-voted", seats=_listed(terms, seats, said), **voted)
    if record.casting is not None:
        yield said.say("case-casting", choice=said.say(f"choice-{record.casting}"))
    if record.casting_ended is not None:
        yield said.say("case-casting-ended", why=record.casting_ended.value)


def _in_order(terms: Terms, seats: Iterable[str]) -> list[str]:
    """In the order in which the terms list them; others after them."""
    asked = set(seats)
    listed = [seat.id for seat in terms.seats if seat.id in asked]
    return listed + sorted(asked.difference(listed))


def _listed(terms: Terms, seats: Iterable[str], said: Words) -> str:
    titles = titles_of(terms, seats)
    return "; ".join(titles) if any("," in title for title in titles) else said.listing(titles)


def findings_of(terms: Terms, case: Case, said: Words) -> Found:
    """The case's facts in words, and each thing that follows with the finding on which it stands."""
    return _TOLD[type(case) if not isinstance(case, ActCase) else ActCase](terms, case, said)


def _act(terms: Terms, case: ActCase[Any], said: Words) -> Found:
    finding = act(terms, case)
    facts = [said.say("case-act", act=_spaced(case.act), by=_actor(terms, case.by, said))]
    with_ = case.with_.model_dump(mode="json", by_alias=True, exclude_unset=True)
    facts += [said.say("colon", label=_spaced(name), said=_value(terms, value)) for name, value in with_.items()]
    line = said.finding(finding, terms)
    return facts, [(said.say("not-met", said=line) if not finding.met else line, finding)]


def _actor(terms: Terms, by: str, said: Words) -> str:
    return said.say("actor-secretariat") if by == "role:secretariat" else title_of(terms, by.removeprefix("role:"))


def _spaced(name: str) -> str:
    return name.replace("_", " ").replace("-", " ").strip()


def _value(terms: Terms, value: object) -> str:
    match value:
        case bool():
            return "yes" if value else "no"
        case list() | tuple():
            return ", ".join(_value(terms, one) for one in value) or "–"
        case Mapping():
            return ", ".join(title_of(terms, str(name)) for name in value) or "–"
        case _:
            return title_of(terms, str(value))


def _notice(terms: Terms, case: NoticeCase, said: Words) -> Found:
    given, held = local(terms, case.notice.given), local(terms, case.notice.held)
    off = bank_holidays(terms.holidays, case.notice.given.year)
    finding = check_notice(terms, kind=case.notice.kind, given=given, held=held, holidays=off)
    facts = [
        said.say("case-meeting-kind", kind=case.notice.kind),
        said.say("case-given", moment=said.moment(given, terms.time_zone)),
        said.say("case-held", moment=said.moment(held, terms.time_zone)),
    ]
    line = said.finding(finding, terms)
    found = [(said.say("not-met", said=line) if not finding.met else line, finding)]
    if "counted_from" in finding.facts:
        named = {name: said.iso_date(f"{finding.facts[name]}T12:00:00+00:00", terms.time_zone) for name in _DAYS}
        sum_ = said.say("case-notice-sum", days=finding.facts["clear_days"], count=finding.facts["count"], **named)
        found.append((sum_, finding))
    return facts, found


_DAYS = ("counted_from", "earliest")


def _meeting(terms: Terms, case: MeetingCase, said: Words) -> Found:
    held = case.meeting.held.date()
    due = duties.from_meeting(terms, held, bank_holidays(terms.holidays, held.year), kind=case.meeting.asked_kind)
    return [said.say("case-held", moment=said.day(held))], list(_dues(due, said))


def _year(terms: Terms, case: YearCase, said: Words) -> Found:
    asked = case.year
    due = duties.from_calendar(terms, asked.from_, asked.to, adopted=asked.adopted, chair_since=asked.chair_since)
    facts = [said.say("case-span", first=said.day(asked.from_), last=said.day(asked.to))]
    facts += [said.say("case-adopted", day=said.day(asked.adopted))] if asked.adopted else []
    facts += (
        [said.say("case-chair-since", day=said.day(asked.chair_since), **body_words(terms))]
        if asked.chair_since
        else []
    )
    return facts, list(_dues(due, said))


def _dues(due: tuple[Due, ...], said: Words) -> Iterator[tuple[str, Finding]]:
    for one in due:
        line = said.say("case-due", duty=_spaced(one.name), day=said.day(one.on), cited=said.cited(one.clause))
        yield line, Finding(code="due", clause=one.clause, reading=one.reading)


_TOLD: Mapping[type, Callable[[Terms, Any, Words], Found]] = {
    ActCase: _act,
    NoticeCase: _notice,
    MeetingCase: _meeting,
    YearCase: _year,
}
