"""Sample data for what accompanies a meeting: moves, shared views, invitations, absences and copies."""

import dataclasses
from datetime import date, timedelta

from bot.rules.calendar.notice import check_notice
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting_details import Around
from bot.services.meetings.apologies import Absent
from bot.services.meetings.rescheduling import MovingBrief
from bot.services.minutes.copies import Copying, Recipient
from storage.facts import Invitation, ItemKind, OfferState
from storage.facts.around_meetings import CopyWay, Moving, ViewShared
from tests.support.views import acting_briefs
from tests.support.views import briefs as b
from tests.support.views.meetings.meeting_briefs import HELD, MEETING, TERMS, decision, item, quorum

WAS = HELD - timedelta(days=3)


def around(own="Winter pressures", **changes):
    moved = Moving(team="T0", id="V1", meeting="M0", was=WAS, held=HELD, moved_by="U0LEAD", reason=own, at=b.OPENED)
    view = ViewShared(team="T0", id="W1", meeting="M0", item="I2", seat="gp", person="U0DENTAL", words=own, at=b.OPENED)
    invitation = Invitation(
        team="T0", id="N1", meeting="M0", item="I2", person="U0OPTOMETRY", invited_by="U0LEAD", at=b.OPENED
    )
    mandates = tuple(cover(state=OfferState.OFFERED) for cover in (acting_briefs.mandate, acting_briefs.proxy))
    absent = Absent(seat="lead", alternates=("U0ALTERNATE1",), accepted=False, proxy=True, view=True, mandates=mandates)
    default = Around(
        moved=(moved,),
        venue_changes=(dataclasses.replace(moved, was=HELD),),
        silent=("gp", "dental"),
        undeclared=("gp",),
        nothing=("pharmacy",),
        mine=("lead",),
        views=(view, dataclasses.replace(view, id="W2", item="")),
        invitations=(invitation,),
        absent={"lead": absent},
        chair_covered=False,
        copying=copies(own),
        may_move=True,
    )
    return dataclasses.replace(default, **changes)


def copies(own="Director of Finance", **changes):
    inside = Recipient(key="U0AHP", person="U0AHP", name="", email="", copied_at=HELD, way=CopyWay.HAND)
    outside = Recipient(key="C9", person="", name=own, email=own, copied_at=None, way=None)
    default = Copying(
        office="authorised-officers",
        clause="4.5",
        recipients=(inside, outside),
        due=date(2026, 12, 10),
        late=False,
    )
    return dataclasses.replace(default, **changes)


def with_around(made, **changes):
    return dataclasses.replace(made, around=around(**changes))


def move(own="Town hall", **changes):
    notice = check_notice(TERMS, kind="additional", given=b.OPENED, held=HELD)
    default = MovingBrief(
        meeting=MEETING,
        body=b.body(name=own),
        terms=TERMS,
        place=own,
        refusal=None,
        notice=notice,
        earliest=HELD.date(),
    )
    return dataclasses.replace(default, **changes)


def items_with_recusal(own):
    noting = ItemBrief(item=item("I7", ItemKind.NOTING, own), put=(), about=decision(own))
    matter = ItemBrief(item=item("I2", own=own), put=(), recused=("gp",), quorum=quorum(("lead", "gp")))
    return (matter, noting)
