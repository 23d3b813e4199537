"""Sample data for the forms that only some committees, roles or moments lead to."""

from dataclasses import replace
from datetime import date, timedelta

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel, Ruling
from bot.rules.parsing.agendas import AgendaLine
from bot.services.agenda.line_matching import Match
from bot.services.bodies.risks import MattersBrief
from bot.services.bodies.sub_groups import SubGroupsBrief
from bot.services.briefs.absences import ProxyVotesForm
from bot.services.briefs.papers import ItemPaper
from bot.services.conflicts.declaring_and_ruling import RulingToChange
from bot.services.console.agenda_preview import AgendaCheckBrief
from bot.services.decisions.budgets import BudgetsBrief, Movable
from bot.services.decisions.editing import ChangeOptions
from bot.services.ledger.budgets import BudgetBrief
from bot.services.ledger.spending import Commitment
from bot.services.meetings.agenda_check import AgendaCheck, LineAnswers
from bot.services.meetings.agenda_questions import KEEP, Row
from bot.services.meetings.closing_votes import Unheard
from bot.services.petitions.meeting_requests import AskingBrief
from bot.text import words
from bot.views.bodies import budgets, risks_and_sub_groups, terms
from bot.views.decisions import card
from bot.views.decisions import opening as opening_views
from bot.views.decisions.opening import PaperOptions
from bot.views.meetings import agenda_editing, confidentiality, forms, papers
from bot.views.meetings.agenda_check import add_check
from bot.views.meetings.apologies import render_apologies_form
from bot.views.meetings.pages import agenda as render_agenda_page
from bot.views.meetings.proxy_votes import render_recording_form
from bot.views.minutes import corrections
from bot.views.votes import forms as form_views
from bot.views.votes import petitions, proposals, rulings, signature
from bot.views.votes.editing import render_change_form
from bot.views.votes.proposals import render_waiting
from storage.facts import Budget, Decision, SittingState
from storage.facts.uploads import Upload
from tests.support.views import briefs as b
from tests.support.views.body_briefs import membership
from tests.support.views.handed_in import vary
from tests.support.views.kept_out import CHOICES
from tests.support.views.meetings import meeting_briefs

SAY = words()


def budget(own, ident="G1"):
    sample = Budget(
        team="T0", id=ident, body="B0", name=own, source=own, begins=date(2026, 4, 1), ends=date(2027, 3, 31),
        amount_pence=2_000_000, adds_to=None, entered_by="U0LEAD", entered_at=b.OPENED,
    )  # fmt: skip
    return BudgetBrief(budget=sample, changes=(), used=())


def views(opening, own):
    """Yield (name, view) for each form, with `own` in every user-supplied field."""
    yield from _render_vote_forms(opening, own)
    yield from _render_meeting_forms(own)
    yield from _render_committee_forms(own)


def _render_vote_forms(opening, own):
    vote = b.opened(title=own, reader=b.reader())
    yield "vote again", opening_views.opening([opening], SAY, {"title": own}, form_of="again", after=vote.decision.id)
    vetoing = replace(vote.terms, signature=vote.terms.signature.model_copy(update={"veto": True}))
    yield "veto", form_views.decline_signature(replace(vote, terms=vetoing), SAY)
    latest, papers = vote.decision.closes_at + timedelta(days=7), PaperOptions(takes_files=True)
    options = ChangeOptions(title_bar=None, latest=latest, adds_papers=True, sends_note=True, restarts=True)
    yield "edit title", render_change_form(b.closed(title=own), options, SAY)
    yield "change a vote", render_change_form(vote, options, SAY, papers)
    submitted = {**render_change_form(vote, options, SAY, papers), "state": {"values": {}}}
    yield "wait for a vote's papers", render_waiting(submitted, SAY)
    yield "restart a vote", opening_views.opening([opening], SAY, {"title": own}, form_of="restart", papers=papers)
    yield "mark a decision confidential", form_views.mark_confidential(CHOICES, vote, SAY)
    yield "keep someone out", form_views.change_kept_out(CHOICES, vote, SAY)
    yield "end confidentiality", form_views.disclose(vote, SAY)
    yield (
        "correct a vote",
        opening_views.opening([opening], SAY, {"title": own}, form_of="mistake", after=vote.decision.id),
    )
    refusal = Finding(
        code="may-not-open", clause="3.2.6", met=False, facts={"by": "gp", "who": ("chair",), "channel": "remote"}
    )
    yield "propose", proposals.proposing(replace(opening, may_open=refusal, proposes=True), SAY)
    yield "whose apologies", render_apologies_form("M1", "U0SECRETARY", [("U0GP", own)], SAY)
    yield "decline a proposal", proposals.declining("P1", SAY)
    yield "ask to abstain", rulings.asking(vote.decision.id, own, ("gp", "dental"), b.terms(), SAY)
    yield "comment", card.render_form(vote, SAY)
    yield "confidential comment", card.render_form(vary(vote, confidential="Staffing"), SAY)
    yield "block", form_views.concern(vote, SAY, block=True)
    partner = b.opened(title=own, terms=b.terms("pmg"), reader=b.reader(seats=("chief-operating-officer",)))
    yield "position", form_views.position(partner, SAY)
    for seat, person in (("dental", "U0DENTAL"), ("lead", "U0LEAD")):
        money = replace(b.money_said(words=own), takes_back=frozenset({person}))
        queried = vary(vote, money=money, opened_as="ordinary", reader=b.reader(seat))
        yield f"no spending, {seat}", form_views.money_back(queried, SAY)
    yield "already committed", signature.render_form(vote, SAY)
    ruling = RulingToChange(
        conflict="C1", title=own, person="U0DENTAL", nature=own, ruling=Ruling.SPEAK, terms=b.terms(), is_member=True,
        needs_reason=True,
    )  # fmt: skip
    yield "change a ruling", rulings.render_change_form(ruling, SAY)


def _render_upload_forms(meeting):
    title, place = meeting.items[1].item.title, {"team": "T1", "body": "B1", "meeting": "M1", "item": "I2"}
    upload = Upload(id="P1", title=title, mark="", ending="pdf", size=2**20, pages=3, added_at=meeting.now, **place)
    yield "add papers", papers.render_files_form(meeting, SAY)
    yield "upload a paper", papers.adding(meeting, SAY, reads_files=True)
    yield "uploaded papers", papers.render_papers(meeting, [ItemPaper(item="I2", upload=upload, is_open=False)], SAY)
    yield "choose a paper to erase", papers.choose_to_erase("B1", [upload], SAY)
    yield "erase a paper", papers.preview_paper_erasure(upload, SAY)


def _render_agenda_check(brief, own):
    rows = tuple(
        Row(key=entry.item.id, match=Match(item=entry.item), preset=preset, otherwise=(KEEP,))
        for entry, preset in zip(brief.items, (KEEP, "L1"), strict=False)
    )
    check = AgendaCheck(meeting=None, lines={"L1": AgendaLine("3.", own)}, rows=rows, stored=(), version="V1")
    form = agenda_editing.add_items(brief, SAY) | {"state": {"values": {}}}
    return add_check(
        form,
        AgendaCheckBrief(check=check, meeting=brief, kept_out=CHOICES),
        LineAnswers(),
        SAY,
        submit="submit-add-items",
    )


def _render_meeting_forms(own):
    sitting, closed = meeting_briefs.brief(own), meeting_briefs.closed(own)
    yield "confidential item", confidentiality.marking(sitting, SAY, None, CHOICES, {})
    yield "confidential item, none to mark", confidentiality.marking(replace(sitting, items=()), SAY, None, CHOICES, {})
    ahead = replace(sitting, sitting=replace(sitting.sitting, state=SittingState.CALLED))
    yield "edit agenda", render_agenda_page(ahead, SAY)
    yield "edit heading", agenda_editing.edit_heading(ahead, SAY)
    yield "check agenda", _render_agenda_check(ahead, own)
    yield "add items", agenda_editing.add_items(ahead, SAY)
    for name in ("edit_item", "move_to_part_two"):
        yield name.replace("_", " "), getattr(agenda_editing, name)(ahead, ahead.items[1], SAY, CHOICES)
    for name in ("move_to_part_one", "remove_item"):
        yield name.replace("_", " "), getattr(agenda_editing, name)(ahead, ahead.items[1], SAY)
    mine = replace(sitting.around.papers, mine=frozenset({"I2"}))
    yield "add a paper", papers.adding(replace(sitting, around=replace(sitting.around, papers=mine)), SAY)
    yield from _render_upload_forms(replace(sitting, around=replace(sitting.around, papers=mine)))
    members = tuple(filter(None, ahead.holders.values()))
    lodging = ProxyVotesForm(
        meeting=ahead, last_day=ahead.now.date(), voters=members, absent=members, items=ahead.items[1:3]
    )
    yield "lodge a proxy vote", render_recording_form(lodging, SAY)
    silent = Finding(code="not-all-voted", clause="5.1", met=False, facts={"seats": ("gp",)})
    yield "close a vote", forms.unheard(Unheard(findings=(silent,), terms=b.terms()), "D1", SAY)
    bilingual = replace(closed, body=replace(closed.body, language="both"))
    for name, brief in (("one language", closed), ("two languages", bilingual)):
        yield f"notes, {name}", corrections.notes(brief, SAY)
        yield f"answer a correction, {name}", corrections.answering(brief, SAY, asked="C1")
    yield (
        "request a meeting",
        petitions.asking(AskingBrief(body=b.body(name=own), terms=b.terms(), needed=3, days=7), SAY),
    )


def _render_committee_forms(own):
    body = b.body(name=own)
    money = BudgetsBrief(body=body, terms=b.terms(), budgets=(budget(own),), may_enter=True)
    yield "add a budget", budgets.entering(money, SAY)
    yield "change a budget", budgets.changing(money, SAY)
    decision = Decision(
        **dict.fromkeys(("team", "id", "body", "opened_by", "terms", "text_sha", "electorate_sha"), "X"),
        ref="cluster-2026-3",
        title=own,
        text=own,
        decision_class="financial",
        channel=Channel.REMOTE,
        opened_at=budget(own).budget.entered_at,
    )
    lines = (Commitment(decision=decision, budget="B1", pence=12_500_00, refused=False),)
    yield (
        "move spending",
        budgets.render_form(Movable(body=body, commitments=lines, budgets=(budget(own).budget,)), SAY),
    )
    yield "guidance", terms.entering(membership(own), SAY)
    items = (meeting_briefs.item("I2", own=own),)
    yield (
        "raise a risk",
        risks_and_sub_groups.marking(MattersBrief(body=body, marks=(), items=items, may_close=True), SAY),
    )
    yield "close a risk", risks_and_sub_groups.closing("K1", SAY)
    yield (
        "sub-group",
        risks_and_sub_groups.keeping(SubGroupsBrief(body=body, groups=(), chosen=None, may_keep=True), SAY),
    )
