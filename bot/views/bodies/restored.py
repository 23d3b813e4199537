"""Messages after a restore: to the officers, the channel and the members, and in place of messages that were lost."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any

from bot.services.common.visibility import WITHHELD
from bot.services.restore.lost_events import VOTES
from bot.text import HOME_ZONE, own, person, strong
from bot.views.components.blocks import Block, Message, actions, asking_first, button, message, note, section
from bot.views.components.message_data import renders, text_of
from bot.views.decisions.layout import compose_about
from bot.views.decisions.money import passed

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

MAX_TITLE_LENGTH = 150


@renders("record-restored")
def restored(_brief: DecisionBrief | None, data: Mapping[str, object], words: Words) -> Message:
    """Tell the officers that a restore lost recent records, with a button to accept that, or who has accepted."""
    when = words.deadline(datetime.fromisoformat(text_of(data, "since")), text_of(data, "zone") or HOME_ZONE)
    facts = {"body": own(text_of(data, "body_name"), 100), "when": when}
    if by := text_of(data, "by"):
        return note([words.say("record-restored-accepted", who=person(by), **facts)])
    accept = button("record.accept", words.say("button-accept-loss"), text_of(data, "body"))
    if not data.get("asks"):  # Otherwise it opens a form.
        sure = f"{words.say('accept-loss-sure', **facts)} {words.say('restore-deadlines')}"
        title, yes, no = map(words.say, ("title-accept-loss", "button-accept-loss", "close-form"))
        accept = asking_first(accept, title, sure, yes, no)
    return note([words.say("record-restored", **facts), words.say("record-restored-mend")], actions("record", accept))


@renders("restore-notice")
def render_channel_notice(_brief: DecisionBrief | None, data: Mapping[str, Any], words: Words) -> Message:
    """Tell the channel which results and decisions a restore lost. The message never says who voted."""
    lead = [_say_restored(data, words), words.say("restore-gone" if data.get("gone") else "restore-paused")]
    if not data["complete"]:
        lead.insert(1, words.say("restore-results-unknown"))
    entries = data["decisions"]
    rows = [(_get_title(row), words.say("restore-decision", state=row["state"], ref=row["ref"])) for row in entries]
    blocks = [section(*lead), *(section(strong(title), line) for title, line in rows)]
    return message([*lead, *(line for _, line in rows)], blocks, rest=words.say("restore-more"))


@renders("restore-votes")
def render_own_losses(_brief: DecisionBrief | None, data: Mapping[str, Any], words: Words) -> Message:
    """Tell someone which types of change they lost in a restore. Earlier releases stored their votes as `decisions`."""
    changes = dict.fromkeys(([VOTES] if data.get("decisions") else []) + list(data.get("changes", ())))
    lines = [
        words.say("restore-own-lost" if data["complete"] else "restore-own-unknown"),
        _say_restored(data, words),
        *_list_own_changes({"changes": changes}, words),
    ]
    return note(lines if data["complete"] else [*lines, words.say("restore-own-protections")])


@renders("restore-deadline")
def render_new_deadline(brief: DecisionBrief, data: Mapping[str, Any], words: Words) -> Message:
    """Give the new deadline of a casting vote or veto. Earlier releases also moved that of a vote."""
    deadline_type, until = text_of(data, "what"), datetime.fromisoformat(text_of(data, "until"))
    if deadline_type == "casting_until":
        until -= timedelta.resolution  # It lapses at the end of a day, which must not read as the next one.
    lead = words.say("restore-new-deadline", what=deadline_type, moment=words.deadline(until, brief.decision.zone))
    return compose_about(
        brief, words, lead, words.say("restore-more-time", what=deadline_type), *passed(brief, data, words)
    )


@renders("restore-redo")
def render_redo_list(_brief: DecisionBrief | None, data: Mapping[str, Any], words: Words) -> Message:
    """Render the list of what must be done again after a restore."""
    lines = [words.say("restore-redo", body=own(text_of(data, "body_name"), 100))]
    lines += [words.say("restore-redo-item", what=task) for task in data["redo"]]
    lines += _list_own_changes(data, words)
    changes = [
        section(describe_change(change, own(change["name"], MAX_TITLE_LENGTH) or person(change["person"]), words))
        for change in data.get("membership", ())
    ]
    decisions = [
        section(strong(_get_title(entry)), words.say("restore-decision", state=entry["state"], ref=entry["ref"]))
        for entry in data.get("decisions", ())
    ]
    zone = text_of(data, "zone") or HOME_ZONE
    rulings = [_render_lost_rulings(business, zone, words) for business in data.get("rulings", ())]
    blocks = [section(strong(lines[0]), *lines[1:]), *changes, *rulings, *decisions]
    return message(lines, blocks, rest=words.say("cut-list"))


def _render_lost_rulings(business: Mapping[str, Any], zone: str, words: Words) -> Block:
    """Name one piece of business and each member whose ruling on it was lost. Keep this out of a message's `text`."""
    lines = [words.say("restore-rulings", business=_cite_business(business, zone, words))]
    for member in business["members"]:
        who = own(member["name"], MAX_TITLE_LENGTH) or person(member["person"])
        line = words.say("restore-ruling", state=member["state"], who=who)
        is_lost_too = member["lacks_declaration"] and member["state"] != "unruled"
        advice = "kept" if member.get("is_kept") else "undeclared" if is_lost_too else "lost"
        lines.append(f"{line} {words.say(f'restore-ruling-{advice}')}")
    return section(strong(_get_title(business) or words.called(own(WITHHELD, MAX_TITLE_LENGTH))), *lines)


def _cite_business(business: Mapping[str, Any], zone: str, words: Words) -> str:
    if "ref" in business:
        return text_of(business, "ref")
    if number := text_of(business, "number"):
        item = words.say("cite-number", count=1, numbers=number)
    elif letter := text_of(business, "letter"):
        item = words.say("cite-letter", count=1, letters=letter)
    else:
        item = words.say("restore-unlisted-item")
    if not (held_at := text_of(business, "held_at")):
        return item
    return words.say("restore-item-at", item=item, when=words.deadline(datetime.fromisoformat(held_at), zone))


def describe_change(change: Mapping[str, str], who: str, words: Words) -> str:
    """Say what a lost change of membership leaves wrong."""
    office = words.say(key) if words.has(key := f"restore-office.{change['place']}") else change["place"]
    role = words.called(own(change["title"], MAX_TITLE_LENGTH)) or office
    return words.say(f"restore-membership.{change['state']}", who=who, role=role)


@renders("message-lost")
def render_lost_message(_brief: DecisionBrief | None, data: Mapping[str, Any], words: Words) -> Message:
    line, title = words.say("restore-message-lost", what=text_of(data, "what")), _get_title(data)
    return message([line, title], [section(strong(title), line)], footer=text_of(data, "ref"))


def _list_own_changes(data: Mapping[str, Any], words: Words) -> list[str]:
    lines = [words.say("restore-own-change", what=change) for change in data.get("changes", ())]
    return [words.say("restore-own-check"), *lines] if lines else []


def _say_restored(data: Mapping[str, Any], words: Words) -> str:
    when = words.deadline(datetime.fromisoformat(text_of(data, "since")), text_of(data, "zone") or HOME_ZONE)
    return words.say("restore-happened", body=own(text_of(data, "body_name"), 100), when=when)


def _get_title(entry: Mapping[str, Any]) -> str:
    return own(entry.get("title") or "", MAX_TITLE_LENGTH)
