"""Who has a part in which business, worked out from the steps taken.

It reads what people submitted or answered, and whether that was accepted. From Quorate's reply it takes only what
identifies the business, and its dates. It reads no stored row and imports no rule, so it can disagree with both.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

MARKER = re.compile(r"zq\d+x")
"""The explorer puts a different marker in everything that it types."""
NEVER, DAY = datetime(9000, 1, 1, tzinfo=UTC), timedelta(days=1)
NAMED = "named"
_ZONE = ZoneInfo("Europe/London")
_KINDS = {"seat": "member", "attendee": "attendee", "office": "officer"}


@dataclass
class Post:
    """`place` is, for example, `seat:dental` or `office:secretariat`."""

    body: str
    place: str
    person: str
    begins: datetime
    ends: datetime = NEVER


@dataclass
class Cover:
    """A deputy for a period or, if `only` has its ID, for one vote or meeting. `NAMED` covers nothing yet."""

    body: str
    member: str
    person: str
    begins: datetime
    ends: datetime = NEVER
    only: str = ""
    is_accepted: bool = False
    is_answered: bool = False


@dataclass
class Meeting:
    body: str
    begins: datetime
    ends: datetime | None = None
    guests: set[str] = field(default_factory=set)


@dataclass
class Business:
    """A vote or an agenda item. `markers` are those in its confidential words."""

    id: str
    body: str
    author: str
    begins: datetime
    ends: datetime = NEVER
    meeting: str = ""
    is_confidential: bool = False
    markers: set[str] = field(default_factory=set)


@dataclass
class Interest:
    business: str
    person: str
    seat: str
    ruling: str = ""


class Parts:
    """Everyone's part now. `record` keeps it up to date."""

    def __init__(self, now: Callable[[], datetime]) -> None:
        self._now = now
        self.bodies: dict[str, str] = {}
        """The IDs of the supplied committees, by key."""
        self.meetings: dict[str, Meeting] = {}
        self.business: dict[str, Business] = {}
        self._posts: list[Post] = []
        self._numbered: dict[str, list[str]] = {}
        """Each committee's ordinary places, such as `seat:councillor-1`."""
        self._cover: dict[str, Cover] = {}
        self._interests: dict[str, Interest] = {}
        self._handovers: dict[str, Any] = {}
        self._public: set[str] = set()

    def list_posts(self, body: str) -> list[Post]:
        now = self._now()
        return [post for post in self._posts if post.body == body and post.begins <= now < post.ends]

    def map_kinds(self, body: str) -> dict[str, str]:
        """Return the kind of each person who has, had or will have a part in a committee."""
        now, cover = self._now(), self._list_cover(body)
        kinds = {entry.person: "former deputy" for entry in self._cover.values() if entry.body == body}
        kinds |= {
            post.person: "left" if post.ends <= now else "not started" for post in self._posts if post.body == body
        }
        kinds |= {entry.person: "future deputy" for entry in cover}
        cover = [entry for entry in cover if entry.begins <= now and entry.only != NAMED]
        kinds |= {entry.person: "deputy" for entry in cover}
        in_post = {post.person: _KINDS[post.place.partition(":")[0]] for post in self.list_posts(body)}
        kinds |= in_post | {entry.member: "away" for entry in cover}
        return kinds | {entry.person: "ruled out" for entry in self._list_ruled_out() if entry.person in in_post}

    def list_kinds(self, person: str) -> list[str]:
        return [kind for body in self.bodies.values() if (kind := self.map_kinds(body).get(person))]

    def list_participants(self, body: str) -> set[tuple[str, str]]:
        """Return each person who has a part in a committee, with the only vote that it is for, or else ""."""
        people = {post.person for post in self.list_posts(body)}
        people.update(*(meeting.guests for meeting in self.meetings.values() if meeting.body == body))
        deputies = {(entry.person, entry.only * (entry.only in self.business)) for entry in self._list_cover(body)}
        return {(person, "") for person in people} | deputies

    def has_part(self, recipient: str, body: str, decision: str | None) -> bool:
        """Return whether a recipient is a channel, or has a part in a committee or in this one of its votes."""
        return recipient[0] in "CG" or not self.list_participants(body).isdisjoint(
            {(recipient, ""), (recipient, decision)}
        )

    def has_just_declined(self, person: str) -> bool:
        """Return whether the last cover to end was a request to this person, which they had not accepted."""
        ended = [entry for entry in self._cover.values() if entry.ends <= self._now()]
        last = max(ended, key=lambda entry: entry.ends, default=None)
        return last is not None and last.person == person and not last.is_accepted

    def map_readers(self) -> dict[str, set[str]]:
        """Return who may read each marker that has only ever been confidential."""
        readers = defaultdict(set)
        for business in self.business.values():
            if markers := business.markers - self._public:
                people = self._list_readers(business)
                for marker in markers:
                    readers[marker] |= people
        return dict(readers)

    def note_public(self, markers: set[str]) -> None:
        """Take account of words that were posted in a channel before they were confidential."""
        self._public |= markers

    def _list_cover(self, body: str) -> list[Cover]:
        """Return the accepted cover that has not ended, and whose member has not left."""
        now, members = self._now(), {post.person for post in self.list_posts(body)}
        accepted = (entry for entry in self._cover.values() if entry.body == body and entry.is_accepted)
        return [entry for entry in accepted if now < entry.ends and entry.member in members]

    def _list_ruled_out(self) -> list[Interest]:
        return [entry for entry in self._interests.values() if entry.ruling in {"withdraw", "send-alternate"}]

    def _list_readers(self, business: Business) -> set[str]:
        rulings = [entry for entry in self._list_ruled_out() if entry.business == business.id]
        withdrawn = {entry.person for entry in rulings if entry.ruling == "withdraw"}
        replaced = {entry.person for entry in rulings} - withdrawn
        readers = {
            post.person
            for post in self.list_posts(business.body)
            if not post.place.startswith("attendee:") or post.person == business.author
        }
        readers |= {
            entry.person
            for entry in self._list_cover(business.body)
            if entry.member in replaced or (entry.member not in withdrawn and self._is_covering(entry, business))
        }
        readers |= {  # A vote that someone was asked to cast stays theirs to read, even if their member leaves.
            entry.person
            for entry in self._cover.values()
            if entry.only == business.id and entry.is_accepted and entry.ends == NEVER and entry.member not in withdrawn
        }
        return readers - {entry.person for entry in rulings}

    def _is_covering(self, cover: Cover, business: Business) -> bool:
        meetings = self._list_meetings_for(business)
        if cover.only:
            return self.business.get(cover.only) is business or cover.only in meetings
        is_during_vote = not business.meeting and cover.begins <= min(business.ends, self._now())
        return is_during_vote or any(
            cover.begins <= (meeting.ends or meeting.begins + DAY) and meeting.begins < cover.ends
            for meeting in meetings.values()
        )

    def _list_meetings_for(self, business: Business) -> dict[str, Meeting]:
        """Return its own meeting and, once that has started, the later ones to which it could be brought."""
        own = self.meetings.get(business.meeting)
        if own and not own.ends and own.begins > self._now():
            return {business.meeting: own}
        return {
            key: meeting
            for key, meeting in self.meetings.items()
            if meeting.body == business.body and (meeting.ends or NEVER) >= business.begins
        }

    def record(self, command: Any, reply: Any) -> None:
        """Take account of an accepted request. Classes are matched by name, so that older code can be explored."""
        while hasattr(command, "command"):
            command = command.command
        for record in (
            self._record_post,
            self._record_meeting,
            self._record_cover,
            self._record_cover_answer,
            self._record_words,
            self._record_action,
            self._record_interest,
        ):
            record(type(command).__name__, command, reply)

    def _record_post(self, name: str, command: Any, reply: Any) -> None:
        match name:
            case "AdoptBodies":
                for (entry, _), adopted in zip(command.bodies, reply, strict=True):
                    self.bodies[entry.key] = adopted.body
                    roles = [(seat["id"], seat.get("number", 0)) for seat in entry.terms["seats"]]
                    self._numbered[adopted.body] = [f"seat:{name}-{n + 1}" for name, size in roles for n in range(size)]
                    places = [(f"seat:{seat}", person) for seat, person in entry.seats.items()]
                    places += [(f"attendee:{place}", person) for place, person in entry.attendees.items()]
                    places += [(f"office:{key}", person) for key, group in entry.officers.items() for person in group]
                    self._posts += [Post(adopted.body, *place, self._now()) for place in places]
            case "Appoint" | "EndAppointment" if hasattr(reply, "handover"):
                self._handovers[reply.handover] = command
            case "AnswerHandover" if command.agree and command.handover in self._handovers:
                self.record(self._handovers.pop(command.handover), None)
            case "Appoint" | "EndAppointment":
                self._change_post(command, is_leaving=name == "EndAppointment")
                if (name, command.body, command.place) == ("Appoint", self.bodies["cluster"], "seat:lead"):
                    in_parent = replace(command, body=self.bodies["pcpg"], place="seat:cluster-lead", until="")
                    self._change_post(in_parent, is_leaving=False)  # The Lead sits on the planning group.

    def _change_post(self, command: Any, *, is_leaving: bool) -> None:
        since = self._read_first_day(command.since)
        if is_leaving and command.until:
            since = max(since, _read_last_day(command.until))
        if command.place.startswith("seat:") and self._is_meeting_under_way(command.body):
            since = max(since, _read_last_day(self._now().astimezone(_ZONE).date().isoformat()))
        if not is_leaving and command.place.startswith("role:"):
            command = replace(command, place=self._find_free_place(command.body, since))
        elif not is_leaving and command.place.startswith("seat:"):
            self._reseat_officer(command, since)
        for post in self._posts:
            is_affected = command.person in {"", post.person} if is_leaving else not post.place.startswith("office:")
            if (post.body, post.place) == (command.body, command.place) and is_affected and post.begins <= since:
                post.ends = min(post.ends, since)
        if not is_leaving:
            ends = min(_read_last_day(command.until), self._find_successors_start(command.body, command.place, since))
            self._posts.append(Post(command.body, command.place, command.person, since, ends))

    def _find_successors_start(self, body: str, place: str, since: datetime) -> datetime:
        """An interim member gives way to someone who was already appointed. Numbered seats have room for both."""
        if not place.startswith("seat:") or self._numbered.get(body):
            return NEVER
        starts = (post.begins for post in self._posts if (post.body, post.place) == (body, place))
        return min((begins for begins in starts if begins > since), default=NEVER)

    def _list_seated(self, body: str, moment: datetime) -> list[Post]:
        seats = (post for post in self._posts if post.body == body and post.place.startswith("seat:"))
        return [post for post in seats if post.begins <= moment < post.ends]

    def _find_free_place(self, body: str, moment: datetime) -> str:
        taken = {post.place for post in self._posts if post.body == body and moment < post.ends}
        return next((place for place in self._numbered.get(body, ()) if place not in taken), "")

    def _reseat_officer(self, command: Any, since: datetime) -> None:
        """A new officer gives up their old place. The outgoing one stays if there is room, unless they are leaving."""
        numbered, seated = self._numbered.get(command.body, ()), self._list_seated(command.body, since)
        if command.place in numbered:
            return
        given_up = [post for post in seated if numbered and post.person == command.person]
        for post in given_up:
            post.ends = since
        officer = next((post.person for post in seated if post.place == command.place), command.person)
        outgoing = getattr(command, "outgoing", "")
        if officer == command.person or outgoing == "leaves":
            return
        places = [outgoing] if outgoing.startswith("seat:") else []
        places += [post.place for post in given_up if post.place in numbered]
        places += [self._find_free_place(command.body, since), *(post.place for post in given_up)]
        if place := next(filter(None, places), ""):
            self._posts.append(Post(command.body, place, officer, since))

    def _is_meeting_under_way(self, body: str) -> bool:
        """While one is, a seat does not change hands until the next day."""
        started = (meeting for meeting in self.meetings.values() if meeting.body == body and meeting.ends == NEVER)
        return any(self._now() <= meeting.begins + timedelta(hours=18) for meeting in started)

    def _record_meeting(self, name: str, command: Any, reply: Any) -> None:
        if name == "CallMeeting":
            self.meetings[reply.meeting] = Meeting(command.body, datetime.fromisoformat(str(reply.held_at)))
        key = getattr(command, "meeting", "") or getattr(reply, "meeting", "")
        if not isinstance(key, str) or not (meeting := self.meetings.get(key)):
            return
        match name:
            case "MoveMeeting":
                meeting.begins = datetime.fromisoformat(str(reply.held_at))
            case "StartMeeting" | "Begin":
                meeting.begins, meeting.ends = min(meeting.begins, self._now()), NEVER
                self._record_deputies(key, getattr(command, "present", ()))
            case "TakeSeat":
                self._start_at_once(meeting.body, command.person)
            case "CloseMeeting" | "StandDown" if not getattr(reply, "missing", ()):
                meeting.ends = self._now()
            case "Invite" | "InviteGuest":
                meeting.guests.add(command.person)
            case "NoteActing":
                self._add_deputy_at(key, self._find_holder(meeting.body, command.seat), command.person)

    def _start_at_once(self, body: str, person: str) -> None:
        """Someone who is appointed to a vacancy at a meeting need not wait for the next day."""
        for post in self._posts:
            if (post.body, post.person) == (body, person) and post.begins <= self._now() + DAY:
                post.begins = min(post.begins, self._now())

    def _record_deputies(self, meeting: str, present: Collection[str]) -> None:
        """A deputy keeps a meeting that they attended, or that they were named for if their member stayed away."""
        body = self.meetings[meeting].body
        attending = {self._find_holder(body, seat) for seat in present}
        for cover in self._list_cover(body):
            if not cover.only and cover.begins <= self._now() and cover.member not in attending:
                self._add_deputy_at(meeting, cover.member, cover.person)
        for seat, _, deputy in (ticked.partition(":") for ticked in present):
            if deputy:
                self._add_deputy_at(meeting, self._find_holder(body, seat), deputy)

    def _add_deputy_at(self, meeting: str, member: str, person: str) -> None:
        cover = Cover(self.meetings[meeting].body, member, person, self._now(), only=meeting, is_accepted=True)
        self._cover[f"{meeting} {member} {person}"] = cover

    def _record_cover(self, name: str, command: Any, reply: Any) -> None:
        match name:
            case "ReportAbsence" if command.cover == "deputy":
                self._ask_deputy(reply.request, command, command.target.partition(":")[2])
            case "NameAlternate" if hasattr(reply, "mandate"):
                self._ask_deputy(
                    reply.mandate, command, {"meeting": command.meeting, NAMED: NAMED}.get(command.scope, "")
                )
            case "NominateAlternate" if vote := self.business.get(command.decision):
                self._add_cover(
                    reply.nomination, Cover(vote.body, command.act.person, command.person, self._now(), only=vote.id)
                )
            case "NameDeputy":
                for only in (NAMED, *command.votes):
                    self._ask_deputy("", command, only)
            case "RecordAbsence":
                period = self._read_first_day(command.first), _read_last_day(command.last)
                for deputy in self._list_named(command.body, command.member):
                    self._add_cover(reply.request, Cover(command.body, command.member, deputy, *period))

    def _record_cover_answer(self, name: str, command: Any, reply: Any) -> None:
        match name:
            case "AnswerMandate" | "AnswerNomination" if cover := self._find_cover(command, reply):
                for answered in (cover, *self._list_asked_with(cover)):
                    answered.is_accepted, answered.is_answered = command.accept, True
                    answered.begins = max(answered.begins, self._now())
            case "AnswerStanding" if command.only_when_away and (cover := self._find_cover(command, reply)):
                cover.only = NAMED
            case "ComeBack" if hasattr(reply, "asked"):
                pass  # During a meeting, coming back is only a request to the chair.
            case "EndMandate" | "CancelNomination" | "EndCoverAsOfficer" | "ComeBack":
                if cover := self._find_cover(command, reply):
                    cover.ends = self._now()

    def _list_asked_with(self, naming: Cover) -> list[Cover]:
        """Return the unanswered requests for single votes, which the answer to being named a deputy settles too."""
        return [
            cover
            for cover in self._cover.values()
            if naming.only == NAMED
            and (cover.body, cover.member, cover.person) == (naming.body, naming.member, naming.person)
            and cover.only in self.business
            and not (cover.is_answered or cover.is_accepted)
        ]

    def _find_cover(self, command: Any, reply: Any) -> Cover | None:
        """Return the cover that a button is about. If its form's reply gave no ID, match its people and its vote."""
        request = getattr(command, "mandate", "") or getattr(command, "nomination", "") or command.cover
        if request not in self._cover and getattr(reply, "kind", "") != "proxy":
            for key, cover in reversed(self._cover.items()):
                is_own = command.act.person in {cover.person, cover.member}
                is_same = cover.only == getattr(reply, "decision", NAMED) and cover.body == getattr(
                    reply, "body", cover.body
                )
                if (
                    key.startswith("#")
                    and is_own
                    and is_same
                    and cover.member == self._find_holder(cover.body, reply.seat)
                ):
                    self._cover[request] = self._cover.pop(key)
                    break
        return self._cover.get(request)

    def _ask_deputy(self, request: str, command: Any, only: str) -> None:
        member = self._find_holder(command.body, command.seat) or command.act.person
        cover = Cover(command.body, member, command.person, self._now(), only=only)
        if not only and getattr(command, "scope", "") != "standing":
            cover.begins, cover.ends = self._read_first_day(command.first), _read_last_day(command.last)
        self._add_cover(request, cover)

    def _add_cover(self, request: str, cover: Cover) -> None:
        """A named deputy needs no second acceptance."""
        cover.is_accepted = cover.person in self._list_named(cover.body, cover.member)
        key = request.rpartition(":")[2]
        self._cover[key if key and key not in self._cover else f"#{len(self._cover)}"] = cover

    def _list_named(self, body: str, member: str) -> list[str]:
        cover = (entry for entry in self._list_cover(body) if entry.member == member)
        return [entry.person for entry in cover if entry.only in {"", NAMED} and entry.ends == NEVER]

    def _record_words(self, name: str, command: Any, reply: Any) -> None:
        person, now = command.act.person, self._now()
        about = self._find_business(name, command)
        match name:
            case "CorrectDecision":
                self.record(command.form, reply)
            case "OpenDecision":
                key = getattr(reply, "decision", f"waiting {len(self.business)}")
                vote = Business(key, command.body, person, now, is_confidential=bool(command.confidential))
                self._add_words(vote, command.title, command.text)
            case "AddItem" if meeting := self.meetings.get(command.meeting):
                item = Business(
                    reply.item, meeting.body, person, now, NEVER, command.meeting, bool(command.confidential)
                )
                self._add_words(item, command.title, command.words)
            case "PutDecision" | "EditItem" | "AddPaper" | "UploadPaper" if about:
                self._add_words(about, command.title, getattr(command, "text", ""))
            case "KeepConfidential" if about and command.reason:
                about.is_confidential = True
            case "KeepConfidential" | "Disclose" if about:
                self._disclose([about])
            case "KeepConfidential" if not command.reason:  # Quorate added this item, for earlier business.
                markers = set(MARKER.findall(reply.title))
                self._disclose(business for business in self.business.values() if business.markers & markers)
            case "CloseDecision" | "CloseEarly" if about and hasattr(reply, "closed_at"):
                about.ends = now
        if name == "PutDecision" and about and hasattr(reply, "decision"):
            self.business[reply.decision] = about

    def _record_action(self, name: str, _command: Any, reply: Any) -> None:
        """The form for a chair's action is submitted first, and the action is taken once it has been checked."""
        waiting = [row for key, row in self.business.items() if key.startswith("waiting ")]
        if name == "TakeAction" and waiting and hasattr(reply, "decision"):
            self.business[reply.decision] = waiting[-1]

    def _find_business(self, name: str, command: Any) -> Business | None:
        about = self.business.get(getattr(command, "item", "") or getattr(command, "decision", ""))
        if about is not None or name != "PutDecision":
            return about
        markers = set(MARKER.findall(command.title))  # Quorate added this item, for business that was not finished.
        return next((business for business in self.business.values() if business.markers & markers), None)

    def _add_words(self, business: Business, *texts: str | None) -> None:
        if business.body in self.bodies.values():
            self.business[business.id] = business
        (business.markers if business.is_confidential else self._public).update(
            MARKER.findall(" ".join(filter(None, texts)))
        )

    def _disclose(self, disclosed: Iterable[Business]) -> None:
        for business in disclosed:
            business.is_confidential = False
            self._public |= business.markers

    def _record_interest(self, name: str, command: Any, reply: Any) -> None:
        match name:
            case "DeclareConflict" | "DeclareOnItem":
                about = getattr(command, "item", "") or command.decision
                self._interests[reply.conflict] = Interest(about, command.act.person, reply.seat)
            case "RecordInterest":
                self._interests[reply.conflict] = Interest(command.item, command.person, reply.seat, reply.ruling or "")
            case "RuleOnConflict" | "RuleOnItem" | "ChangeRuling" if command.conflict in self._interests:
                self._interests[command.conflict].ruling = command.ruling.value
            case "RuleOnConflict" | "RuleOnItem" | "ChangeRuling" if command.ruling.value != "withdraw":
                # The business has come back under a new ID, so this may relax any ruling on that member.
                for interest in self._list_ruled_out():
                    if interest.seat == reply.seat:
                        interest.ruling = command.ruling.value
            case "AnswerWithdrawal" if command.agree:
                self._interests.pop(command.conflict, None)

    def _find_holder(self, body: str, seat: str) -> str:
        return next((post.person for post in self.list_posts(body) if post.place == f"seat:{seat}"), "")

    def _read_first_day(self, day: str) -> datetime:
        return max(self._now(), datetime.fromisoformat(day).replace(tzinfo=_ZONE)) if day else self._now()


def _read_last_day(day: str) -> datetime:
    return datetime.fromisoformat(day).replace(tzinfo=_ZONE) + DAY if day else NEVER
