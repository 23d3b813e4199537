"""Which stored facts `quorate verify` compares with the audit log.

Every table and column in the models is covered by row fingerprints unless it is named here, so a new one is covered
without further work. A test compares these lists with what documents read and with `docs/administration/proof.md`.
"""

from sqlalchemy import Table

from storage.facts.base import METADATA

CHECKED_SEPARATELY = frozenset({"ballots", "checkpoints", "electors", "events", "heads", "terms", "texts"})
"""Tables with checks of their own: the log itself, what it holds a hash of, and what every vote writes."""
WORKING_TABLES = frozenset(
    {
        "announcedstates",
        "browsers",
        "codes",
        "counters",
        "drafts",
        "editcounts",
        "erasing",
        "feeds",
        "fingerprints",
        "inbox",
        "installations",
        "installstates",
        "instance",
        "notedrafts",
        "outbox",
        "passes",
        "pendingupgrades",
        "practices",
        "reminders",
        "sendrate",
        "toldlines",
    }
)
"""Tables that keep the program running and are no part of a committee's record."""
WORKING_COLUMNS = {
    "decisions": frozenset({"card_ts", "downtime_seconds", "reminded_at", "result_ts", "unsettled"}),
    "people": frozenset({"has_chosen_notices"}),
    "sittings": frozenset({"has_entries"}),
}
"""Columns that are no part of a committee's record, in tables that are otherwise covered."""

FINGERPRINTED: dict[str, Table] = {
    name: table for name, table in sorted(METADATA.tables.items()) if name not in CHECKED_SEPARATELY | WORKING_TABLES
}
