"""Queries for a matter: its votes, its agenda items, the interests declared in them, and the rulings."""

from sqlalchemy import bindparam, select, union_all, update

from storage.facts import AgendaItem, Conflict, Decision, InError, ItemConflict, MatterRuling
from storage.facts.base import table_of
from storage.facts.decisions import IS_ON_RECORD
from storage.facts.interests import exclude_slips
from storage.queries.meetings import MeetingQueries

_decisions, _items, _rulings = table_of(Decision), table_of(AgendaItem), table_of(MatterRuling)
_conflicts, _item_conflicts = table_of(Conflict), table_of(ItemConflict)
_matter = bindparam("matter", type_=_decisions.c.matter.type)

_SELECT_DECISIONS = Decision.select().where(_decisions.c.matter == _matter)
_SELECT_MATTER = select(_decisions.c.matter).where(
    _decisions.c.team == bindparam("team"), _decisions.c.id == bindparam("by"), _decisions.c.confidential.is_(None)
)
_SELECT_ITEMS = AgendaItem.select().where(_items.c.matter == _matter).order_by(_items.c.proposed_at, _items.c.id)
_SELECT_CONFLICTS = (
    Conflict.select()
    .join(_decisions, (_decisions.c.team == _conflicts.c.team) & (_decisions.c.id == _conflicts.c.decision))
    .where(_decisions.c.matter == _matter)
    .where(IS_ON_RECORD | _conflicts.c.part.is_not(None))  # A ruling can refer to an interest borrowed from a part.
    .order_by(_conflicts.c.number)
)
_SELECT_ITEM_CONFLICTS = (
    ItemConflict.select()
    .join(_items, (_items.c.team == _item_conflicts.c.team) & (_items.c.id == _item_conflicts.c.item))
    .where(_items.c.matter == _matter, _item_conflicts.c.meeting == _items.c.meeting)
    .order_by(_item_conflicts.c.number)
)
_SELECT_DECLARED = tuple(
    (
        select(occasions.c.matter)
        .join_from(entries, occasions, (occasions.c.team == entries.c.team) & (occasions.c.id == entries.c[key]))
        .where(entries.c.team == bindparam("team"), entries.c.declared_by == bindparam("declarer"))
        .where(exclude_slips(entries))
    )
    for entries, occasions, key in ((_conflicts, _decisions, "decision"), (_item_conflicts, _items, "item"))
)
_SELECT_KEPT = union_all(
    *(
        select(table.c.matter, table.c.kept_from).where(
            table.c.team == bindparam("team"), table.c.body == bindparam("body"), table.c.kept_from.is_not(None)
        )
        for table in (_items, _decisions)
    )
)
_SELECT_RULINGS = MatterRuling.select().where(_rulings.c.matter == _matter).order_by(_rulings.c.number)
_MERGES = tuple(
    (
        update(table)
        .where(table.c.team == bindparam("by_team"), table.c.matter == bindparam("source"))
        .values(matter=bindparam("target"))
    )
    for table in (_decisions, _items, _rulings)
)


class MatterQueries(MeetingQueries):
    """Transaction methods for matters."""

    def matter_decisions(self, matter: str) -> tuple[Decision, ...]:
        """Return the votes and chair's actions of a matter, oldest first."""
        decisions = self._in_languages(self._all(Decision, _SELECT_DECISIONS, matter=matter))
        return tuple(sorted(decisions, key=lambda decision: (decision.opened_at, len(decision.ref), decision.ref)))

    def matter_of_unrestricted(self, decision: str) -> str | None:
        """Return a decision's matter without loading the decision. None if it is confidential or does not exist."""
        row = self._link.row(_SELECT_MATTER, team=self.team, by=decision)
        return None if row is None else row[0]

    def matter_items(self, matter: str) -> tuple[AgendaItem, ...]:
        """Return the agenda items of a matter, including ratifications, in the order they were added."""
        return self._noted(self._all(AgendaItem, _SELECT_ITEMS, matter=matter))

    def matter_conflicts(self, matter: str) -> tuple[Conflict | ItemConflict, ...]:
        """Return every occasion's record of every interest in a matter."""
        on_items = self._all(ItemConflict, _SELECT_ITEM_CONFLICTS, matter=matter)
        return (*on_items, *self._all(Conflict, _SELECT_CONFLICTS, matter=matter))

    def matters_declared_by(self, person: str) -> set[str]:
        """Return the matters in which a person has an entry for an interest, whatever the ruling."""
        return {row[0] for query in _SELECT_DECLARED for row in self._link.rows(query, team=self.team, declarer=person)}

    def kept_from(self, body: str) -> dict[str, set[str]]:
        """Return, by matter, the people whom any of its items or decisions is kept from."""
        people: dict[str, set[str]] = {}
        for matter, listed in self._link.rows(_SELECT_KEPT, team=self.team, body=body):
            people.setdefault(matter, set()).update(listed.split())
        return people

    def mark_in_error(self, entry: Conflict | ItemConflict, state: InError | None) -> None:
        """Record how the request to withdraw an interest stands, in one occasion's entry."""
        self._update(type(entry), entry.id, in_error=state)

    def matter_rulings(self, matter: str) -> tuple[MatterRuling, ...]:
        """Return the rulings on a matter's interests, in the order they were given."""
        return self._all(MatterRuling, _SELECT_RULINGS, matter=matter)

    def merge_matters(self, source: str, target: str) -> None:
        """Make everything that belongs to the matter `source` belong to `target`."""
        for statement in _MERGES:
            self._link.change(statement, by_team=self.team, source=source, target=target)

    def move_to_matter(self, row: AgendaItem | Decision | MatterRuling, matter: str) -> None:
        self._update(type(row), row.id, matter=matter)
