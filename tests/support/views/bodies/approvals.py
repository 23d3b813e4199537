"""Sample data for the second person's check of rules from an interview, and for the rules left to people."""

from bot.services.setup.activation import Difference
from bot.terms.interview.screen import Quote
from bot.terms.interview.terms import Check, Pair
from bot.views.bodies.activation import (
    Progress,
    compare_rules,
    render_approver_examples,
    render_differences,
    render_leavers,
    render_reason,
    render_rules,
)
from bot.views.messages import RENDER
from tests.support.views.body_briefs import SAY

QUESTION = "There are 12 voting members. 4 are present. Is the meeting quorate?"


def views(own):
    progress = Progress(draft="DRAFT00001", stamp="0123456789abcdef")
    checks = [Check(f"quorum-{number}", QUESTION, outcome=False) for number in range(9)]
    pairs = [
        Pair("quorum", "Quorum", (Quote("2.1", own), Quote("", own)), "5 members"),
        Pair("vote", "Majority", (), "More than half of the votes cast"),
        Pair("members", "Members", tuple(Quote(f"1.{number}", own) for number in range(12)), own),
    ]
    yield "examples", render_approver_examples(progress, checks, pairs[:2], SAY)
    difference = Difference(question=QUESTION, given="yes", expected="no")
    yield "differences", render_differences(progress, [difference], pairs[:1], SAY)
    yield "sentence and rule", render_rules(progress, pairs, [own, own], SAY)
    changes = compare_rules({"Quorum": "5 members"}, {"Quorum": "4 members", "Notice": "7 days"}, SAY)
    yield "changed rules", render_rules(progress, pairs[:2], [], SAY, changes)
    yield "roles removed", render_leavers(progress, [("gp", own, "U0GP"), ("signatory", "", "U0AHP")], SAY)
    yield "reason", render_reason(progress, SAY)


def messages(own):
    body = {"body_name": own, "channel": "C0CLUSTER", "by": "U0LEAD"}
    yield "rules-left", RENDER["rules-left"](None, {**body, "sentences": [own] * 30}, SAY)
    returned = {**body, "activated": False, "differences": [[QUESTION, "unsaid", "no"]]}
    yield "activation-answered (an example differs)", RENDER["activation-answered"](None, returned, SAY)
    returned = {**body, "activated": False, "reason": own}
    yield "activation-answered (with a reason)", RENDER["activation-answered"](None, returned, SAY)
    approved = {**body, "activated": True, "first_differences": [["U0LEAD", QUESTION, "yes", "no"]]}
    yield "activation-answered (a first attempt differed)", RENDER["activation-answered"](None, approved, SAY)
    request = {**body, "draft": "DRAFT00001", "state": "submitted", "interviewed": True, "change": True, "terms": own}
    request |= {"holds_from": "2026-12-01", "agreed": own, "broken_cases": [[QUESTION], [own]]}
    yield "activation-request (from an interview)", RENDER["activation-request"](None, request, SAY)
