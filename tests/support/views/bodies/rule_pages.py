"""Samples of "Your rules", its forms, and the request to confirm a rule. `own` is in every user-supplied field."""

from bot.rules.editing.edit import TOPICS, Written, edit_rule, list_questions
from bot.rules.terms.reading import read_terms
from bot.services.briefs.decision import UncheckedBrief
from bot.services.shared_writes.confirmations import HeldResult
from bot.terms.interview.documents.read import read_text
from bot.views.bodies import rule_changes
from bot.views.decisions import confirming
from tests.support.services.world import FILL
from tests.support.views import briefs as b
from tests.support.views.body_briefs import DATA, SAY, brief
from tests.support.views.handed_in import vary


def write_rules(own):
    answers = {"words": own[:1000], "applies": "spending", "clause": "9"}
    return edit_rule(Written(data=DATA["cluster"], fill=FILL, left=(own,)), "confirmed", answers)


def hold(own):
    written = write_rules(own)
    closed = b.closed(title=own, terms=read_terms(written.data, written.fill))
    held = HeldResult(decision=closed.decision, outcome=b.CARRIED, rules=closed.terms.unchecked)
    return vary(closed, unchecked=UncheckedBrief(to_confirm=(held,)))


def messages(own):
    held = hold(own)
    yield "confirmation-request (a rule)", confirming.render_rule_request(held, SAY)


def views(own):
    written, held = write_rules(own), hold(own)
    yield "your rules", rule_changes.render_page(brief(own), held.terms, SAY)
    for topic in TOPICS:
        yield topic, rule_changes.render_form("D1", topic, list_questions(written, topic), held.terms, SAY)
    yield "add a document", rule_changes.render_upload("D1", SAY, reads_files=True)
    document = read_text("1. Quorum\n1.1 The quorum is three.", own)
    yield "clauses", rule_changes.render_clauses([document], "quorum", SAY)
    yield "rule not met", confirming.render_reason_form(held, held.terms.unchecked, SAY)
