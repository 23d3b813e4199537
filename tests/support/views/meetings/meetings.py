import dataclasses

from bot.rules.facts.findings import Finding
from bot.services.briefs.meeting import OtherEntry, OwnEntry, OwnProxyVote
from bot.services.briefs.meeting_lists import NamedMeeting
from bot.views.meetings import attendance, closing
from bot.views.meetings import forms as meeting_forms
from bot.views.meetings import guests as inviting
from bot.views.meetings import pages as meeting_pages
from bot.views.messages import AT_MEETINGS
from bot.views.minutes import actions, minutes
from storage.facts import MinutesState
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from tests.support.views import briefs as b
from tests.support.views.kept_out import CHOICES
from tests.support.views.meetings import consoles, corrections
from tests.support.views.meetings.meeting_briefs import (
    DATA,
    NAMES,
    SAY,
    brief,
    called,
    calling,
    closed,
)

NO = Finding(code="may-not-call", clause="5.1", met=False, facts={"by": "gp", "kind": "additional", "who": ("chair",)})


def views(own):
    for state, made in (("called", called(own)), ("sitting", brief(own)), ("closed", closed(own))):
        call = NamedMeeting(brief=made, names=NAMES | {"U0ALTERNATE1": own})
        for form in (attendance.attendance, attendance.acting, attendance.preside):
            yield f"{form.__name__} {state}", form(call, SAY)
        yield f"add_item {state}", meeting_forms.add_item(made, SAY, kept_out=CHOICES)
        for name in ("stand_down", "correct"):
            yield f"{name} {state}", getattr(meeting_forms, name)(made, SAY)
        yield f"action {state}", actions.render_add(made, SAY)
        yield f"closing {state}", closing.closing(made, SAY)
        for page in (meeting_pages.not_in_progress, meeting_pages.agenda, minutes.minutes):
            yield f"{page.__name__} {state}", page(made, SAY)
        yield f"invite {state}", inviting.inviting(made, SAY)
        yield f"settle {state}", meeting_forms.settle(made, made.items[1], SAY)
    yield from consoles.views(own)
    yield from corrections.views(own, closed(own), SAY)
    yield (
        "call",
        meeting_forms.calling(calling(own), SAY, {"matters": own, "place": own, "date": "2026-12-03", "time": "14:00"}),
    )
    yield "call without notice", meeting_forms.calling(calling(own, notice=None, earliest=None, kind="ordinary"), SAY)
    yield "call refused", meeting_forms.calling(calling(own, refusal=NO, kinds=(), kind="", bodies=(b.body(),)), SAY)


def messages(own):
    for state, made in (("called", called(own)), ("sitting", brief(own)), ("closed", closed(own)), ("new", closed(own, MinutesState.NONE)), ("approved", closed(own, MinutesState.APPROVED))):  # fmt: skip
        for kind, draw in AT_MEETINGS.items():
            drawn = draw(made, DATA, SAY)
            if drawn is not None:
                yield f"{kind} ({state})", drawn
    votes = tuple(OwnProxyVote(entry=entry, answer="against") for entry in called(own).items[1:3])
    voted = dataclasses.replace(called(own), own_proxy_votes=votes)
    lodged = {"holder": "U0GP", "rest": "free"}
    yield "proxy-votes (own)", AT_MEETINGS["proxy-votes"](voted, lodged, SAY)
    votes = (dataclasses.replace(votes[1], former_title=own, is_unused=True),)
    renamed = dataclasses.replace(voted, own_proxy_votes=votes)
    yield "proxy-votes (renamed)", AT_MEETINGS["proxy-votes"](renamed, {**lodged, "is_agenda_changed": True}, SAY)
    yield "write-up-receipt (unused proxy vote)", AT_MEETINGS["write-up-receipt"](renamed, DATA, SAY)
    lodged |= {"by": "U0LEAD", "received": "e-mail", "received_on": "2026-11-24", "rest": "none"}
    yield "proxy-votes (lodged by an officer)", AT_MEETINGS["proxy-votes"](voted, lodged, SAY)
    *others, last = closed(own).items
    named = dataclasses.replace(last.item, authority_seat="gp", authority_person="U0GP", authority_recorded_by="U0LEAD")
    deferred = dataclasses.replace(closed(own), items=(*others, dataclasses.replace(last, item=named)))
    data = {"item": named.id, "member": "U0GP"}
    yield "authority-recorded", AT_MEETINGS["authority-recorded"](deferred, data, SAY)
    written_up = brief(own)
    entry = OwnEntry(decision=written_up.items[2].put[0].decision.id, by="U0LEAD", how="voted", choice="for")
    entries = (entry, dataclasses.replace(entry, for_seat="gp", objection="vote"))
    yield "write-up-receipt", AT_MEETINGS["write-up-receipt"](brief(own, own_entries=entries), DATA, SAY)
    held = brief(own).meeting
    approval = MeetingEntry(
        team="T1", id="E1", meeting=held.id, kind=EntryKind.MINUTES, about="M0", recorded_by="U0GP", at=held.held_at
    )
    waiting = brief(own, entries_to_confirm=(OtherEntry(entry=approval, minutes_of=held),))
    yield "write-up-request", AT_MEETINGS["write-up-request"](waiting, DATA, SAY)
    for ended in ("removed", "reassigned"):
        yield f"action-given ({ended})", actions.action_given(closed(own), {"action": "A1", "ended": ended}, SAY)
    yield "meetings", meeting_pages.meetings((called(own), brief(own), closed(own)), SAY)
    yield "no meetings", meeting_pages.meetings((), SAY)
