"""Build the report to the parent committee. Requests come first, and information follows."""

from bot.documents.model import Bullets, Heading, Paper, Para, Run, Table
from bot.documents.model.paper import Part, Runs
from bot.services.briefs.papers import HeldBrief, ReportBrief
from bot.services.registers.registers import DecisionLine
from bot.text import Words, own
from bot.views.decisions.funding import describe_coverage, describe_disputed, describe_unbudgeted, facts_of
from bot.views.papers.layout import NAME, build_lead, labelled, runs, typed
from bot.views.papers.workbooks import days, describe_line, describe_wording, title_of_line

TITLE = 150


def report(found: ReportBrief, words: Words) -> Paper:
    """Build the report to the parent committee: requests, decisions, budgets and meetings held."""
    words = words.in_currency(found.asked.terms.currency)
    query, last = found.asked, found.own
    body, title = own(query.body.name, NAME), words.say("report-paper-title", to=own(found.to, NAME))
    parts: list[Part] = [
        *build_lead(query.body, words),
        *_build_section("asked", _build_request(found, words), words),
    ]
    parts += _build_section(
        "attention", [_quote_chair(found, last.attention if last else "", "attention", words)], words
    )
    parts += _build_decisions(found, words)
    concern = _quote_chair(found, last.concern if last else "", "concern", words)
    parts += _build_section("money", [*_build_budgets(found, words), concern], words)
    parts += _build_section("held", [_list_meetings(found, words), _describe_next(found, words)], words)
    at = words.date_and_clock(found.until, query.terms.time_zone)
    parts.append(Para(runs=runs(words.say("paper-proof", body=body, moment=at), words), look="quiet"))
    day = words.plain_day(query.last)
    return Paper(
        title=title,
        subtitle=days(query, words),
        body=body,
        status=_describe_status(found, words),
        lang=f"{words.language}-GB",
        foot=words.say("paper-foot", body=body, title=title, day=day),
        page_of=words.say("paper-page", page="{page}", pages="{pages}"),
        at=found.until,
        parts=tuple(parts),
    )


def _describe_status(brief: ReportBrief, words: Words) -> str:
    if brief.sent is None:
        return words.say("report-paper-draft")
    day, who = words.plain_day(brief.asked.last), own(brief.names.get(brief.sent.sent_by, ""), NAME)
    return words.say("report-paper-sent-by", day=day, who=who) if who else words.say("report-paper-sent", day=day)


def _build_request(brief: ReportBrief, words: Words) -> list[Part]:
    """Return what the parent committee is asked to do. A draft has no request until it is sent."""
    sent = brief.sent
    if sent is None:
        return [Para(runs=runs(words.say("report-paper-asks-later"), words))]
    request = words.say(f"report-paper-asks-{sent.asks}", title=own(sent.title, TITLE))
    parts: list[Part] = [Para(runs=runs(request, words, bold=True), look="decision")]
    text = sent.own if sent.own is not None else sent.words
    return [*parts, Para(runs=typed(text, words))] if text.strip() else parts


def _quote_chair(brief: ReportBrief, text: str | None, name: str, words: Words) -> Para:
    """Return a paragraph of the Chair's own text, or a sentence that says there is nothing to report."""
    if not (text or "").strip():
        return Para(runs=runs(words.say(f"report-paper-no-{name}"), words))
    if brief.sent is not None or brief.own is None:
        return Para(runs=typed(text or "", words))
    label = words.say("agenda-report-repeated", day=words.plain_day(brief.asked.day(brief.own.at)))
    return Para(runs=(Run(words=f"{label} ", bold=True), *typed(text or "", words)))


def _build_decisions(brief: ReportBrief, words: Words) -> list[Part]:
    key = "report-paper-first" if brief.is_first else "report-paper-decided"
    heading = Heading(level=1, runs=runs(words.say(key), words), section="decided")
    if not brief.decided:
        return [heading, Para(runs=runs(words.say("paper-short-none"), words))]
    heads = tuple(words.say(f"column-{name}") for name in ("reference", "decision", "amount", "result"))
    rows = tuple(_make_row(line, words) for line in brief.decided)
    about = words.say(f"{key}.about")
    return [heading, Table(about=about, columns=heads, widths=(21, 42, 14, 23), rows=rows, figures=(2,))]


def _make_row(line: DecisionLine, words: Words) -> tuple[Runs, ...]:
    pence = line.decision.amount_pence
    title = title_of_line(line, words)
    wording = describe_wording(line.decision, line.decision.title, words)
    return (
        runs(line.decision.ref, words),
        runs(f"{title}\n{wording}" if wording else title, words),
        runs(words.money(pence) if pence else "–", words),
        runs(describe_line(line, words), words),
    )


def _build_budgets(brief: ReportBrief, words: Words) -> list[Part]:
    if not brief.budgets:
        return [Para(runs=runs(words.say("report-paper-no-budgets"), words))]
    heads = tuple(words.say(f"column-{name}") for name in ("budget", "given", "decided", "left"))
    balances = [facts_of(balance, words) for balance in brief.budgets]
    rows = tuple(
        tuple((Run(words=figures[name]),) for name in ("budget", "amount", "decided", "left")) for figures in balances
    )
    about = words.say("report-paper-money.about")
    left_out = (*describe_coverage(brief.budgets, words), *describe_unbudgeted(brief.unbudgeted, words))
    restated = [words.say("balances-restated")] if brief.are_budgets_restated else []
    notes = [Para(runs=runs(note, words)) for note in (*describe_disputed(brief.disputed, words), *left_out, *restated)]
    return [Table(about=about, columns=heads, widths=(43, 19, 19, 19), rows=rows, figures=(1, 2, 3)), *notes]


def _list_meetings(brief: ReportBrief, words: Words) -> Part:
    if not brief.held:
        return Para(runs=runs(words.say("report-paper-no-meetings"), words))
    return Bullets(items=tuple(runs(_describe_meeting(meeting, words), words) for meeting in brief.held))


def _describe_meeting(meeting: HeldBrief, words: Words) -> str:
    met = {True: "yes", False: "no", None: "unknown"}[meeting.quorum.met]
    return words.say("report-paper-held-on", day=words.plain_day(meeting.day), there=meeting.quorum.present, met=met)


def _describe_next(brief: ReportBrief, words: Words) -> Para:
    ahead = brief.next
    when = words.date_and_clock(ahead.held_at, ahead.zone) if ahead is not None else words.say("paper-next-none")
    return Para(runs=labelled(words.say("report-paper-next"), when, words))


def _build_section(name: str, parts: list[Part], words: Words) -> list[Part]:
    return [Heading(level=1, runs=runs(words.say(f"report-paper-{name}"), words), section=name), *parts]
