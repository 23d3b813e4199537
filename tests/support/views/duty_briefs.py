"""Sample data for each kind of duty that the views can render."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, date, datetime
from itertools import chain

from bot.rules.days.reminders import Ladder, RungKind
from bot.services.duties.committee_page import CommitteePage
from bot.services.duties.decision_duties import Awaited
from bot.services.duties.duty import Duty
from bot.services.duties.home import CommitteeSummary, Deputising, HomeBrief, HomeMeeting, HomeRole
from bot.services.duties.lists import BodyDuties, DutiesBrief, DutyLine, SaidLine
from bot.services.reminders.digests import DigestBrief, DigestLine
from bot.services.web.sign_in import Access
from bot.text import words
from bot.views.components.blocks import Block, Message
from bot.views.duties import committee_page, lists
from bot.views.duties import home as home_views
from bot.views.duties.digests import digest
from bot.views.duties.home import home
from bot.views.people import preferences, sign_in
from storage.facts import Meeting, Notices, Person, PersonKind
from storage.facts.addresses import Browser
from storage.facts.duties import DutyDone
from tests.support.services.duties.names import SETTLED_BY
from tests.support.views import briefs as b

WORDS = {"chair": "Lead", "alternate": "deputy"}
REVIEW = Duty(
    key="terms-review:2026-12-16", name="terms-review", body="B0", subject="", title="",
    due=datetime(2026, 12, 17, tzinfo=UTC), on=date(2026, 12, 16), clause="7.1", owners=("U0DEVELOPMENTMANAGER",),
    act="duty-done", ladder=Ladder(), zone="Europe/London", words=WORDS,
)  # fmt: skip
PAPERS = replace(
    REVIEW, key="papers:M0", name="papers", subject="M0", meeting="M0", held_at=datetime(2027, 1, 14, 14, tzinfo=UTC),
    act="meeting-agenda", clause="5.5",
)  # fmt: skip
VOTE = replace(
    REVIEW, key="vote:D0:gp", name="vote", subject="D0", decision="D0", ref="cluster-2026-3", title="Wound clinic",
    due=datetime(2026, 12, 16, 17, tzinfo=UTC), act="vote", clause="3.2.4", owners=("U0GP",),
)  # fmt: skip
ALTERNATE = replace(REVIEW, key="alternate:gp:U0GP", name="alternate", title="General Practice", act="name-alternate")
OWN = replace(REVIEW, key="peer-review:2026-12-16", name="own", title="Peer Review", clause="")
SIGNATURE = replace(
    VOTE, key="signature:D0", name="signature", act="sign", owners=("U0SIGNATORY",), on=date(2026, 12, 9),
    due=datetime(2026, 12, 10, tzinfo=UTC),
)  # fmt: skip
SAY = words("en")
DONE = DutyDone(
    team="T0", id="DD00000001", body="B0", key=OWN.key, name="own", title=OWN.title, due_on=date(2026, 12, 16),
    person="U0LEAD", note="", at=datetime(2026, 12, 1, tzinfo=UTC),
)  # fmt: skip


def line(owed: Duty = REVIEW, own: str = "Rhydfelin Cluster", *, late: bool = False, mine: bool = True) -> DutyLine:
    return DutyLine(owed=owed, body=b.body(name=own), late=late, mine=mine)


def waiting(act: str = "vote", title: str = "Wound clinic", **more: object) -> DutyLine:
    """Return a line for a duty that someone is already waiting on. The duty's name is derived from `act`."""
    name = next(name for name, acts in SETTLED_BY.items() if act in acts)
    conflict = b.to_rule(nature=title) if name == "rule-on-conflict" else None
    fields = {"name": name, "act": act, "title": title, "since": b.CLOSES, "to_rule": conflict, **more}
    return line(replace(VOTE, key=f"{act}:D0", **fields))


def page(*lines: DutyLine, **more: object) -> HomeBrief:
    """Return a Home page's brief that has only these duties."""
    default = {"bodies": (b.body(),)}
    return HomeBrief(person=None, duties=lines, **{**default, **more})


def brief(*lines: DutyLine, own: str = "Rhydfelin Cluster", runs: bool = True) -> DutiesBrief:
    of_body = BodyDuties(body=b.body(name=own), lines=lines, done=(SaidLine(done=replace(DONE, title=own)),))
    return DutiesBrief(mine=tuple(entry for entry in lines if entry.mine), bodies=(of_body,) if runs else ())


def told(own: str = "Peer Review", **more: object) -> dict[str, object]:
    """Return the data of a message saying that a duty was marked as done."""
    default = {"done": "DD00000001", "body": own, "name": "own", "title": own, "due_on": "2026-12-16", "words": WORDS}
    return {**default, "person": "U0DEVELOPMENTMANAGER", "note": own, **more}


def role(own: str = "Rhydfelin Cluster", *seats: str, **more: object) -> HomeRole:
    return HomeRole(body=b.body(name=own), terms=b.terms(), seats=seats, **more)


def meeting(its_role: HomeRole, **more: object) -> HomeMeeting:
    held = Meeting(
        team="T0",
        id="M0",
        body="B0",
        held_at=datetime(2027, 1, 18, 14, tzinfo=UTC),
        zone="Europe/London",
        kind="ordinary",
    )
    return HomeMeeting(meeting=held, role=its_role, **more)


def committee(own: str = "Rhydfelin Cluster", **more: object) -> CommitteeSummary:
    facts = {"next_meeting": meeting(role(own)).meeting, **more}
    return CommitteeSummary(body=b.body(name=own), zone="Europe/London", **facts)


def digest_line(owed: Duty = REVIEW, own: str = "Rhydfelin Cluster", *, yours: bool = True) -> DigestLine:
    kind = RungKind.OWNER if yours else RungKind.CHAIR
    return DigestLine(
        owed=owed, body=b.body(id=owed.body, name=own), zone=owed.zone, kind=kind, yours=yours, late=False
    )


def messages(own: str) -> Iterator[tuple[str, Message]]:
    lines = (digest_line(replace(VOTE, title=own), own), digest_line(replace(OWN, title=own), own))
    daily = DigestBrief(person="U0GP", day=date(2026, 12, 15), lines=lines)
    late = digest_line(replace(SIGNATURE, title=own), own, yours=False)
    yield "digest", digest(daily, SAY)
    yield "digest (weekly)", digest(replace(daily, day=date(2026, 12, 14), lines=(*lines, late), is_weekly=True), SAY)


def list_access_views(own: str) -> Iterator[tuple[str, Block]]:
    huw = Person(team="T1", id="X0DENTIST00", name=own, kind=PersonKind.OUTSIDE)
    facts = {"team": "T1", "person": huw.id, "digest": "", "seal": "", "made_at": b.CLOSES, "seen_at": b.CLOSES}
    browsers = tuple(Browser(id=ident, own_device=True, **facts) for ident in ("W1", "W2"))
    entry = Access(person=huw, email="huw@dental.example", browsers=browsers, zone="Europe/London")
    yield "own browsers", sign_in.render_own(entry, "W1", SAY)
    people = [entry, replace(entry, email="", browsers=())]
    yield "people on the web page", sign_in.render_people("B0", people, SAY, attaches_files=False)
    yield "people who get attachments", sign_in.render_people("B0", people, SAY, attaches_files=True)
    yield "change an address", sign_in.render_address_form("B0", entry, SAY)
    yield "give an address", sign_in.render_address_form("B0", replace(entry, email=""), SAY)
    yield "change own address", sign_in.render_own_form(SAY)
    yield "finish changing own address", sign_in.render_next_step(own, SAY)
    yield "move to Slack", sign_in.render_link_code("7Q3F-2KXM-90AB", SAY)


def views(own: str) -> Iterator[tuple[str, Block]]:
    for act in dict.fromkeys(chain(*SETTLED_BY.values())):
        yield f"home, {act}", home(page(waiting(act, own)), SAY)
        yield f"task, {act}", lists.render_page(lists.render_task(waiting(act, own), SAY), "B0:key", SAY)
    member, chair, secretary = role(own, "gp"), role(own, "lead"), role(own, offices=("secretariat",))
    votes = [replace(waiting(title=own), owed=replace(waiting(title=own).owed, key=f"vote:D{n}")) for n in range(8)]
    yield "home", home(page(*votes, roles=(member,), vote=b.opened(title=own), meetings=(meeting(member),)), SAY)
    now = meeting(chair, is_now=True, can_run=True)
    yield "home of the Chair", home(page(roles=(chair,), open_votes=(b.opened(title=own),), meetings=(now,)), SAY)
    overdue = (line(replace(SIGNATURE, title=own), own, late=True, mine=False),) * 4
    coming = (meeting(secretary, apologies=1, to_ratify=2),)
    yield "home of the secretary", home(page(roles=(secretary,), overdue=overdue, meetings=coming), SAY)
    deputy = role(own, deputises=(Deputising(member="U0GP", ends_at=b.CLOSES),))
    yield "home of a deputy", home(page(roles=(deputy,), names={"U0GP": own}), SAY)
    yield "home without a committee", home(page(bodies=()), SAY)
    summary = committee(own, without_minutes=(b.CLOSES,), overdue_signatures=1, overdue_tasks=7, vacancies=2)
    yield "home of twenty committees", home(page(roles=(secretary,), overdue=overdue, committees=(summary,) * 20), SAY)
    yield "your committees", committee_page.render_list((summary,) * 120, SAY)
    yield (
        "committee",
        committee_page.render_page(
            CommitteePage(summary=replace(summary, awaited=Awaited(unsigned=2)), open_votes=1), SAY
        ),
    )
    yield "admin", home_views.render_admin(SAY, is_officer=True)
    yield "settings", home_views.render_settings(SAY, has_page=True)
    yield from list_access_views(own)
    yield "notifications", preferences.page(Notices.ALL, SAY)
