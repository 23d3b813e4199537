"""Decide whether a restore accounts for the loss of an audit event."""

from bot.services.restore.lost_changes import find_line, is_announced, is_excused

ADVICE = "say how a restore reports this event, or why it need not, in bot/services/restore/lost_changes.py"
OF_WORKSPACE = {
    "Every browser is signed out.": ("browser:disowned", "browser:ended", "browser:signed-in"),
    "An address that had ended stays ended.": ("address:ended",),
    "It comes with an appointment, a deputy or a change of address, which a committee's log reports.": (
        *("account:linked", "address:entered", "person:remembered"),
    ),
    "The address is checked again.": ("address:check-started", "address:checked", "address:tried"),
    "It is a personal preference, which affects no business.": ("language:chosen", "person:notices"),
    "The committee does not exist yet. If it was then set up, its channel is told.": (
        *("draft:answered", "draft:changed", "draft:examples-differed", "draft:started", "draft:submitted"),
    ),
    "The link stops working, and its owner can make another.": ("calendar-address:made",),
    "The restore writes it for itself.": ("restore:workspace",),
    "It only carries the fingerprints of rows.": ("rows:covered", "rows:written"),
}
"""A restore reports nothing from the workspace's own log, so each of its events needs an excuse."""


def is_accounted_for(event_type, data, *, is_of_workspace):
    if is_excused({"type": event_type, "data": data}):
        return True
    if is_of_workspace:
        return any(event_type.partition(":")[2] in names for names in OF_WORKSPACE.values())
    return bool(find_line(event_type)) or is_announced(event_type)
