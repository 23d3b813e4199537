"""Every message and view that can be rendered from the sample data, for tests that apply to all of them."""

import dataclasses
from datetime import UTC, datetime

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Ruling
from bot.services.alternates.stand_ins import StandIn
from bot.services.briefs.decision import CommentBrief, RecordingBrief, RegisterLine, SigningBrief
from bot.services.briefs.explanation import Explanation
from bot.services.briefs.search import DecisionLog, Search
from bot.services.decisions.form_data import OpeningBrief
from bot.services.decisions.opening import ActionChecked
from bot.services.restore.acceptance import Business, LossQuestions
from bot.services.restore.holds import Pause
from bot.services.results.signatories import Naming
from bot.services.results.withdrawals import Withdrawal
from bot.text import words
from bot.views.bodies.restore import render_pause_page, render_questions
from bot.views.components import pages as pages_views
from bot.views.components.form import MORE
from bot.views.console.forms import render_unsaved_notes
from bot.views.decisions import log as log_views
from bot.views.decisions import opening as opening_views
from bot.views.decisions.log import register
from bot.views.decisions.result import explanation_lines
from bot.views.messages import RENDER
from bot.views.votes import explanation as pages
from bot.views.votes import forms, stand_ins
from bot.views.votes.chairs_action import render_check
from bot.views.votes.explanation import render_readings
from storage.facts import DecisionState
from storage.facts.record_corrections import Hold
from tests.support.views import (
    acting_briefs,
    action_briefs,
    away_briefs,
    decision_briefs,
    duty_briefs,
    form_briefs,
    interest_briefs,
    result_briefs,
    vote_briefs,
)
from tests.support.views import briefs as b
from tests.support.views.handed_in import vary
from tests.support.views.kept_out import CHOICES
from tests.support.views.votes.together import asked_together

SAY = words()
NO_VOTE = Finding(code="not-a-voting-member", clause="2.2", met=False)


def _restore_data(own, *states):
    decisions = [{"ref": f"cluster-2026-{n}", "title": own, "state": state} for n, state in enumerate(states, 1)]
    return {"body_name": own, "since": "2026-12-03T14:00:00+00:00", "complete": True, "decisions": decisions}


def decisions(own: str):
    """Return the sample decision as open, closed and withdrawn, with `own` in every user-supplied field."""
    words_of_people = {
        "title": own,
        "text": own,
        "reason": own,
        "plan_line": own,
        "body": b.body(name=own),
        "papers": own,
    }
    offers = {
        "conflicts": (b.conflict(nature=own), b.conflict(id="C2", ruling=Ruling.SPEAK, asked=None)),
        "nominations": (b.nomination(), b.nomination(id="N2", state=b.OfferState.ACCEPTED)),
        "proxies": (b.proxy(), b.proxy(id="P2", state=b.OfferState.ACCEPTED)),
        "statements": (b.statement(words=own), b.statement(id="S000000002", kind=b.Said.VIEW, words=own)),
        "comments": (CommentBrief(id="K1", name=own, words=own, at=b.CLOSES),),
        "comment_count": 1,
        "recording": RecordingBrief(
            votes=(b.recorded(evidence=own, objection=own),), taken_down=frozenset({"7Q3F-2K"})
        ),
        "money": b.money_said(words=own),
        "opened_as": "ordinary",
    }
    running = b.opened(reader=b.reader(), **words_of_people, **offers)
    over = b.closed(
        reader=b.reader("lead"),
        signature=b.signature(signed=False, reason=own),
        ratification=b.ratification(note=own, vote=b.MEETING_VOTE),
        **words_of_people,
        **offers,
    )
    return running, over, vary(running, state=DecisionState.WITHDRAWN, outlook=None)


def data(own: str) -> dict[str, dict[str, object]]:
    """Return sample data for each kind of outbox message, as the services write it."""
    returned = render_unsaved_notes(own, words("en"))
    yearly = {"body": own, "body_id": "B0", "due_on": "2027-11-24", "clause": "3"}
    item = {"conflict": "X1", "title": own, "held_at": "2026-12-10T14:00:00+00:00", "zone": "Europe/London", "person": "U0AHP",
            "seat": own, "kind": "personal", "nature": own, "clause": "3.2.7"}  # fmt: skip
    facts = {"person": f"{own} ", "seat": "gp"}  # This field holds an ID. The space keeps random text from being one.
    finding = {"code": "already-a-member", "clause": "3.2.2", "met": False, "facts": facts}
    return {
        "receipt": {"ballot": "7Q3F-2K", "seat": "dental", "capacity": "self", "choice": "for", "replaced": "against"},
        "refusal": {"finding": finding, "act": "nomination"},
        "private-answer": {"code": "not-in-workspace", "facts": {"person": own}},
        "conflict-ruling": {"conflict": "C000000001"},
        "conflict-ruled": {"conflict": "C2", "ruling": "speak"},
        "ruling-given": {"conflict": "C2", "ruling": "speak", "of_seat": "dental", "by": "U0LEAD"},
        "interest-after-decision": {"member": "U0DENTAL", "offer": "vote"},
        "departure-after-decision": {"member": "U0DENTAL", "offer": "vote"},
        "ruled-after-close": {"conflict": "C2", "ruling": "take-part", "of_seat": "dental", "by": "U0LEAD"},
        "vote-restored": {"restored": ["held", "vote"]},
        "ballot-void": {"ballot": "7Q3F-2K", "seat": "dental", "why": "recused"},
        "alternate-offer": {"nomination": "N000000001"},
        "alternate-answered": {"nomination": "N2", "accepted": True},
        "alternate-ended": {"nomination": "N000000001", "why": "replaced"},
        "proxy-offer": {"proxy": "P000000001"},
        "proxy-answered": {"proxy": "P2", "accepted": True},
        "proxy-void": {"proxy": "P000000001", "why": "revoked"},
        "reminder": {"seat": "dental", "slot": "1d"},
        "signature-given": {"person": "U0SIGNATORY", "signed": False, "reason": own},
        "unsigned": {"asked": ["U0SIGNATORY"]},
        "ratified": {"meeting": "M0", "ratified": True, "by": "U0LEAD", "note": own},
        "member-missed": {"body_name": own, "number": 3, "what": "meetings", "then": "no-vote", "clause": "6"},
        "matter-marked": {"title": own, "calls": "risk", "by": "U0LEAD", "body": own},
        "file": {"what": own, "body_name": own, "links": [["minutes.docx", "https://example.org/file"]]},
        "record-restored": {"body": "B1", "body_name": own, "since": "2026-12-03T14:00:00+00:00", "missing": 7},
        "restore-notice": _restore_data(own, "result", "gone", "reopened", "unwithdrawn", "changed", "stopped"),
        "restore-votes": _restore_data(own, "lost", "earlier", "gone"),
        "restore-restart": {},
        "restore-check": {},
        "restore-deadline": {"what": "closes_at", "until": "2026-12-08T17:00:00+00:00"},
        "restore-redo": {"body_name": own, "redo": ["erasure", "membership"]},
        "message-lost": {"what": "vote", "ref": "cluster-2026-3", "title": own},
        "terms-coming": {"body_name": own, "holds_from": "2027-01-04T00:00:00+00:00", "agreed": own},
        "words-returned": {"text": returned.text, "blocks": list(returned.blocks)},
        "files-barred": {"body_name": own, "why": "missing_scope"},
        "report-came": {
            "from": own,
            "title": own,
            "text": own,
            "asks": "approve",
            "held_at": "",
            "zone": "Europe/London",
        },
        "report-answered": {
            "title": own,
            "became": "approved",
            "by": own,
            "note": own,
            "held_at": "2026-12-10T14:00:00+00:00",
            "zone": "Europe/London",
        },
        **asked_together(own),
        "proposal-made": {
            **dict.fromkeys(("title", "text", "amount", "body"), own),
            "proposal": "P1",
            "person": "U0GP",
        },
        "matter-question": {
            "question": "Q1",
            "earlier": {"title": own, "held_at": "2026-12-10T14:00:00+00:00", "zone": "Europe/London"},
            "later": {"title": own},
            "text": own,
            "person": "U0LEAD",
            "held": True,
        },
        "proposal-sent": {**dict.fromkeys(("title", "text", "body"), own), "asked": "U0LEAD"},
        "meeting-request-answered": {**dict.fromkeys(("title", "reason", "body"), own), "answered_by": "U0LEAD"},
        "meeting-draft-sent": {
            **dict.fromkeys(("title", "place", "matters", "body"), own),
            "asked": "U0LEAD",
            "starts_at": "2027-01-14T14:00:00+00:00",
        },
        "proposal-answered": {"title": own, "reason": own, "by": "U0LEAD"},
        "vote-changed": {"by": "U0LEAD", "added": 2, "note": own},
        "withdrawn": {"by": "U0LEAD", "reason": own},
        "practice-card": {
            "practice": "P1",
            "by": own,
            "count": 2,
            "ends_at": "2026-12-10T14:00:00+00:00",
            "zone": "Europe/London",
        },
        "practice-receipt": {"choice": "for", "votes": True},
        "practice-result": {
            "remote": True,
            "count": 2,
            "names": [own, own],
            "result": "carried",
            "waits": ["ratification"],
            "votes": [9, 2, 1],
            "needed": [9, 12],
        },
        "handover-asked": {"handover": "H1", "state": "asked", "person": "U0GP", "by": "U0AHP", "title": own},
        "browser-new": {"browser": "W1", "at": "2026-12-10T14:00:00+00:00", "zone": "Europe/London"},
        "code-unsent": {"body_name": own},
        "browser-disowned": {"person": "U0GP", "body": "B0", "by_email": True},
        "address-asked": {"change": "A1", "state": "asked", "person": "U0GP", "by": "U0AHP", "email": own},
        "address-check": {"state": "waiting", "body": "B0", "person": "U0GP", "by": "U0AHP", "email": own},
        "deputy-shut-out": {"deputy": "U0GP", "member": "U0LEAD"},
        "address-check-news": {"state": "refused", "person": "U0GP", "answered_by": "U0LEAD", "body_name": own},
        "address-answered": {"state": "agreed", "person": "U0GP", "by": "U0AHP", "email": own, "successor": own},
        "address-changed": {"person": "U0GP", "how": "changed", "by": ["U0AHP", "U0LEAD"]},
        "address-ended": {"person": "U0GP", "how": "changed", "by": ["U0AHP", "U0LEAD"], "body_name": own},
        "address-given": {"person": "U0GP", "how": "changed", "by": ["U0AHP", "U0LEAD"]},
        "handover-answered": {"handover": "H1", "state": "agreed", "person": "U0GP", "answered_by": "U0AHP"},
        "consensus-receipt": {"statement": "S000000001"},
        "concern-raised": {"statement": "S000000001"},
        "statement-receipt": {"statement": "S000000002"},
        "statement-shared": {"statement": "S000000002"},
        "comment": {"comment": "K1"},
        "casting-given": {"by": "U0LEAD", "choice": "for"},
        "quorum-warning": {"can_remind": True},
        "vote-opened": {"by": "U0LEAD"},
        "ratification-notice": {"meeting": "M0", "held_at": "2026-12-10T14:00:00+00:00", "item": 4},
        "not-ratified": {"held_at": "2026-12-10T14:00:00+00:00", "chair": "U0LEAD"},
        "vote-recorded": {"ballot": "7Q3F-2K"},
        "recorded-receipt": {"ballot": "7Q3F-2K", "choice": "for"},
        "result-corrected": {"stage": "corrected", "was": "carried", "is_spending": True},
        "vote-objected": {"ballot": "7Q3F-2K", "voided": True},
        "counted": {"meeting": "M0", "by": "U0LEAD"},
        "count-denied": {"person": "U0DENTAL", "seat": "gp", "said": "agreeing", "words": own},
        "appointed": {**joining(own), "votes": [[own, "2026-12-01T17:00:00+00:00"]], "by": "U0LEAD", "agreed": own},
        "body-joined": {**joining(own), "chair": "U0LEAD", "votes": True},
        "interest-suggestion": {"interest": "I1", "organisation": own, "kind": "indirect", "seat": "gp", "own": False},
        "check-members": {"body_name": own, "body_id": "B0"},
        "check-records": {"body_name": own, "body_id": "B0", "organisations": [own], "items": [["2026-12-01", own]]},
        "confirmation-prompt": {**yearly, "confirms": "membership"},
        "confirmations-missing": {**yearly, "confirms": "declarations", "people": ["U0AHP", own]},
        "publishing-started": {"body": "B0", "body_name": own, "by": "U0LEAD"},
        "publication-notice": {
            "body": "B0",
            "body_name": own,
            "count": 2,
        },
        "details-withheld": {"body_name": own, "key": "cluster", "person": "U0AHP"},
        "member-stops": {"body": own, "person": "U0AHP"},
        "channel-alert": {"body_name": own, "key": "cluster", "why": "archived"},
        "item-ruling": item,
        "duty-said": duty_briefs.told(own),
        "task-waits": duty_briefs.told(own, needs_deputy="B0"),
        "task-reminder": duty_briefs.told(own, task="B0:peer-review:2026-12-16"),
        "abstention-asked": {
            "conflict": "C9",
            "title": own,
            "by": "U0LEAD",
            "person": "U0GP",
            "reason": own,
            "clause": "3.2.7",
            "mine": True,
        },
        "earlier-ruling": {**item, "ruling": "send-alternate", "by": "U0LEAD", "ruled_at": "2026-11-24T09:00:00+00:00"},
        "item-ruled": {**item, "ruling": "speak", "by": "U0LEAD"},
        **acting_briefs.data(own),
    }


def joining(own: str) -> dict[str, object]:
    """Return the fields shared by the messages about joining a body."""
    ahead = "2027-01-14T14:00:00+00:00"
    return {"body_name": own, "body_id": "B0", "title": own, "since": "2026-12-01", "meeting": ahead}


def needing_stand_in(own: str):
    reader = b.reader("lead", is_chair=True, recused=True)
    return b.opened(title=own, reader=reader, stand_in=StandIn(is_needed=True, candidates=("U0DENTAL", "U0GP")))


def messages(own: str):
    """Yield (name, message) for every kind of message, for a decision in each state."""
    payloads = data(own)
    for state, brief in zip(("open", "closed", "withdrawn"), decisions(own), strict=True):
        for kind, render in RENDER.items():
            message = render(brief, payloads.get(kind, {}), SAY)
            if message is not None:
                yield f"{kind} ({state})", message
    unsigned = b.closed(
        title=own, signing=SigningBrief(unsigned=Naming(body=own, people=("U0LEAD",))), reader=b.reader("lead")
    )
    yield "signatory-missing (unsigned)", RENDER["signatory-missing"](unsigned, {}, SAY)
    withdrawal = Withdrawal(at=b.CLOSES, by="U0LEAD", reason=own, is_unsigned=True, had_effect=False)
    mistaken = vary(decisions(own)[2], withdrawal=withdrawal, corrected_as="cluster-2026-4")
    yield "urgent-decided (withdrawn action)", RENDER["urgent-decided"](mistaken, {}, SAY)
    for kind in ("refusal", "private-answer", "welcome"):
        message = RENDER[kind](None, {**payloads.get(kind, {}), "body": own}, SAY)
        assert message is not None
        yield f"{kind} (no decision)", message
    yield "restore-check (waiting)", RENDER["restore-check"](b.closed(title=own, hold=Hold.RESTORED), {}, SAY)
    yield "stand-in-request (needed)", RENDER["stand-in-request"](needing_stand_in(own), {}, SAY)
    named = b.opened(title=own, reader=b.reader(), stand_in=StandIn(is_needed=True, person=b.reader().person.id))
    yield "vote-stand-in (named)", RENDER["vote-stand-in"](named, {}, SAY)
    yield from vote_briefs.messages(own, SAY)
    yield "register", register([line(own), line(own, amount_pence=None)] * 20, SAY)
    yield from result_briefs.messages(own)
    yield "register of nothing", register([], SAY)
    yield from acting_briefs.messages(own)
    yield from duty_briefs.messages(own)
    yield from away_briefs.messages(own)


def line(own: str, **changes) -> RegisterLine:
    default = RegisterLine(
        decision=b.decision(title=own),
        body=b.body(name=own),
        class_title=b.terms().classes["financial"].title,
        amount_pence=1_250_000,
        opened_at=b.OPENED,
        outcome=None,
    )
    return vary(default, **changes)


def views(own: str):
    """Yield (name, view) for every form and page."""
    running, over, withdrawn = decisions(own)
    asking = (pages.needed,)
    for render in (*asking, forms.decline_signature, forms.withdraw, pages.explanation):
        for state, brief in (("open", running), ("closed", over), ("withdrawn", withdrawn)):
            yield f"{render.__name__} ({state})", render(brief, SAY)
    outsider = dataclasses.replace(running, reader=b.reader("finance", attendee="finance", owes=False))
    for render in asking:
        yield f"{render.__name__} (in attendance)", render(outsider, SAY)
    for ratified in (True, False):
        yield f"ratify {ratified}", forms.ratify(over, SAY, ratified=ratified)
        for noted in (True, False):
            meeting = b.asked(noted=noted)
            yield f"ratify {ratified}, {noted}", forms.ratify(over, SAY, ratified=ratified, asked=meeting)
    when = datetime(2026, 12, 3, 14, tzinfo=UTC)
    listed = (
        Business(id="D1", title=own, ref="cluster-2026-1"),
        Business(id="I1", title=own, number="4", held_at=when),
    )
    lists = dict.fromkeys(("to_bar", "to_hide", "to_withdraw", "to_doubt"), listed)
    questions = LossQuestions(
        body="B1", since=when, zone="Europe/London", in_confidence=lists["to_hide"], kept_out=CHOICES, **lists
    )
    yield "accepting a loss", render_questions(questions, {}, SAY)
    yield "paused", render_pause_page(Pause(since=when, zone="Europe/London", own_body="B1", feeds=("", "B1")), SAY)
    yield "stand-in", stand_ins.render_form(needing_stand_in(own), SAY)
    yield from result_briefs.views(own)
    allowed = {"may_open": Finding(code="in-order", met=True), "earliest": b.CLOSES, "zone": "Europe/London"}
    opening = OpeningBrief(body=b.body(name=own), terms=b.terms(), kept_out=CHOICES, **allowed)
    yield "opening", opening_views.opening([opening], SAY)
    refused = dataclasses.replace(opening, body=b.body(id="B1", name=own), may_open=NO_VOTE)
    entered = {"class": "planned", "title": own, "text": own, "amount": own, "plan_line": own, "body": "B1"}
    past = Finding(code="deadline-past", met=False, facts={"now": b.OPENED.isoformat()})
    yield (
        "opening, half filled in",
        opening_views.opening([opening, refused], SAY, entered=entered, errors={"date": past}),
    )
    yield "opening, more options", opening_views.opening([opening], SAY, entered={MORE: "yes"})
    yield "chair's action", opening_views.opening([opening], SAY, form_of="urgent")
    checked = ActionChecked(
        request="r1", person="U0LEAD", form={}, title=own, amount_pence=240_000, is_held=False, needs_signature=True,
        signatories=(own,), withdraws="cluster-2026-2",
    )  # fmt: skip
    yield "chair's action, check", render_check(checked, SAY, about="r1")
    yield from decision_briefs.views(opening, own)
    yield from form_briefs.views(opening, own)
    yield "opening, not allowed", opening_views.opening([refused], SAY)
    yield from acting_briefs.forms(own)
    yield "receipt", pages_views.receipt(SAY.say("disclosed-done"), SAY)
    yield "refusal", pages_views.refusal(NO_VOTE, b.terms(), SAY)
    yield "not found", pages_views.not_found(SAY)
    yield "nothing to open", pages_views.nothing_to_open(SAY)
    search = Search(body="B0", words=own[:100], after="D0")
    log = DecisionLog(search=search, body=b.body(name=own), lines=(line(own),) * 10, has_more=True, years=(2026,))
    yield "rules applied", render_readings(b.closed(title=own), SAY)
    yield "decision log", log_views.render_modal(log, SAY)
    yield from duty_briefs.views(own)
    yield from interest_briefs.views(own)
    yield from interest_briefs.publication_views(own)
    yield from vote_briefs.views(own, SAY)
    yield from away_briefs.views(own)
    yield from action_briefs.views(own)


def lines(own: str) -> list[str]:
    """Return the lines of the command-line explanation for the decision in each state."""
    return [
        text
        for brief in decisions(own)
        for text in explanation_lines(
            Explanation(brief=brief, outcome=brief.outcome, announced_equals_replay=True), SAY
        )
    ]
