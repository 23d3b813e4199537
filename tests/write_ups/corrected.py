"""Compare a meeting that was entered with slips, and then corrected, with the same meeting entered correctly."""

import io
import re
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bot.evidence.bundle import BundleQuery, bundled
from bot.evidence.verifier import main as auditor
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.ledger.spending import is_committed_amount_due
from tests.model.reference import SECRETARY
from tests.write_ups.description import make_gap, make_meeting
from tests.write_ups.entering import enter_meeting
from tests.write_ups.record import read_record
from tests.write_ups.slips import Corrector, add_interests, fill_room, make_slips, vote_by_organisation

if TYPE_CHECKING:
    from pathlib import Path

    from tests.write_ups.entering import Entry

UNAFFECTED = ("attendance", "minutes", "budgets", "financial logs", "returns")
"""The parts that do not list a motion that decided nothing."""


def compare_corrected_with_right(seed: int, folder: Path) -> tuple[list[str], dict[str, tuple[Any, Any]]]:
    """Return the slips, and the right and corrected versions of each part of the record in which they differ.

    There are no slips if they stopped a motion from being entered, because only reopening the meeting puts that right.
    """
    truth = add_interests(seed, vote_by_organisation(fill_room(make_meeting(seed))))
    gap, (slipped, names) = make_gap(seed, truth), make_slips(seed, truth)
    if gap.replaced == slipped.chaired_by:  # They could no longer close its votes.
        gap = replace(gap, replaced=None)
    entry = enter_meeting(slipped, gap)
    if entry.refusals:
        return [], {}
    Corrector(entry, truth).correct()
    _record_nothing_spent(entry)
    problems = run_verifiers(entry, folder)
    corrected = read_record(entry)
    right = read_record(enter_meeting(truth, gap))
    del corrected["confirmed returns"], right["confirmed returns"]  # A confirmed log keeps its slips.
    # A motion that could not be put has no entry at all, and one with a newly revealed tie decides nothing.
    undecided = {
        title for title, outcome in corrected["results"].items() if outcome.is_void or title not in right["results"]
    }
    for record in (right, corrected) if undecided or right["refusals"] else ():
        results = record["results"].items()
        in_force = {
            title: outcome for title, outcome in results if title not in undecided or outcome.result == "carried"
        }
        kept = {part: record[part] for part in UNAFFECTED}
        # The minutes place comings and goings by the motions that were put, which now differ.
        kept["minutes"] = [
            re.sub(r"(; | \()(arrived|from|left|absent|not)\b[^()]*", "", line) for line in kept["minutes"]
        ]
        record.clear()
        record.update(kept, results=in_force)
    differences = {part: (right[part], corrected[part]) for part in right if right[part] != corrected[part]}
    return names, differences | ({"verifiers": ("", problems)} if problems else {})


def _record_nothing_spent(entry: Entry) -> None:
    tx = entry.database.read()
    for decision in [row for row in tx.decisions(body=entry.body, limit=50) if is_committed_amount_due(tx, row)]:
        entry.require(record_committed, RecordCommitted, SECRETARY, decision=decision.id, amount="0")


def run_verifiers(entry: Entry, folder: Path) -> str:
    tx, out, path = entry.database.read(), io.StringIO(), folder / "evidence.zip"
    path.write_bytes(bundled(tx, BundleQuery(act=tx.act, body=entry.body)))
    status = auditor.verify(str(path), (), None, (), out)
    return "\n".join([*verify(tx, VerifyQuery(act=tx.act)).problems, *([out.getvalue()] if status else [])])
