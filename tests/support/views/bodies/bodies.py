import dataclasses

from bot.services.bodies.members import DoubleRole
from bot.services.briefs.setup import remarks_on
from bot.services.registers.release_checks import Cause
from bot.views.bodies import setup as founding
from bot.views.bodies.activation import confirm_sent, review
from bot.views.bodies.member_lists import listed, render_voters
from bot.views.bodies.setup import first_days, read_page
from bot.views.messages import RENDER
from bot.views.people import members
from tests.support.imports.ticks import read_ticked
from tests.support.views import briefs as b
from tests.support.views.bodies import listed as listed_helpers
from tests.support.views.body_briefs import DATA, NOW, PEOPLE, SAY, SHIPPED, brief, draft, membership


def views(own):
    """(name, view) of every form."""
    for source in DATA:
        for step in ("terms", "own_terms", "blanks", "people", "officers"):
            made = brief(own, source=source)
            drawn = founding.terms(made, SHIPPED, SAY) if step == "terms" else getattr(founding, step)(made, SAY)
            yield f"{step} ({source})", drawn
        for number in range(2, read_page(founding.blanks(made, SAY)).count + 1):
            yield f"blanks ({source}), page {number}", founding.blanks(made, SAY, number=number)
        yield (
            f"officers ({source}), in full",
            founding.officers(brief(own, source=source, outside={}), SAY, is_short=False),
        )
        yield f"first days ({source})", first_days(brief(own, source=source), SAY)
    change = brief(own, body="B0", holds_from="2026-12-01")
    yield "terms of a change", founding.terms(change, SHIPPED, SAY)
    yield "beginning", founding.beginning([draft(own), draft("")], SAY)
    yield "review", review(brief(own), remarks_on(draft(own)), SAY)
    yield "review of a change", review(dataclasses.replace(change, wanting={}), (), SAY)
    yield "review while it is looked through", review(brief(own), None, SAY)
    yield "discarded", founding.render_discarded(SAY)
    yield "all parts", founding.own_terms(brief(own), SAY, is_short=False)
    yield "officers, all in Slack", founding.officers(brief(own, outside={}), SAY)
    roster = read_ticked(listed_helpers.LIST, b.terms(), listed_helpers.FOLK, attends=["Signatory"], left_out=["Dentl"])
    yield "list", listed("D1", roster, b.terms(), SAY)
    yield "who votes", render_voters("D1", dataclasses.replace(roster, organisations=[own]), SAY, 1)
    yield "short details", founding.blanks(brief(own), SAY, is_short=True)
    yield "short dates", first_days(brief(own), SAY, is_short=True)
    yield "appointing", members.appointing(membership(own), SAY)
    case = DoubleRole(seat="member-1", person="U0GP", office=own, title=own, former="U0LEAD", former_name=own)
    yield "check members", members.render_check_form("B0", [case], SAY)
    yield "no members to check", members.render_check_form("B0", [], SAY)
    yield "people outside", members.keeping(membership(own), SAY)
    yield "which body", members.which_body([("B0", own), ("B1", own)], "members.appoint", SAY)
    yield "nothing to appoint", members.nothing_to_appoint(SAY)


def told(own):
    """The data of every message about a body, as the services write it."""
    body = {"body_name": own, "channel": "C0CLUSTER", "words": {"chair": "Lead"}, "zone": "Europe/London"}
    place = {
        "person": "U0DENTAL",
        "by": "U0LEAD",
        "title": own,
        "place": "dental",
        "since": "2026-12-01",
        "agreed": own,
    }
    asked = {
        "draft": "DRAFT00001", "change": False, "key": "blaenau", "terms": own, "blanks": [[own, own]],
        "seats": [[own, "U0LEAD"], [own, None]], "officers": [["secretariat", ["U0LEAD"]], ["signatory", []]],
        "holds_from": "2026-12-01", "agreed": own, "by": "U0SIGNATORY", "state": "submitted", "channel_name": own, "shared": True,
    }  # fmt: skip
    yield "activation-request", {**body, **asked}
    rules = {"written": DATA["cluster"], "fill": {"quorum": 4}, "outside": [["signatory", [[own, "ann@example.org"]]]]}
    yield "activation-request", {**body, **asked, **rules, "parent": own}
    yield "activation-request", {**body, **asked, "change": True}
    for state in ("activated", "open", "dropped"):
        yield "activation-request", {**body, **asked, "state": state, "answered_by": "U0LEAD"}
    for answered in ({"activated": True}, {"activated": False}, {"activated": False, "change": True}):
        yield "activation-answered", {**body, "by": "U0LEAD", **answered}
    for kind in ("body-live", "channel-back"):
        yield kind, body
    for kind in ("terms-coming", "terms-in-force"):
        yield kind, {**body, "holds_from": NOW.isoformat(), "agreed": own}
    for kind in ("appointed", "appointment-over"):
        yield kind, {**body, **place, "until": "2027-12-01"}
    yield "members-changed", {**body, **place, "ended": False}
    left = {**body, **place, "ended": True, "last_day": "2026-11-20", "has_left": True}
    yield from (("appointment-over", left), ("members-changed", left))
    yield "office-over", {**body, **place, "stays_as": own}
    yield "check-members", {**body, "body_id": "B0"}
    public = {"decisions": ["cluster-2026-1"], "items": [["2026-12-01", "4"], ["2026-12-01", ""]]}
    doubts = ({"organisations": [own], "voters": ["U0GP", "U0AHP"]}, {"signatories": ["U0GP"]}, public)
    yield from (("check-records", {**body, "body_id": "B0", **each}) for each in doubts)
    yield from (("not-appointed", {**body, **place, "why": why}) for why in ("fell", "no-place", "in-office", "undone"))
    told = [["reading", "3.1.1", own], ["part", "", "tie"], ["question", "2.2", own]]
    balances = [["cluster-2026-1", name, cause.value] for cause in Cause for name in (own, "")]
    yield "balances-changed", {**body, "changes": balances}
    yield "terms-offer", {**body, "body_id": "B0", "terms": own, "source": "cluster", "changes": told}
    yield "activation-request", {**body, **asked, "change": True, "changes": told}
    yield "members-changed", {**body, **place, "ended": False, "by_email": True}
    yield "address-entered", {**body, "by": "U0GP", "person": "U0AHP", "email": own}
    yield "seat-follows", {**body, **place, "of": own, "before": "U0GP"}
    change = {**body, **place, "handover": "HANDOVER01", "leaving": ["U0GP"], "leaves": False, "answered_by": "U0AHP"}
    for state, stays_as in (("asked", own), ("agreed", ""), ("fell", own)):
        succession = {"outgoing": "U0GP", "stays_as": stays_as, "is_stopgap": state == "asked", "waits": True}
        yield "handover-asked", {**change, "state": state, "succession": succession, "is_later": True}
    for state in ("asked", "agreed", "declined"):
        yield "handover-asked", {**change, "state": state}
    yield "handover-asked", {**change, "state": "asked", "leaves": True, "title": "", "place": "secretariat"}
    yield "handover-answered", {**change, "state": "declined", "since": "", "leaving": []}
    yield "members-changed", {**body, **place, "ended": True, "title": "", "place": "pooled-fund-managers"}
    for to, code in (
        ("U0DENTAL", "msg_too_long"),
        ("C0CLUSTER", "late"),
        ("C0CLUSTER", "not-drawn"),
        ("U0DENTAL", own),
    ):
        yield "message-alert", {**body, "to": to, "code": code, "number": "7f3a19bc"}
    for why in ("archived", "removed", "gone", "shared", "barred"):
        yield "channel-alert", {**body, "key": "blaenau", "why": why}
    yield "person-alert", {**body, "person": "U0DENTAL", "seats": [own]}
    yield "body-moved", {**body, "by": "U0LEAD"}


def messages(own):
    for kind, data in told(own):
        yield kind, RENDER[kind](None, data, SAY)
    yield "sent for approval", confirm_sent(PEOPLE, SAY)
    yield "card-direct", RENDER["card-direct"](b.opened(reader=b.reader(), title=own, body=b.body(name=own)), {}, SAY)
    yield "members", members.members([membership(own)] * 3, SAY)
    yield "no members", members.members([], SAY)
