"""Queries for signatures, meetings, ratifications, and records imported from before a body used Quorate."""

from dataclasses import replace
from datetime import datetime
from itertools import takewhile

from sqlalchemy import bindparam, delete, select, union_all

from storage import tables as t
from storage.facts import Meeting, Ratification, Signature
from storage.facts.base import table_of
from storage.facts.earlier import EarlierDecision
from storage.queries.mandates import MandateQueries

_s, _m, _r = table_of(Signature).c, table_of(Meeting).c, table_of(Ratification).c

_SELECT_SIGNATURE = Signature.select().where(_s.decision == bindparam("decision")).order_by(_s.number.desc())
_SELECT_RATIFICATIONS = Ratification.select().where(_r.decision == bindparam("decision")).order_by(_r.number)
_SELECT_BY_MEETING = Ratification.select().where(_r.meeting == bindparam("meeting")).order_by(_r.number)
_since_adopted = (_m.body == bindparam("body"), _m.earlier.is_(None))
_of_body = Meeting.select().where(*_since_adopted).order_by(_m.held_at, _m.id)
_SELECT_MEETINGS = _of_body
_SELECT_MEETINGS_AFTER = _of_body.where(_m.held_at > bindparam("after"))

_d = table_of(EarlierDecision).c
_SELECT_EARLIER_DECISIONS = (
    EarlierDecision.select().where(_d.body == bindparam("body")).order_by(_d.decided_on.desc(), _d.id)
)
_DELETE_EARLIER_DECISION = delete(table_of(EarlierDecision)).where(
    _d.team == bindparam("by_team"), _d.id == bindparam("by")
)
_SELECT_EARLIER_MEETINGS = (
    Meeting.select().where(_m.body == bindparam("body"), _m.earlier.is_not(None)).order_by(_m.held_at, _m.id)
)
_IMPORTED_TABLES = (t.EarlierDecisions, t.ActionPoints, t.Interests, t.Budgets)
_SELECT_IMPORT_MARKS = union_all(
    *(
        select(table.c.earlier).where(
            table.c.team == bindparam("team"), table.c.body == bindparam("body"), table.c.earlier.is_not(None)
        )
        for table in map(table_of, _IMPORTED_TABLES)
    )
)


def _drop_voided(rows: tuple[Ratification, ...]) -> tuple[Ratification, ...]:
    voided = {(row.decision, row.meeting): index for index, row in enumerate(rows) if row.voided_by}
    if not voided:
        return rows
    return tuple(row for index, row in enumerate(rows) if index > voided.get((row.decision, row.meeting), -1))


class OutcomeQueries(MandateQueries):
    """Transaction methods for signatures, meetings and ratifications."""

    def signature(self, decision: str) -> Signature | None:
        """Return the latest response from a signatory to a decision, whether a signature or a refusal."""
        latest = self._one(Signature, _SELECT_SIGNATURE, decision=decision)
        return None if latest is None or latest.voided_by else latest

    def signatures(self, decision: str) -> tuple[Signature, ...]:
        """Return the signatories' responses since a correction last made one void, oldest first."""
        responses = self._all(Signature, _SELECT_SIGNATURE, decision=decision)
        return tuple(takewhile(lambda response: not response.voided_by, responses))[::-1]

    def meeting(self, meeting: str) -> Meeting | None:
        return self.get(Meeting, meeting)

    def meetings(self, body: str, after: datetime | None = None) -> tuple[Meeting, ...]:
        """Return a body's meetings, except imported ones, earliest first. `after` limits them to later meetings."""
        if after is None or self._link.remembers:
            meetings = self._all(Meeting, _SELECT_MEETINGS, body=body)
            return meetings if after is None else tuple(meeting for meeting in meetings if meeting.held_at > after)
        return self._all(Meeting, _SELECT_MEETINGS_AFTER, body=body, after=after)

    def ratification(self, decision: str) -> Ratification | None:
        """Return a decision's latest ratification result, ignoring any that waits for a ruling."""
        answers = self._all(Ratification, _SELECT_RATIFICATIONS, decision=decision)
        latest = next((answer for answer in reversed(answers) if not answer.waits), None)
        if latest is None or not latest.voided_by:
            return latest
        return next((answer for answer in reversed(_drop_voided(answers)) if not answer.waits), None)

    def meeting_answers(self, decision: str) -> tuple[Ratification, ...]:
        """Return all of a decision's ratification results, oldest first, including any that waited for a ruling."""
        return _drop_voided(self._all(Ratification, _SELECT_RATIFICATIONS, decision=decision))

    def set_aside_answers(self, decision: str, meeting: str) -> tuple[Ratification, ...]:
        """Return the answers that a meeting gave but that decide nothing since a correction, earliest first."""
        rows = [
            row for row in self._all(Ratification, _SELECT_RATIFICATIONS, decision=decision) if row.meeting == meeting
        ]
        if not rows or rows[-1].vote is None:
            return ()
        latest: dict[datetime, Ratification] = {}
        for row, following in zip(rows, (*rows[1:], None), strict=True):
            is_removed = following is not None and following.vote is None
            if row.vote is not None and row.voided_by and not is_removed:
                latest[row.at] = replace(row, voided_by=None)
            elif row.vote is not None:
                latest.pop(row.at, None)
        return tuple(latest[at] for at in sorted(latest))

    def undecided_answer(self, decision: str, meeting: str) -> Ratification | None:
        """Return a meeting's latest answer that was set aside, if no answer has been recorded in its place."""
        rows = self._all(Ratification, _SELECT_RATIFICATIONS, decision=decision)
        is_open = bool(rows) and rows[-1].meeting == meeting and rows[-1].voided_by is not None
        return next(reversed(self.set_aside_answers(decision, meeting)), None) if is_open else None

    def answer_given_at(self, answer: Ratification) -> datetime:
        """Return when a ratification result was given. One that waited for a ruling was stored again after it."""
        rows = self._all(Ratification, _SELECT_RATIFICATIONS, decision=answer.decision)
        if any(row.meeting == answer.meeting and row.at == answer.at and row.voided_by and row.vote for row in rows):
            return answer.at  # It was once set aside, which stored it at the time when it was given.
        earlier = [row for row in reversed(rows) if row.meeting == answer.meeting and row.at < answer.at]
        last = max(earlier, key=lambda row: row.at, default=None)
        return last.at if last is not None and last.waits else answer.at

    def answered_by(self, meeting: str) -> tuple[Ratification, ...]:
        """Return all the ratification results that one meeting recorded."""
        return _drop_voided(self._all(Ratification, _SELECT_BY_MEETING, meeting=meeting))

    def correct_earlier_decision(self, decision: EarlierDecision) -> None:
        names = ("ref", "title", "decided_on", "result", "amount_pence", "earlier")
        self._update(EarlierDecision, decision.id, **{name: getattr(decision, name) for name in names})

    def delete_earlier_decision(self, decision: str) -> None:
        self._link.change(_DELETE_EARLIER_DECISION, by_team=self.team, by=decision)

    def earlier_decisions(self, body: str) -> tuple[EarlierDecision, ...]:
        """Return the imported decisions from before a body used Quorate, newest first."""
        return self._all(EarlierDecision, _SELECT_EARLIER_DECISIONS, body=body)

    def earlier_meetings(self, body: str) -> tuple[Meeting, ...]:
        """Return the meetings held before a body used Quorate, earliest first. `meetings` and `sittings` omit them."""
        return self._all(Meeting, _SELECT_EARLIER_MEETINGS, body=body)

    def earlier_marks(self, body: str) -> frozenset[str]:
        """Return the import markers (`earlier`) of a body's imported decisions, actions, interests and budgets."""
        return frozenset(mark for (mark,) in self._link.rows(_SELECT_IMPORT_MARKS, team=self.team, body=body))
