"""The report that `quorate restore` prints. It names committees and references, but no titles or people."""

from __future__ import annotations

from collections.abc import Sequence

from bot.services.bodies.erasure import WordsErased
from bot.services.restore.notices import Held, LostBody
from bot.text import plainly, words
from bot.views.bodies.restored import describe_change

_UNKNOWN = (
    "WARNING: the old database is missing, damaged or incomplete, so Quorate cannot tell everything that was lost.",
    "Erasures, stopped calendar links, withheld interests and confidential markings since the backup may be undone.",
    "Repeat any erasure before you start Quorate, and do not run quorate publish until the officers have checked.",
    "References skip ahead, so that none is used twice. Committees set up since the backup must be set up again.",
)


def describe_outcome(results: Sequence[object]) -> list[str]:
    """Summarise the results of the steps of a restore."""
    held = [result for result in results if isinstance(result, Held)]
    lines = [line for body in held for line in _describe_hold(body)]
    lines += [
        f"WARNING: {result.name} ({result.act.team}) is not in the backup, and must be set up again"
        for result in results
        if isinstance(result, LostBody)
    ]
    if erasures := sum(isinstance(result, WordsErased) for result in results):
        lines.append(f"Erasures repeated: {erasures}")
    if protections := sum(result for result in results if isinstance(result, int)):
        lines.append(f"Stopped calendar links, withheld interests and other protections kept in force: {protections}")
    if not all(body.is_complete for body in held):
        lines += _UNKNOWN
    return lines


def _describe_hold(body: Held) -> list[str]:
    lines = [f"{body.name} ({body.team}) is on hold until an officer confirms in Slack that later changes are missing"]
    if body.votes:
        lines.append(f"  Votes lost: {body.votes}")
    if body.decisions:
        lines.append(
            f"  Decisions, results or changes to them lost: {', '.join(entry['ref'] for entry in body.decisions)}"
        )
    lines += [f"  WARNING: {words().say('restore-redo-item', what=what)}" for what in body.to_redo if what != "unknown"]
    changes = (describe_change(change, change["name"] or change["person"], words()) for change in body.membership)
    return lines + [f"    {plainly(change)}" for change in changes]
