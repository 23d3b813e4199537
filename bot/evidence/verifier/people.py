"""Works out who counts in one decision: who was present, who could vote, and which votes are valid."""

from __future__ import annotations

from typing import Any

from bot.evidence.verifier.terms import Terms


class Count:
    """The seats and valid votes of one decision, derived from its logged `record` and the terms."""

    def __init__(self, terms: Terms, record: Any) -> None:
        self.terms, self.record = terms, record
        self.rules = {name: terms.form.get(name) or {} for name in ("alternates", "conflicts", "proxies", "vacancies")}
        self.tie = terms.form["tie"]
        self.vacant, self.barred = frozenset(record["vacant"]), frozenset(record["recused"])
        acting = [entry for entry in record["alternates"] if known(terms, entry)]
        most = self.rules["alternates"].get("at_most")
        self.acting = {entry["seat"]: entry for entry in (acting if most is None else acting[:most])}
        self.sent = frozenset(entry["seat"] for entry in record["alternates"])
        self.ruled_out = frozenset(entry["seat"] for entry in record["alternates"] if entry["recused"])
        self.cleared = frozenset(
            seat for seat, entry in self.acting.items() if entry["cleared"] and not entry["recused"]
        )
        self.only_on_ties = (record["presiding"] or terms.chair) if self.tie.get("only_vote") else None
        self.in_post = frozenset(terms.seats) - self.vacant
        self.recused = (self.barred - self.cleared) & self.in_post
        self.votes = {entry["seat"]: str(entry["choice"]) for entry in record["ballots"] if self.counts(entry)}
        self.voted = bool(self.votes)
        self.present = self.there()
        own = {entry["seat"] for entry in record["ballots"] if entry["capacity"] == "self" and self.counts(entry)}
        self.in_person = self.present - (frozenset(self.acting) - own)
        self.lodged = self.add_proxies(own)
        self.instructed = self.lodged & {proxy["grantor"] for proxy in record["proxies"] if proxy.get("binding")}
        self.able = self.able_to_vote()
        if self.rules["proxies"].get("counts_as_present"):
            self.present |= self.lodged
        self.base = self.entitled()
        if terms.by_organisation:
            self.votes = self.of_organisations()

    def late(self, ballot: Any) -> bool:
        closes, cast = self.record["closes_at"], ballot["cast_at"]
        return closes is not None and cast is not None and cast >= closes

    def in_right(self, ballot: Any) -> bool:
        """Return whether a ballot was cast by the member or by a recognised alternate."""
        return ballot["capacity"] == "self" or ballot["seat"] in self.acting

    def is_barred(self, ballot: Any) -> bool:
        """Return whether a ballot is barred by an interest of the member or of their alternate."""
        seat, own = ballot["seat"], ballot["capacity"] == "self"
        return (not own and seat in self.ruled_out) or (seat in self.barred and (own or seat not in self.cleared))

    def counts(self, ballot: Any, *, even_if_barred: bool = False) -> bool:
        """Return whether a ballot is valid."""
        seat = ballot["seat"]
        if seat not in self.terms.voters or seat in self.vacant or seat == self.only_on_ties:
            return False
        if (self.is_barred(ballot) and not even_if_barred) or not self.in_right(ballot) or self.late(ballot):
            return False
        reasons = self.terms.ballots.get("reasons") or ()
        if ballot["choice"] == "against" and "against" in reasons and seat in self.record.get("unreasoned", ()):
            return False
        attends = any(entry["attends"] for entry in self.record["alternates"] if entry["seat"] == seat)
        return ballot["capacity"] == "self" or (self.rules["alternates"].get("votes", True) and not attends)

    def there(self) -> frozenset[str]:
        """Return the seats that count as present, in person or through a recognised alternate."""
        stay = self.rules["conflicts"].get("counts_as_present", False)
        acting = frozenset(self.acting)
        seats = {
            ballot["seat"]
            for ballot in self.record["ballots"]
            if self.in_right(ballot) and not self.late(ballot) and (stay or not self.is_barred(ballot))
        }
        objecting = frozenset(self.record["objections"] or ())
        seats |= (objecting - self.sent) | (objecting & acting)
        if self.record["channel"] == "meeting":
            seats |= frozenset(self.record["present"]) - self.sent
            seats |= acting if stay else acting - self.ruled_out
        present = (frozenset(seats) & self.in_post) | frozenset(self.votes)
        if not self.rules["alternates"].get("counts_as_present", True):
            present -= acting
        return present if stay else present - self.recused

    def add_proxies(self, own: set[str]) -> frozenset[str]:
        """Add the valid proxy votes to `votes`, and return the seats that gave them.

        A binding vote gives way only to a member's `own` ballot, and needs no holder.
        """
        rule, carried, taken = self.rules["proxies"], dict[str, int](), dict[str, str]()
        limit, in_all = (rule.get("per_holder", 1), rule.get("at_most")) if rule else (0, 0)
        for proxy in self.record["proxies"]:
            seat, holder, binds = proxy["grantor"], proxy["holder"], proxy.get("binding")
            if seat in (own if binds else self.votes) or not self.may_lodge(proxy) or proxy["instruction"] is None:
                continue
            if (not holder or carried.get(holder, 0) < limit) and len(taken) != in_all:
                carried[holder] = carried.get(holder, 0) + 1
                taken[seat] = str(proxy["instruction"])
        self.votes.update(taken)
        return frozenset(taken)

    def may_lodge(self, proxy: Any) -> bool:
        seat, holder = proxy["grantor"], proxy["holder"]
        if seat not in self.terms.voters or seat in self.vacant or seat in self.barred or proxy["recused"]:
            return False
        is_absent = seat not in self.present - frozenset(self.record["vouched"])
        if proxy.get("binding"):
            return is_absent or seat in self.acting
        if self.rules["proxies"] and (holder == seat or holder not in self.terms.voters):
            return False
        return is_absent and seat not in self.acting

    def able_to_vote(self) -> frozenset[str]:
        """Return the seats or organisations whose vote someone taking part could cast, whether or not they did."""
        seats = {ballot["seat"] for ballot in self.record["ballots"] if self.counts({**ballot, "choice": "abstain"})}
        if self.record["channel"] == "meeting":
            stay = self.rules["conflicts"].get("stays_in_base", False)
            capacities = dict.fromkeys(self.record["present"], "self") | dict.fromkeys(self.sent, "alternate")
            for seat, capacity in capacities.items():
                trial = {"seat": seat, "choice": "abstain", "capacity": capacity, "cast_at": None}
                if self.counts(trial, even_if_barred=stay):
                    seats.add(seat)
            seats |= self.uncast_proxies()
        seats |= self.lodged
        if not self.terms.by_organisation:
            return frozenset(seats)
        return frozenset(home for seat in seats if (home := self.terms.home(seat)))

    def uncast_proxies(self) -> set[str]:
        """Return the seats whose free proxy was not cast, although its holder was there and within the limits."""
        rule, free = self.rules["proxies"], free_proxies(self.record)
        free -= {ballot["seat"] for ballot in self.record["ballots"]}
        held = {
            proxy["grantor"]: proxy["holder"] for proxy in self.record["proxies"] if proxy["grantor"] in self.lodged
        }
        for proxy in self.record["proxies"] if rule else ():
            is_full = [*held.values()].count(proxy["holder"]) >= rule.get("per_holder", 1)
            if proxy["grantor"] in free and self.may_lodge(proxy) and not is_full and len(held) != rule.get("at_most"):
                held[proxy["grantor"]] = proxy["holder"]
        return set(held) - self.lodged

    def entitled(self) -> frozenset[str]:
        """Return the seats or organisations that could have voted, which are the base for a share."""
        stay = self.rules["vacancies"].get("stay_in_base", False)
        seats = self.terms.voters if stay else self.terms.voters & self.in_post
        seats -= {self.only_on_ties}
        if not self.rules["conflicts"].get("stays_in_base", False):
            seats -= self.recused
        if not self.terms.by_organisation:
            return seats
        return frozenset(home for seat in seats if (home := self.terms.home(seat)))

    def of_organisations(self) -> dict[str, str]:
        """Return one vote per organisation: its lead's vote, or else its members' if they all agree."""
        votes: dict[str, str] = {}
        for home in {self.terms.home(seat) for seat in self.votes} - {None}:
            own = {seat: choice for seat, choice in self.votes.items() if self.terms.home(seat) == home}
            lead = own.get(self.terms.leads.get(home or "", ""))
            if lead or len(set(own.values())) == 1:
                votes[str(home)] = lead or next(iter(own.values()))
        return votes

    def sets(self) -> dict[str, frozenset[str]]:
        """Return every set that a condition can count, keyed by its name in the terms."""
        by = {name: frozenset(u for u, c in self.votes.items() if c == name) for name in ("for", "against", "abstain")}
        shrinks = self.rules["conflicts"].get("quorum_shrinks", False)
        seats, answered = frozenset(self.terms.seats), frozenset(self.votes)
        return {
            **by,
            "seats": seats,
            "in_post": self.in_post - self.recused if shrinks else self.in_post,
            "present": self.present,
            "in_person": self.in_person,
            "absent": self.in_post - self.present - self.recused,
            "recused": self.recused,
            "vacant": seats - self.in_post,
            "votes_cast": by["for"] | by["against"],
            "responded": answered,
            "votes_present": self.able,
            "silent": self.base - answered,
            "eligible": self.base,
            "entitled": self.terms.units,
            "standing_in": self.stands_in(),
            "quorum_stand_in": self.find_quorum_stand_in(),
            **{f"counts_in:{office}": frozenset({seat}) for office, seat in self.record.get("officer_seats", ())},
        }

    def find_quorum_stand_in(self) -> frozenset[str]:
        """Return the seat of the member who responded between meetings in place of a Chair who took no part."""
        chair = self.terms.chair
        has_chair = not self.present.isdisjoint({chair, dict(self.record.get("officer_seats", ())).get(chair)})
        if has_chair or self.record["channel"] != "remote" or not self.terms.form.get("stand_in"):
            return frozenset()
        return (self.in_person - self.barred) & {self.record.get("quorum_stand_in")}

    def stands_in(self) -> frozenset[str]:
        """Return the seat of the member who chairs in the absent Chair's place and counts as the Chair, if any."""
        chair, presiding = self.terms.chair, self.record["presiding"]
        if not (self.record["stands_in"] and self.terms.form.get("stand_in") and chair) or chair in self.present:
            return frozenset()
        return (self.present - frozenset(self.acting)) & {presiding}


def free_proxies(record: Any) -> set[str]:
    """Return the absent seats whose proxy has yet to choose, and is at the meeting in person."""
    sent = {entry["seat"] for entry in record["alternates"]}
    holders = {*record["present"]} - sent - {*record["recused"]}
    free = (proxy for proxy in record["proxies"] if proxy["instruction"] is None and proxy["holder"] in holders)
    return {proxy["grantor"] for proxy in free} - sent - {*record["present"]}


def known(terms: Terms, alternate: Any) -> bool:
    """Return whether the terms allow alternates and any required notice was given for this one."""
    rule = terms.form.get("alternates")
    return bool(rule) and (alternate["notified"] or not rule.get("must_be_notified", True))
