"""Follows each decision through the log, and recounts it from its votes and the terms it was opened under."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Mapping
from typing import Any

from bot.evidence.verifier.absences import Absences
from bot.evidence.verifier.corrections import RECOUNTED, STRUCK_OUT, Corrections
from bot.evidence.verifier.costs import fits_cost, logged_cost, under_cost
from bot.evidence.verifier.counting import Ended, certain
from bot.evidence.verifier.doubts import TooManyDoubtsError, decided
from bot.evidence.verifier.limits import Zipped
from bot.evidence.verifier.log import sha256
from bot.evidence.verifier.people import Count
from bot.evidence.verifier.rescissions import Rescissions
from bot.evidence.verifier.terms import Terms
from bot.evidence.verifier.unnamed import FIGURES
from bot.evidence.verifier.write_ups import WriteUps

CAST = ("slack:ballot:cast", "slack:ballot:recorded")
RESTORED = "slack:vote:restored"
DEPARTURES, COPIED = "slack:decision:departures", "slack:ballot:copied"
CASTING_ENDS = {
    "slack:casting:declined": "declined",
    "clock:casting:lapsed": "lapsed",
    "clock:casting:no-voter": "no-voter",
}
"""The log entries that end a tie without a casting vote."""
TO_CONFIRM = ("slack:entry:to-confirm", "slack:casting:recorded")
"""The log entries that a second person has to confirm."""
UNREADABLE = (KeyError, TypeError, ValueError, IndexError, AttributeError, StopIteration, RecursionError)
"""The exceptions that a recount raises when a fact is missing or malformed."""
ID_LENGTH = 200
"""Far longer than any decision's ID."""
SECRET, DOUBTS = "the votes are not in this file", "too much was never said or ruled on"
NO_ATTENDANCE, OTHER_TERMS = "the log does not say who was at the meeting", "the meeting had other terms"
NO_RULING = "an interest in it had no ruling at the meeting"
NO_RECORD = "the decision was not counted again as one that awaited ratification"


class Decisions:
    """Tracks and recounts the decisions in a log.

    By reason, `uncounted` has the number not recounted, and `skipped` those whose ratification was not.
    """

    def __init__(self, texts: Mapping[str, str], terms: Mapping[str, Any], electorates: Any, records: Any) -> None:
        """Start with no decisions. `records` has the attendance and recusals that older releases did not log."""
        self.texts, self.documents, self.read = texts, terms, dict[str, Terms]()
        self.electorates = Zipped((str(row.get("decision"))[:ID_LENGTH], row.get("electorate")) for row in electorates)
        self.records = Zipped((str(row.get("decision"))[:ID_LENGTH], row.get("record")) for row in records)
        self.open: dict[str, Any] = {}
        self.closed: dict[str, Any] = {}
        self.authors: dict[str, set[str]] = {}
        self.motions: dict[str, Any] = {}
        self.absences, self.corrections = Absences(), Corrections()
        self.write_ups, self.rescissions = WriteUps(), Rescissions()
        self.problems: list[str] = []
        self.uncounted: Counter[str] = Counter()
        self.skipped: dict[str, list[str]] = {}
        self.counted = self.ratified = self.from_outside = self.void = self.lapsed = 0

    def add(self, said: Any) -> None:
        """Process the next log entry."""
        kind, data = said["type"], said["data"]
        ident = data.get("decision")
        self.absences.add(kind, data)
        self.corrections.add(said)
        self.rescissions.add(kind, ident, data)
        if not (ident in self.closed and self.corrections.covers(said) and self.follow_correction(kind, ident, said)):
            self.follow(kind, ident, said)

    def follow(self, kind: str, ident: str, said: Any) -> None:
        data = said["data"]
        self.follow_entry(kind, ident, said)
        self.follow_count(kind, ident, data)
        self.follow_report(kind, ident, data)
        self.follow_stand_in(kind, ident, data)
        self.follow_restoring(kind, self.open.get(ident), data)
        self.follow_departures(kind, ident, said)
        self.follow_withdrawal(kind, ident)
        self.follow_signature(kind, ident)
        self.problems += self.write_ups.add(
            kind, said, is_corrected=ident in self.closed and self.corrections.covers(said)
        )
        if kind == "slack:decision:opened":
            self.open[ident] = {"opened": data, "ballots": {}, "report": data.get("report")}
            self.electorate(ident, data)
        elif kind in CAST and ident in self.open:
            self.open[ident]["ballots"][data.get("ballot")] = {"of": said["actor"]["user"], **data}
        elif kind == "slack:vote:opened" and ident in self.open:
            self.open[ident]["called"] = "closes_at" in data
        elif kind == "clock:decision:closed":
            known = self.open.get(ident)
            self.close(ident, data)
            if known and known["opened"].get("channel") == "remote":
                cast = [known["ballots"].get(ballot, {}) for ballot in data["ballots"]]
                self.absences.voted({vote.get("seat", vote.get("of_seat")) for vote in cast})
        elif kind in (*CAST, RESTORED, RECOUNTED, STRUCK_OUT, "slack:decision:withdrawn") and ident in self.closed:
            self.problems.append(f"{self.closed[ident]['ref']}: something was entered after it had closed.")
        elif kind == "slack:casting:given":
            self.cast(ident)
        elif kind in CASTING_ENDS and ident in self.closed:
            self.end_tie(self.closed[ident], CASTING_ENDS[kind], data)
        elif kind == "slack:ratification:recorded" and ident in self.closed:
            self.ratify(self.closed[ident], data)

    def follow_restoring(self, kind: str, known: Any, data: Any) -> None:
        """Make a ballot that counts again its seat's latest, unless its voter has changed it since."""
        if kind != RESTORED or known is None:
            return
        ballots = known["ballots"]
        last = {entry.get("of"): ballot for ballot, entry in ballots.items() if entry.get("stands") is not False}
        if data["vote"] in last.values():
            ballots[data["vote"]] = ballots.pop(data["vote"])

    def terms(self, mark: str) -> Terms:
        """Return the terms with this hash. Raises KeyError if they are not in the bundle."""
        if mark not in self.read:
            self.read[mark] = Terms(self.documents[mark])
        return self.read[mark]

    def electorate(self, ident: str, opened: Any) -> None:
        """Check a decision's listed electorate against the hash in its opening entry."""
        listed = self.electorates.get(ident)
        written = json.dumps(listed, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
        if listed is None or sha256(written.encode()) != opened.get("electorate_sha"):
            self.problems.append(f"{opened.get('ref')}: who could vote is not what the log stands for.")

    def close(self, ident: str, data: Any) -> None:
        ref, known = data.get("ref"), self.open.pop(ident, None)
        if known is None:
            self.problems.append(f"{ref}: it was closed without being open.")
            return
        self.closed[ident] = {"ref": ref, "terms": known["opened"].get("terms")}
        self.closed[ident]["channel"] = known["opened"].get("channel")
        known["is_unconfirmed"] = ident in self.authors
        if known["opened"].get("channel") == "meeting":
            self.motions[ident] = known
        self.check_result(ident, known, data)

    def follow_correction(self, kind: str, ident: str, said: Any) -> bool:
        """Process an entry that is part of a correction. Return False if it also needs the usual checks."""
        data, closed, known = said["data"], self.closed[ident], self.motions.get(ident)
        if kind in ("slack:ratification:recorded", "slack:ratification:voided"):
            is_changed = "ratified" in data and data["ratified"] is not closed.get("ratified")
            if is_changed and self.corrections.is_own_answer(ident):  # A refusal is sent at once, so is never a slip.
                is_changed = closed.get("ratified") is False
            self.check_correction(closed, changes_result=is_changed, set_aside=set(), changes_own_votes=False)
        elif known and kind == "slack:ballot:recorded" and data.get("received") == "show-of-hands":
            known["ballots"][data["ballot"]] = data
            return True
        elif known and kind == RESTORED:
            self.follow_restoring(kind, known, data)
            return True
        elif kind == "slack:entry:confirmed":
            self.check_correction(closed, changes_result=True, set_aside=set(), changes_own_votes=False)
            return True
        elif known and kind == "slack:entry:hold-lifted" and self.corrections.is_own_slip(ident):
            self.authors.pop(ident, None)
            known["is_unconfirmed"] = False
        elif known and kind == "slack:count:recorded":
            known["unnamed"] = [data.get(choice) for choice in FIGURES]
            return True
        elif known and kind in (RECOUNTED, STRUCK_OUT):
            self.recount(ident, known, data)
            return True
        return False

    def recount(self, ident: str, known: Any, data: Any) -> None:
        """Check a motion's new result, or that it could be struck out, which leaves it none."""
        before, opened, is_struck = known["closed"], known["opened"], "result" not in data
        votes = {ballot: known["ballots"][ballot] for ballot in before["ballots"]}
        own = {ballot: vote["of"] for ballot, vote in votes.items() if vote.get("received") != "show-of-hands"}
        cost = data.get("amount_pence", opened.get("amount_pence")) or None
        record = json.loads(self.texts.get(data.get("record"), "{}"))
        lacks_cost = (data if "text_sha" in data else opened).get("lacks_cost")
        is_changed = data.get("result") != before["result"] or cost != (opened.get("amount_pence") or None)
        is_changed = is_changed or lacks_cost != opened.get("lacks_cost")
        self.check_correction(
            self.closed[ident],
            changes_result=is_changed and (bool(own) or not self.corrections.is_own_slip(ident)),
            set_aside={person for ballot, person in own.items() if ballot not in data.get("ballots", ())},
            changes_own_votes=bool(own) and (is_struck or "text_sha" in data or record.get("objections") is not None),
        )
        known["opened"] = {**opened, "amount_pence": cost, "class": data.get("class", opened.get("class"))}
        known["opened"]["lacks_cost"] = lacks_cost
        known["is_unconfirmed"] |= self.corrections.is_slip and ident in self.authors
        if not is_struck:
            self.counted -= bool(known.get("is_counted"))
            self.check_result(ident, known, data)

    def check_correction(self, closed: Any, **facts: Any) -> None:
        self.problems += [f"{closed['ref']}: {problem}." for problem in self.corrections.check(**facts)]

    def check_result(self, ident: str, known: Any, data: Any) -> None:
        ref, mark, known["closed"] = data.get("ref"), data.get("record"), data
        record = json.loads(self.texts[mark]) if mark in self.texts else None if mark else self.records.get(ident)
        if record is None:
            self.uncounted[SECRET] += 1
            return
        try:
            self.count(ident, record, known, data)
        except TooManyDoubtsError:
            self.uncounted[DOUBTS] += 1
        except UNREADABLE as error:
            self.problems.append(f"{ref}: it cannot be counted again ({type(error).__name__}: {error}).")
        else:
            self.counted += 1
            known["is_counted"] = True
            self.from_outside += not mark

    def count(self, ident: str, record: Any, known: Any, data: Any) -> None:
        """Recount a decision, and check its record's votes, vacancies and result against the log."""
        ref, terms = data["ref"], self.terms(known["opened"]["terms"])
        cast = {ballot: self.vote(entry) for ballot, entry in known["ballots"].items()}
        latest = {
            vote[0]: ballot for ballot, vote in cast.items() if known["ballots"][ballot].get("stands") is not False
        }
        votes = sorted((entry["seat"], entry["choice"], entry["capacity"]) for entry in record["ballots"])
        if record["objections"] is None and votes != sorted(cast[ballot] for ballot in data["ballots"]):
            self.problems.append(f"{ref}: the votes that were counted are not those in the log.")
        if not {*data["ballots"]} <= {*latest.values()}:
            self.problems.append(f"{ref}: a vote was counted that its member had changed.")
        if [(record.get("unnamed") or {}).get(field, 0) for field in FIGURES.values()] != known.get("unnamed", [0] * 3):
            self.problems.append(f"{ref}: the count without names is not the one in the log.")
        if not self.write_ups.agrees(ident, record, data["result"]):
            self.problems.append(f"{ref}: the record and the log disagree on how its meeting was called.")
        if (record.get("entry") not in (None, "without-notice")) != known["is_unconfirmed"]:
            self.problems.append(f"{ref}: the record and the log disagree on whether it had to be confirmed.")
        if record.get("vote_called", False) != known.get("called", False):
            self.problems.append(f"{ref}: the record and the log disagree on whether a vote was called.")
        self.problems += [f"{ref}: {problem}." for problem in self.rescissions.check(ident, terms, record)]
        self.void += len({*latest.values()} - {*data["ballots"]})
        members = {**dict(self.electorates[ident]), **known.get("reseated", {})}
        empty = {seat for seat, person in members.items() if not person}
        lapsed = {*record.get("lapsed", ())}
        if {*record["vacant"]} - {*record["doubled"]} - lapsed != empty:
            self.problems.append(f"{ref}: other seats were left out as vacant than were vacant.")
        if not self.absences.leave_out(terms, record):
            self.problems.append(f"{ref}: members were left out for what they missed, and the terms say otherwise.")
        self.lapsed += len(lapsed)
        self.check_stand_in(record, known, data)
        cost = self.check_cost(terms, record, known)
        ended = decided(terms, {**record, "rules_met": (), "rules_not_met": ()})  # They are answered after the close.
        logged = Ended(data["result"], frozenset(data["waiting_for"]), (data["for"], data["against"], data["abstain"]))
        if ended._replace(quorate=True) != logged:
            self.problems.append(f"{ref}: announced as {said(logged)}, but counted again it is {said(ended)}.")
        self.closed[ident] |= remember(terms, {**record, "cost_pence": cost}, ended)

    def check_cost(self, terms: Terms, record: Any, known: Any) -> int | None:
        """Check that a record has the cost that the log gives, and return that cost."""
        cost = logged_cost(terms, known["opened"], known.get("report"))
        is_marked_alike = bool(record.get("lacks_cost")) == bool(known["opened"].get("lacks_cost"))
        if not (is_marked_alike and fits_cost(terms, record, cost, is_reported=known.get("report") is not None)):
            self.problems.append(
                f"{known['closed']['ref']}: it was not counted under the rule for the cost in the log."
            )
        if bool(record.get("is_out_of_order")) != bool((known.get("report") or {}).get("out_of_order")):
            self.problems.append(f"{known['closed']['ref']}: the log disagrees on whether it could start as spending.")
        return cost

    def vote(self, data: Any) -> tuple[str, str, str]:
        """Return a ballot's seat, choice and capacity. The first releases logged the choice in clear."""
        choice = self.texts.get(data["choice"], data["choice"])
        return data.get("seat", data.get("of_seat")), choice, data.get("capacity", "self")

    def cast(self, ident: str) -> None:
        """Check that there was a tie for a logged casting vote to break."""
        known = self.closed.get(ident, {})
        if known.get("result", "tied") not in ("tied", "undetermined"):
            self.problems.append(f"{known['ref']}: a casting vote was given, and there was no tie.")
        if "casting_ended" in known:
            self.problems.append(f"{known['ref']}: a casting vote was given after the tie had ended without one.")

    def end_tie(self, known: Any, why: str, data: Any) -> None:
        """Check that there was a tie to end without a casting vote, and that the logged result follows."""
        ref = known["ref"]
        if known.get("result", "tied") not in ("tied", "undetermined") or "casting_ended" in known:
            self.problems.append(f"{ref}: a tie is said to have ended without a casting vote, and there was no tie.")
        elif "tie" in known:
            result = decided(self.terms(known["terms"]), {**known["tie"], "casting_ended": why}).result
            if result != data.get("result"):
                self.problems.append(f"{ref}: without a casting vote it is {result}, and not {data.get('result')}.")
        known["casting_ended"] = why

    def follow_withdrawal(self, kind: str, ident: str) -> None:
        """Check that only a chair's action was withdrawn after its close, and that nothing then approved it."""
        known = self.closed.get(ident, {})
        if kind == "slack:chairs-action:withdrawn":
            if known.get("channel") != "urgent" or known.get("is_answered") or "is_withdrawn" in known:
                self.problems.append(f"{known.get('ref', ident)}: it was withdrawn when it could not be.")
            known["is_withdrawn"] = True
        elif kind in ("slack:signature:given", "slack:ratification:recorded") and "is_withdrawn" in known:
            self.problems.append(f"{known['ref']}: it was signed or ratified after it had been withdrawn.")
        elif kind in ("slack:ratification:recorded", "slack:ratification:voided"):
            known["is_answered"] = kind.endswith("recorded")

    def follow_signature(self, kind: str, ident: str) -> None:
        """Check that no one signed for spending whose cost was not stated."""
        if (
            kind == "slack:signature:given"
            and ident in self.motions
            and self.motions[ident]["opened"].get("lacks_cost")
        ):
            self.problems.append(f"{self.closed[ident]['ref']}: it was signed, although its cost was not stated.")

    def follow_count(self, kind: str, ident: str, data: Any) -> None:
        """Remember the latest count without names on an open motion. Three zeros mean that it has none."""
        if kind == "slack:count:recorded" and ident in self.open:
            self.open[ident]["unnamed"] = [data.get(choice) for choice in FIGURES]

    def follow_report(self, kind: str, ident: str, data: Any) -> None:
        """Remember a member's standing report that an open decision involves spending."""
        if kind in ("slack:money:said", "slack:money:taken-back") and ident in self.open:
            self.open[ident]["report"] = data if kind == "slack:money:said" else None

    def follow_stand_in(self, kind: str, ident: str, data: Any) -> None:
        """Remember which member stands in for the Chair on an open vote."""
        if kind == "slack:stand-in:changed" and ident in self.open:
            self.open[ident]["stand_in"] = data

    def follow_departures(self, kind: str, ident: str, said: Any) -> None:
        """Remember who had left before a decision opened, and each ballot that counts again as a result."""
        if kind not in (DEPARTURES, COPIED):
            return
        data, is_corrected = said["data"], ident in self.motions and self.corrections.covers(said)
        known = self.motions[ident] if is_corrected else self.open.get(ident)
        if known is None:
            self.problems.append(
                f"{self.closed.get(ident, {}).get('ref')}: who could vote changed after it had closed."
            )
        elif kind == DEPARTURES:
            known |= {"reseated": data["seats"], "reseated_at": said["at"]}
        elif known.get("reseated_at") == said["at"] and data["original"] in known["ballots"]:
            original = known["ballots"][data["original"]]
            known["ballots"][data["ballot"]] = {**original, "seat": data["seat"], "stands": True}
        else:
            self.problems.append(
                f"{known['opened'].get('ref')}: a ballot was copied without a departure or an original."
            )

    def check_stand_in(self, record: Any, known: Any, data: Any) -> None:
        """Check that a record's stand-in was the last to be named, and that any vote in that seat was their own."""
        seat, named = record.get("quorum_stand_in"), known.get("stand_in", {})
        ballots = (known["ballots"][ballot] for ballot in data["ballots"])
        voters = {ballot["of"] for ballot in ballots if self.vote(ballot)[0] == seat}
        if seat and (seat != named.get("of_seat") or voters - {named.get("person")}):
            self.problems.append(f"{data['ref']}: the member who stood in for the Chair is not the one in the log.")

    def follow_entry(self, kind: str, ident: str, said: Any) -> None:
        """Check that a result was confirmed once, not by its author, and as the votes that were recorded give it."""
        if kind in TO_CONFIRM:
            self.authors.setdefault(ident, set()).add(said["data"].get("by") or said["actor"]["user"])
        if kind != "slack:entry:confirmed" or ident not in self.closed:
            return
        known, person, data = self.closed[ident], said["actor"]["user"], said["data"]
        if person in self.authors.pop(ident, {person}) and not self.corrections.is_settled(said):
            self.problems.append(f"{known['ref']}: it was not confirmed by a second person.")
        if data.get("result") not in (known.get("confirmed", data.get("result")), "undetermined"):
            self.problems.append(f"{known['ref']}: confirmed as {data.get('result')}, but it is {known['confirmed']}.")

    def ratify(self, known: Any, data: Any) -> None:
        """Check that the meeting that ratified a decision was quorate and carried it, under the terms then in force."""
        vote, known["ratified"] = data.get("vote"), data.get("ratified")
        if not data.get("ratified"):
            return
        if "secret_vote" in data:
            self.skipped.setdefault(SECRET, []).append(str(known["ref"]))
            return
        if vote is None or "record" not in known:
            self.skipped.setdefault(NO_ATTENDANCE if vote is None else NO_RECORD, []).append(str(known["ref"]))
            return
        try:
            terms, record = under_cost(self.terms(vote.get("terms") or known["terms"]), known["record"])
            names = {record["decision_class"], record["opened_as"]} - {""}
            ways = [certain(terms, at_meeting(terms, record, name, vote)) for name in names]
        except UNREADABLE:
            self.skipped.setdefault(OTHER_TERMS, []).append(str(known["ref"]))
            return
        details = (*vote.get("alternates", ()), *vote.get("proxies", ()))
        if vote.get("unruled") or any(entry["unruled"] for entry in details):
            self.skipped.setdefault(NO_RULING, []).append(str(known["ref"]))
        elif any(way.result != "carried" or not way.quorate for way in ways):
            self.problems.append(f"{known['ref']}: the meeting that is said to have ratified it could not, or did not.")
        else:
            self.ratified += 1


def remember(terms: Terms, record: Any, ended: Ended) -> dict[str, Any]:
    """Return what later entries about a closed decision are checked against."""
    known: dict[str, Any] = {"result": ended.result}
    if "confirmation" in ended.waiting:
        known["result"] = known["confirmed"] = decided(terms, {**record, "entry": None}).result
    if ended.result == "tied":
        known["tie"] = record
    if "ratification" in ended.waiting or ended.result in ("tied", "undetermined"):
        known["record"] = record
    return known


def at_meeting(terms: Terms, record: Any, kind: str, vote: Any) -> Any:
    """Build a decision's record as if it had been put to the meeting that was asked to ratify it."""
    acting = [*vote.get("acting", ())]
    choices = {
        **dict.fromkeys(vote.get("abstained", ()), "abstain"),
        **dict.fromkeys(vote.get("against", ()), "against"),
    }
    details = {alternate["seat"]: alternate for alternate in vote.get("alternates", ())}
    voteless = {seat for seat, alternate in details.items() if alternate["recused"] or alternate["attends"]}
    voters = [
        seat
        for seat in vote["present"]
        if seat in terms.voters and seat not in vote["recused"] and seat not in voteless
    ]
    ballots = [
        {"seat": seat, "choice": choices.get(seat, "for"), "capacity": "alternate" if seat in acting else "self"}
        for seat in voters
        if seat not in vote.get("not_voting", ())
    ]
    plain = {"notified": True, **dict.fromkeys(("cleared", "unruled", "recused", "unconfirmed", "attends"), False)}
    casting = vote["casting"] if vote.get("casting") and vote["casting"]["seat"] in vote["present"] else {}
    presiding = casting.get("seat", vote.get("presiding"))
    motion = {
        **record,
        **dict.fromkeys(("lacks_authority", "unsure", "seconds", "vouched", "unruled"), ()),
        **dict.fromkeys(("opened_at", "closes_at", "signed", "ratified", "decided_by")),
        **{name: vote.get(name, ()) for name in ("vacant", "doubled", "proxies", "officer_seats")},
        "recused": [*vote["recused"], *(seat for seat, alternate in details.items() if alternate["cleared"])],
        "decision_class": kind,
        "opened_as": "",
        "channel": "meeting",
        "attempt": 1,
        "vote_called": False,
        "entry": None,
        "unnamed": None,
        "present": [seat for seat in vote["present"] if seat not in acting],
        "alternates": [details.get(seat, {"seat": seat, **plain}) for seat in acting],
        "presiding": presiding or None,
        "stands_in": vote.get("stands_in", False) and presiding == vote.get("presiding"),
        "casting": casting.get("choice"),
        "had_quorum": vote.get("had_quorum", False),
        "lapsed": vote.get("lapsed", {}),
        "ballots": [{**ballot, "cast_at": None} for ballot in ballots],
        "objections": None,
    }
    # Releases up to 0.2.0 took a unanimous count for a consensus, and their answers lack `needs_majority`.
    silent = {*voters} - {ballot["seat"] for ballot in ballots} - Count(terms, motion).instructed
    return motion if vote.get("needs_majority") or silent else as_agreed(terms, motion)


def as_agreed(terms: Terms, motion: Any) -> Any:
    """Return a record as a consensus if all its ballots are in favour and no proxy is against."""
    count = Count(terms, motion)
    ballots, counted = [ballot for ballot in motion["ballots"] if ballot["seat"] not in count.instructed], count.lodged
    proxy_against = any(
        proxy["instruction"] == "against" and proxy["grantor"] in counted for proxy in motion["proxies"]
    )
    if proxy_against or any(ballot["choice"] != "for" for ballot in ballots):
        return motion
    has_consensus = terms.form.get("consensus") and not terms.classes[motion["decision_class"]].get("special")
    return {**motion, "ballots": [] if has_consensus else motion["ballots"], "objections": []}


def said(ended: Ended) -> str:
    """Describe an outcome and its vote counts for the report."""
    waits = f", waiting for {' and '.join(sorted(ended.waiting))}" if ended.waiting else ""
    return f"{ended.result}{waits} ({ended.votes[0]} for, {ended.votes[1]} against, {ended.votes[2]} abstained)"
