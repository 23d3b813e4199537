"""The messages after a restore, and the form on which an officer accepts what it lost.

The answer to a request about a committee that is on hold names no committee and no business.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from bot.rules.facts.record import Ruling
from bot.services.briefs.decision import DecisionBrief
from bot.services.checks.visibility import WITHHELD
from bot.services.restore.acceptance import Business, LossQuestions, name_bar_field, name_kept_field
from bot.services.restore.holds import Pause
from bot.services.restore.lost_changes import VOTES
from bot.text import HOME_ZONE, Words, one_line, own, person, strong
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block, Message, actions, asking_first, button, message, note, section
from bot.views.components.form import modal, question
from bot.views.components.message_parts import renders, text_of
from bot.views.decisions import buttons
from bot.views.decisions.layout import compose_about
from bot.views.decisions.spending_flags import passed
from bot.views.decisions.status import describe_hold
from storage.facts.record_corrections import Hold

MAX_TITLE_LENGTH = 150

BARS = (Ruling.WITHDRAW, Ruling.SEND_ALTERNATE, Ruling.SPEAK)
MAX_BARRED = 20
"""How many pieces of business one form can ask about."""
_TITLES = {
    "welcome": "item-standing-welcome",
    "declarations": "item-declarations",
    "minutes": "item-standing-matters-arising",
    "matters-arising": "item-standing-matters-arising",
    "other-business": "item-standing-other-business",
}

TITLE = "title-paused"
ALL_COMMITTEES = "all"
"""The value of a button about the calendar link that covers all of someone's committees."""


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


def render_questions(asked: LossQuestions, entered: Mapping[str, Sequence[str]], words: Words) -> Block:
    """Ask which business is affected. Once that is chosen, also ask who was barred, and why an item was hidden."""
    when = words.deadline(asked.since, asked.zone)
    blocks = [section(words.say("accept-ask", when=when))]

    def ask(name: str, listed: Collection[Business]) -> list[Block]:
        choices = [(business.id, _name(business, asked.zone, words)) for business in listed]
        field = question(name, f"accept-{name}", words, optional=True)
        return [form.several(field, choices, entered=entered.get(name, ()))] if choices else []

    blocks += ask("barred", asked.to_bar)
    for business in [business for business in asked.to_bar if business.id in entered.get("barred", ())][:MAX_BARRED]:
        blocks.append(section(strong(own(_name(business, asked.zone, words), LABEL))))
        for ruling in BARS:
            field = question(name_bar_field(business.id, ruling), f"accept-bar-{ruling}", words, optional=True)
            blocks.append(form.somebodies(field, entered=entered.get(field.name, ())))
    blocks += ask("hidden", asked.to_hide)
    if entered.get("hidden"):
        blocks.append(
            form.typed(question("reason", "accept-reason", words), entered=",".join(entered.get("reason", ())))
        )
    blocks += _ask_what_was_kept(asked, entered, words)
    blocks += [*ask("withdrawn", asked.to_withdraw), *ask("changed", asked.to_doubt)]
    checked = [("yes", words.say("accept-checked-yes"), "")]
    blocks.append(
        form.ticked(question("checked", "accept-checked", words), checked, entered=entered.get("checked", ()))
    )
    title, submit, close = map(words.say, ("title-accept-loss", "button-accept-loss", "close-form"))
    return form.modal("record.accept", title, blocks, submit=submit, close=close, about=asked.body)


def _ask_what_was_kept(asked: LossQuestions, entered: Mapping[str, Sequence[str]], words: Words) -> list[Block]:
    """Ask about each person. Business that is still public is offered once it has been chosen as confidential."""
    hidden = (business for business in asked.to_hide if business.id in entered.get("hidden", ()))
    choices = [(business.id, _name(business, asked.zone, words)) for business in (*hidden, *asked.in_confidence)]
    fields = (
        form.Field(name=name_kept_field(person), label=words.say("accept-kept", who=own(name, 60)), optional=True)
        for person, name in asked.kept_out.names.items()
    )
    return [form.several(field, choices, entered=entered.get(field.name, ())) for field in fields if choices]


def _name(business: Business, zone: str, words: Words) -> str:
    where = business.ref if business.held_at is None else words.past(business.held_at, zone)
    title = words.say(_TITLES[business.kind]) if business.kind in _TITLES else one_line(words.called(business.title))
    return " ".join(filter(None, (f"{where}:", business.number, title)))


@renders("restore-restart")
def render_restart_request(brief: DecisionBrief, _data: Mapping[str, Any], words: Words) -> Message:
    restart = buttons.about(brief, "restore.restart", words.say("button-restore-restart"), words)
    return compose_about(
        brief, words, words.say("restore-restart"), words.say("restore-restart-how"), actions("restart", restart)
    )


@renders("restore-check")
def render_check_request(brief: DecisionBrief, _data: Mapping[str, Any], words: Words) -> Message:
    details = buttons.how_decided(brief, words)
    if brief.decision.hold is not Hold.RESTORED:
        return compose_about(brief, words, words.say("restore-checked"), actions("check", details))
    label = words.say("button-restore-confirm")
    confirm = buttons.about(brief, "restore.confirm", label, words)
    confirm = asking_first(confirm, label, words.say("restore-confirm-sure"), label, words.say("close-form"))
    lines = (strong(describe_hold(brief.status, words)), words.say("restore-check-how"))
    return compose_about(brief, words, words.say("restore-check"), *lines, actions("check", confirm, details))


def render_pause(pause: Pause, words: Words) -> Message:
    line = words.say("record-frozen", when=words.moment(pause.since, pause.zone))
    own = [button("interests.publication", words.say("button-withhold"), pause.own_body)] if pause.own_body else []
    rows = [actions("paused", *own)] if own else []
    for body in pause.feeds:
        label = words.say("button-paused-feed", which="one" if body else "all")
        rows.append(actions(f"feed-{body}", button("feed.stop", label, body or ALL_COMMITTEES)))
    return note([line], *rows)


def render_pause_page(pause: Pause, words: Words) -> Block:
    return modal("page.paused", words.say(TITLE), render_pause(pause, words).blocks, close=words.say("close-page"))
