"""Collect what each screen and newly made file says about a decision, by rendering it in English and reading it."""

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any, NamedTuple

from bot.documents.model import Bullets, Paper, Para, Table
from bot.documents.model.kept import said_in
from bot.documents.model.paper import Runs
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel
from bot.services.briefs.decision_for_reader import brief_of
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.editions import list_awaited_under
from bot.services.briefs.meeting import MeetingBrief, meeting_brief
from bot.services.briefs.search import LogQuery, Search, search_log
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.duties.committee_page import CommitteeQuery, load_committee_page
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.registers.public_site import SiteQuery, site
from bot.text import own, words
from bot.views import emails
from bot.views.bodies.budgets import budgets
from bot.views.decisions import log
from bot.views.duties import committee_page
from bot.views.messages import render
from bot.views.notifications import HEADING
from bot.views.papers import minute_summaries, public_site
from bot.views.papers.downloads import drawn
from bot.views.papers.financial_log import financial_log
from bot.views.votes.explanation import render_modal
from storage.facts import Body, Decision, MinutesState, SittingState
from storage.facts.decision_search import LogOutcome
from storage.transaction import Transaction
from tests.simulation.status_words import Reading, Standing, read_cells, read_codes, read_instruction, read_status
from tests.support.money_checks import read_logs, read_rows
from tests.support.views.reading import buttons, read

ENGLISH = words("en")
_FILTERS = {LogOutcome.NOT_FINAL: Standing.WAITING, LogOutcome.REPLACED: Standing.REPLACED}


class Statement(NamedTuple):
    """What one surface says about one decision."""

    surface: str
    text: str
    reading: Reading
    is_export: bool = False
    """Whether its wording is frozen, so that it need not use the card's word for a state."""
    asks_to_sign: bool = False
    row: dict[str, Any] | None = None
    is_minute: bool = False
    """Whether it is the minute of a decision with no stated cost, whose card says that it authorises nothing."""


def quote(surface: str, text: str, *, is_export: bool = False) -> Statement:
    return Statement(surface, text, read_status(text), is_export)


def read_message(surface: str, blocks: Sequence[Any]) -> Statement:
    """Read a message's header as its status, and look for an instruction anywhere that Quorate speaks."""
    lines = [line for line in read(blocks) if not line.startswith("> ")]
    has_header = blocks and (blocks[0]["type"] == "header" or blocks[0].get("block_id", "").startswith(HEADING))
    headline = lines[0] if has_header else ""
    if blocks and blocks[0].get("block_id") == "card":
        headline = next((line.partition(" · ")[2] for line in lines if line.startswith("Closed ")), "")
    reading, instruction = read_status(headline), read_instruction("\n".join(lines))
    reading = reading if instruction is None else reading._replace(may_spend=instruction)
    asks_to_sign = any(button["action_id"] == "signature.sign" for button in buttons(blocks))
    return Statement(surface, headline or "\n".join(lines), reading, asks_to_sign=asks_to_sign)


def read_summary(surface: str, lines: Iterable[str], decision: Decision, number: int) -> Iterator[Statement]:
    """Find the label under which a meeting's summary lists a decision. It has only titles, so namesakes are skipped."""
    title = re.escape(own(decision.title, minute_summaries.TITLE)[:60].strip())
    entry = re.compile(rf"(?:: |; ){title}[^;]*?(, signature declined)? \(item {number}\)")
    found = [(line, match) for line in lines for match in entry.finditer(line)]
    if len(found) == 1:
        line, match = found[0]
        yield quote(surface, line.removeprefix("- ").partition(": ")[0] + (match[1] or ""))


def _join(runs: Runs) -> str:
    return "".join(run.words for run in runs)


def _list_rows(paper: Paper) -> list[tuple[Runs, ...]]:
    return [row for part in paper.parts if isinstance(part, Table) for row in part.rows]


def _list_bullets(paper: Paper) -> list[str]:
    return [_join(item) for part in paper.parts if isinstance(part, Bullets) for item in part.items]


class Surfaces:
    """One committee's screens and files, for the person of the transaction. Each is rendered at most once."""

    def __init__(self, tx: Transaction, body: Body) -> None:
        self.tx, self.body, self.reader = tx, body, tx.act.person
        self._papers: dict[tuple[Document, str], Any] = {}

    def read_card(self, decision: Decision) -> tuple[Statement, str]:
        """Return what the result says, which is the card's headline and its instruction, and also its whole text."""
        result = render("result", brief_of(self.tx, decision, self.reader, self.tx.now()), {}, (ENGLISH,))
        assert result is not None
        statement = read_message("the card", result.blocks)
        if decision.withdrawn_at:
            statement = quote("the card", read(result.blocks)[0])
        return statement, "\n".join(line for line in read(result.blocks) if not line.startswith("> "))

    def list_statements(self, decision: Decision) -> Iterator[Statement]:
        yield from self._read_own_screens(decision)
        yield from self._read_search(decision)
        yield from self._read_tables(decision)
        yield from self._read_budgets(decision)
        yield from self._read_site(decision)
        for meeting in self._meetings:
            yield from self._read_meeting(decision, meeting)

    def read_overviews(self) -> dict[str, str]:
        """Return the committee's page, and its row under Your committees."""
        page = load_committee_page(self.tx, CommitteeQuery(act=self.tx.act, body=self.body.id))
        if page is None:
            return {}
        return {
            "the committee's page": "\n".join(read(committee_page.render_page(page, ENGLISH)["blocks"])),
            "Your committees": "\n".join(read(committee_page.render_committees([page.summary], ENGLISH))),
        }

    def find_item(self, decision: Decision, meeting: str) -> int | None:
        """Return the number of the item under which this meeting took or ratified a decision."""
        for brief in self._meetings:
            for number, item in brief.agenda if brief.meeting.id == meeting else ():
                is_answered = item.about is not None and item.about.id == decision.id and item.answer is not None
                if is_answered or any(put.decision.id == decision.id for put in item.put):
                    return number
        return None

    def _read_own_screens(self, decision: Decision) -> Iterator[Statement]:
        brief = brief_of(self.tx, decision, self.reader, self.tx.now())
        if announcement := render("card", brief, {}, (ENGLISH,)):
            yield read_message("the announcement", announcement.blocks)
        if not brief.withheld:
            headline, *lines = read(render_modal(brief, ENGLISH)["blocks"][1:2])
            yield quote("How this was decided", f"{headline}. {_pick_instruction(lines)}")
        if email := emails.write_text("result-notice", brief, {}, ENGLISH.away()):
            yield read_email("a new email", email)
        if notice := self._download(Document.NOTICE, decision.id):
            yield quote("the notice", f"{notice.status}. {_pick_instruction(_list_bullets(notice))}")

    def _read_search(self, decision: Decision) -> Iterator[Statement]:
        def search(outcome: LogOutcome | None) -> list[str]:
            query = LogQuery(act=self.tx.act, search=Search(body=self.body.id, words=decision.ref, outcome=outcome))
            rows = (read([block]) for block in log.render_modal(search_log(self.tx, query), ENGLISH)["blocks"])
            return [row[-2] for row in rows if len(row) > 2 and row[-1].split(" · ")[-1] == decision.ref]

        if rows := search(None):
            yield quote("the Decision log", rows[0])
            found = [outcome for outcome in (*_FILTERS, LogOutcome.CARRIED) if search(outcome)]
            standing = _FILTERS.get(found[0], Standing.FINAL) if found else Standing.ENDED
            yield Statement("the search by outcome", f"found under {[*map(str, found)]}", Reading(standing))

    def _read_tables(self, decision: Decision) -> Iterator[Statement]:
        for name, rows in self._tables.items():
            for row in (row for row in rows if row["reference"] == decision.ref):
                cells = {key: row[key] for key in ("result", "status", "amount") if key in row}
                codes = {
                    key: row[key] for key in ("result_code", "status_code", "waiting_for", "may_act_code") if key in row
                }
                yield Statement(name, json.dumps(cells, ensure_ascii=False), read_cells(row), is_export=True)
                yield Statement(f"{name}'s codes", json.dumps(codes), read_codes(row), is_export=True, row=row)
        if report := self._download(Document.REPORT):
            rows_about = (row for row in _list_rows(report) if _join(row[0]) == decision.ref)
            yield from (quote("the report to the parent", _join(row[-1])) for row in rows_about)

    def _read_budgets(self, decision: Decision) -> Iterator[Statement]:
        """An amount with nothing after it is there to be spent."""
        for line in self._budget_lines:
            if match := re.search(rf": £[\d,.]*\d(, [^£]*)? \({decision.ref}\)$", line):
                is_plain = match[1] in (None, ", awaiting ratification")
                yield Statement("Budgets", match[0], Reading(may_spend=is_plain))

    def _read_site(self, decision: Decision) -> Iterator[Statement]:
        for name, page in self._site.items():
            for row in _list_rows(page):
                if any(run.link == f"decisions/{decision.ref}.html" for cell in row for run in cell):
                    yield quote("the published site", _join(row[-1]))
                elif name == "money" and _join(row[0]) == decision.ref:
                    yield quote("the published financial log", _join(row[-1]), is_export=True)

    def _read_meeting(self, decision: Decision, brief: MeetingBrief) -> Iterator[Statement]:
        number, is_closed = self.find_item(decision, brief.meeting.id), brief.sitting.state is SittingState.CLOSED
        is_listed = any(item.about is not None and item.about.id == decision.id for item in brief.items)
        if number is None and (is_closed or not is_listed or brief.sitting.state is SittingState.STOOD_DOWN):
            return
        kinds = ("agenda",) if brief.sitting.state is SittingState.CALLED else ("agenda", "meeting-panel")
        for message in filter(None, (render(kind, brief, {}, (ENGLISH,)) for kind in kinds)):
            yield from _read_agenda(read(message.blocks), decision, is_answered=number is not None)
        if number is None or not is_closed:
            return
        if summary := render("meeting-over", brief, {}, (ENGLISH,)):
            yield from read_summary("the meeting's summary", read(summary.blocks), decision, number)
        papers = {"the note of decisions": Document.NOTE}
        papers |= {"the draft minutes": Document.MINUTES} if brief.sitting.minutes is MinutesState.NONE else {}
        item = dict(brief.agenda)[number]
        is_awaited = not {decision.id, item.item.id}.isdisjoint(list_awaited_under(item))
        for name, kind in papers.items():
            paper = self._download(kind, brief.meeting.id)
            if paper and is_awaited:  # Its result is as it was recorded, and a note gives its status.
                said = said_in(paper)
                is_unratified = item.unconfirmed_entry is not None and "Nothing is ratified under" in said
                assert item.is_withheld or is_unratified or "no one may act or spend on" in said, (name, decision.ref)
            elif paper:
                statements = (
                    *read_summary(f"the summary in {name}", _list_bullets(paper), decision, number),
                    *_read_minute(name, paper, decision, _find_results(paper, decision, brief)),
                )
                yield from map(_read_as_agreed, statements) if decision.lacks_cost else statements

    def _download(self, kind: Document, about: str = "") -> Any:
        if (kind, about) not in self._papers:
            query = DocumentQuery(act=self.tx.act, document=kind, body=self.body.id, about=about, part_two=True)
            brief = document(self.tx, query)
            self._papers[kind, about] = None if isinstance(brief, Refusal) else drawn(brief, ENGLISH)
        return self._papers[kind, about]

    @cached_property
    def _tables(self) -> dict[str, list[dict[str, Any]]]:
        register = self._download(Document.DECISIONS)
        logs = [financial_log(log, ENGLISH) for log in read_logs(self.tx, self.body, self.reader)]
        return {
            "the downloaded decision log": read_rows(register, "decisions") if register else [],
            "the financial log": [row for log in logs for row in read_rows(log, "log")],
        }

    @cached_property
    def _budget_lines(self) -> list[str]:
        return read(budgets(budgets_shown(self.tx, BudgetsQuery(act=self.tx.act, body=self.body.id)), ENGLISH).blocks)

    @cached_property
    def _site(self) -> dict[str, Paper]:
        public = site(self.tx, SiteQuery(act=replace(self.tx.act, person=""), body=self.body.key))
        assert public is not None
        money = document(self.tx, public_site.list_documents(public, self.tx.act)["money"])
        assert not isinstance(money, Refusal)
        pages = public_site.render_lists(public, ENGLISH)
        return pages | {"money": public_site.render_document(public, "money", money, ENGLISH)}

    @cached_property
    def _meetings(self) -> list[MeetingBrief]:
        queries = (
            MeetingQuery(act=self.tx.act, meeting=meeting.id, reader=self.reader)
            for meeting in self.tx.meetings(self.body.id)
        )
        return [brief for query in queries if (brief := meeting_brief(self.tx, query))]


def read_email(surface: str, text: str) -> Statement:
    """An email of a result starts with its headline and a colon, which a headline may also contain.

    A bilingual headline has the Welsh first.
    """
    english = re.sub(r"^[^:\n]* / ", "", text.lstrip())
    headline = re.match(r"(Stop: |No decision: |Not agreed: )?[^:\n]*", english)
    assert headline is not None
    return quote(surface, f"{headline[0]}. {_pick_instruction(text.splitlines())}")


def read_correction_email(surface: str, text: str) -> Statement:
    """Its headline names the correction, so the status is the first line after it that gives one."""
    lines = text.strip().splitlines()[1:]
    status = next((line for line in lines if read_status(line).standing is not None), "")
    return quote(surface, f"{status} {_pick_instruction(lines)}")


def _pick_instruction(lines: Iterable[str]) -> str:
    return next((line for line in lines if read_instruction(line) is not None), "")


def _read_agenda(lines: Iterable[str], decision: Decision, *, is_answered: bool) -> Iterator[Statement]:
    for line in lines:
        if motion := re.search(rf"” \({decision.ref}\): ([^“]*(“[^”]*”\))?)", line):
            yield quote("the agenda", motion[1])
        elif f"({decision.ref})" in line and line.startswith(("- For ratification", "- Result to be confirmed")):
            state = line.partition(f"({decision.ref})")[2].partition(" – ")[2]
            if not is_answered:
                yield Statement("the agenda", line, Reading(Standing.WAITING))
            elif not state.startswith("now"):
                yield quote("the agenda", state[:1].upper() + state[1:])


def _read_as_agreed(statement: Statement) -> Statement:
    """A purchase with no sum is minuted as the meeting decided it, which says nothing about what may be spent."""
    return statement._replace(reading=Reading(statement.reading.standing), is_minute=True)


def _find_results(paper: Paper, decision: Decision, brief: MeetingBrief) -> list[int]:
    """Return the places of a decision's result lines. The note cites it, but the minutes only quote it.

    They quote a chair's action above its result. Words that another decision also has identify neither.
    """
    paragraphs = {index: _join(part.runs) for index, part in enumerate(paper.parts) if isinstance(part, Para)}
    results = [index for index in paragraphs if paper.parts[index].look == "decision"]
    if cited := [index for index in results if paragraphs[index].endswith(f"({decision.ref})")]:
        return cited
    wording = _get_wording(decision)
    others = (other for item in brief.items for other in (item.about, *(put.decision for put in item.put)) if other)
    if any(other.id != decision.id and wording in _get_wording(other) for other in others):
        return []
    if decision.channel is not Channel.URGENT:
        return [index for index in results if paragraphs[index].removesuffix("”").endswith(wording)]
    quoted = next((index for index, text in paragraphs.items() if f"“{wording}”" in text), len(paper.parts))
    return [index for index in results if index > quoted][:1]


def _get_wording(decision: Decision) -> str:
    return decision.text.strip() or decision.title


def _read_minute(name: str, paper: Paper, decision: Decision, places: Iterable[int]) -> Iterator[Statement]:
    """Read a decision's label with the paragraphs that follow it, and its row in the table of spending."""
    for index in places:
        text = [next(run.words.strip() for run in paper.parts[index].runs if run.bold)]
        for following in paper.parts[index + 1 :]:
            if not isinstance(following, Para) or following.look:
                break
            text.append(_join(following.runs))
        yield quote(name, " ".join(text))
    for row in _list_rows(paper):
        if _join(row[0]) == decision.ref:
            yield quote(f"the spending table in {name}", _join(row[-1]))
