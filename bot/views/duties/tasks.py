"""The words, row and buttons for a task, which Home, digests and the full list share."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import can_deputies_vote
from bot.rules.days.dates import ends
from bot.services.duties.duty import COVER_BEGINS, COVER_ENDS, IS_URGENT, TO_RATIFY, Duty
from bot.services.duties.lists import DutyLine
from bot.services.participants.recusals import ToRule
from bot.text import Words, body_words, own, person, strong
from bot.views.bodies.setup import waiting
from bot.views.components.blocks import Block, asking_first, button, capital, row_button, section
from bot.views.components.cover import proxy_choices, span
from bot.views.decisions.buttons import choosing
from bot.views.decisions.consensus import consenting
from bot.views.decisions.layout import join_facts
from bot.views.decisions.tallies import CASTING_ANSWERS, confirm_casting
from bot.views.meetings.interests import RULINGS as ITEM_RULINGS
from bot.views.meetings.notice import final
from bot.views.votes.rulings import by_name, final_rulings, rulings

CALLED = 150
"""The longest title of a task's subject."""
CHAIR, ALTERNATE = "chair", "alternate"
NAMED = 5
"""How many people are named in a long list."""
MAX_NAME_LENGTH = 80
WITHOUT_DAY = frozenset({"held", "no-meeting", "run"})
"""Tasks that are shown without a deadline."""
VOTES = frozenset({"vote", "consent"})
_TITLE_IS_TASK = frozenset({"own", "action", "action-earlier"})
_TITLE_IS_COMMITTEE = frozenset(
    {
        *("first-declaration", "declarations-refresh", "membership-confirmation", "meeting-gap", "no-meeting"),
        *("activate", "activate-new", "second-person", "go-on-setting-up", "go-on-changing", "check-members"),
    }
)

MAX_ROWS = 5
MAX_COMMITTEE_LENGTH = 100
_NAMING_COMMITTEE = frozenset({"papers", "agenda", "activate-new", "go-on-setting-up", "go-on-changing"})
"""Tasks whose first line has the committee's name."""

TO_CHECK = "accuracy"
"""The task of checking draft minutes. It gets a button to read them, which must come before confirming."""
BUTTONS: dict[str, tuple[tuple[str, str], ...]] = {
    "rule-on-item": ITEM_RULINGS,
    "same-matter": (("matter.same", "button-same-matter"), ("matter.different", "button-different-matter")),
    "answer-nomination": (
        ("alternate.accept", "button-cover-accept"),
        ("alternate.decline", "button-mandate-decline"),
    ),
    "answer-proxy": (("proxy.accept", "button-cover-accept"), ("proxy.decline", "button-mandate-decline")),
    "answer-mandate": (("mandate.accept", "button-cover-accept"), ("mandate.decline", "button-mandate-decline")),
    "answer-mandate-proxy": (
        ("mandate.accept", "button-cover-accept"),
        ("mandate.decline", "button-mandate-decline"),
    ),
    "ratify": (("ratification.record", "title-record-outcome"),),
    "ratify-later": (("decision.explain", "button-how-decided"),),
    "settle-signature": (("decision.explain", "button-how-decided"),),
    "explain": (("decision.explain", "button-how-decided"),),
    "vote-again": (("decision.again", "button-again"), ("agenda.bring", "button-next-agenda")),
    "agenda-bring": (("agenda.bring", "button-next-agenda"),),
    "correct-minutes": (("correct.open", "button-correct-minutes"), ("decision.explain", "button-how-decided")),
    "record-committed": (("money.committed", "submit-committed"),),
    "declare-first": (
        ("interest.declare", "button-home-register"),
        ("interest.nothing", "button-nothing"),
    ),
    "confirm": (("result.confirm", "title-confirm-result"),),
    "confirm-rules": (("decision.explain", "button-how-decided"),),
    "confirm-restored": (("decision.explain", "button-how-decided"),),
    "confirm-correction": (("correct.open", "button-correct-review"),),
    **dict.fromkeys(
        ("confirm-entry", "confirm-write-up"),
        (("entry.confirm", "title-confirm-result"), ("entry.refuse", "button-entry-refuse")),
    ),
    "were-you-there": (("vote.object", "button-were-you-there"),),
    "confirm-membership": (("confirm.member", "button-go-on"), ("confirm.open", "button-confirm-membership")),
    "confirm-declarations": (("confirm.open", "button-task-declare"),),
    "agenda-item": (("agenda.add", "submit-item"),),
    "meeting-agenda": (("agenda.edit", "button-task-review"),),
    "meeting-stand-down": (("meeting.agree-stand-down", "button-agree-stand-down"),),
    "meeting-declare": (
        ("meeting.nothing-to-declare", "button-nothing"),
        ("item.conflict", "button-declare-interest"),
    ),
    **dict.fromkeys(
        ("meeting-alternate", "meeting-nomination"),
        (("alternate.sent", "button-alternate-sent"), ("alternate.not-sent", "button-alternate-not-sent")),
    ),
    "meeting-deputy": (
        ("alternate.sent", "button-alternate-sent"),
        ("alternate.attends", "button-alternate-attends"),
        ("alternate.not-sent", "button-alternate-not-sent"),
    ),
    "meeting-cover": (("away.open", "button-arrange-cover"),),
    "meeting-begin": (("meeting.run", "button-run"),),
    "meeting-held": (("meeting.run", "button-held"), ("meeting.stand-down", "button-not-go-ahead")),
    "meeting-outcome": (
        ("ratification.record", "title-record-outcome"),
        ("meeting.stand-down", "button-not-go-ahead"),
    ),
    "meeting-run": (("meeting.run", "button-run"),),
    "meeting-minutes": (("minutes.show", "title-minutes"), ("minutes.send", "button-send-minutes")),
    "write-up-item": (("correct.open", "button-correct-minutes"), ("duty.done", "button-done")),
    "minutes-approval": (("minutes.show", "title-minutes"), ("minutes.approve", "button-approve-minutes")),
    "minutes-approval-later": (("minutes.show", "title-minutes"),),
    "minutes-copies": (("minutes.copy", "button-copy-minutes"),),
    "minutes-release": (("minutes.release", "button-release-minutes"),),
    "sub-group": (("group.change", "button-group-change"), ("group.end", "button-group-end")),
    "name-alternate": (("deputy.name", "duty-alternate"),),
    "second": (("handover.agree", "button-handover-agree"), ("handover.decline", "button-handover-decline")),
    "agree-deputy": (("deputy.agree", "button-agree"),),
    "check-address": (("address.review", "button-task-review"),),
    "appoint": (("members.appoint", "button-task-appoint"),),
    "check-members": (("members.check", "title-check-members"), ("duty.done", "button-done")),
    "action": (("action.done", "button-done"),),
    "meeting-request": (
        ("meeting.call-extra", "button-set-date"),
        ("meeting.decline-request", "submit-request-decline"),
    ),
    "call-asked": (("petition.call", "button-set-date"),),
    "proposal": (("proposal.take", "submit-opening"), ("proposal.decline", "submit-proposal-decline")),
    "duty-done": (("duty.done", "button-done"),),
}
"""The (action ID, label key) of the buttons that complete a task, by its act. Their value is its subject."""


OPEN_TASK, REMIND = "task.open", "task.remind"
_OPENING_LABELS = {
    **dict.fromkeys(("vote", "vote-proxy", "casting"), "vote"),
    **dict.fromkeys(("rule-on-conflict", "rule-after-close", "rule-on-item"), "rule"),
    **dict.fromkeys(("declare-first", "meeting-declare"), "declare"),
    **dict.fromkeys(("confirm", "confirm-entry", "confirm-rules", "move-to-vote", "minutes-release"), "review"),
    **dict.fromkeys(
        ("vote-again", "agenda-bring", "confirm-write-up", "confirm-correction", "confirm-restored"), "review"
    ),
    **dict.fromkeys(("consent", "consent-or-block", "confirm-membership", "same-matter", "second"), "respond"),
    **dict.fromkeys(("answer-nomination", "answer-proxy", "answer-mandate", "answer-mandate-proxy"), "respond"),
    **dict.fromkeys(("meeting-alternate", "meeting-deputy", "meeting-held", "meeting-stand-down"), "respond"),
    **dict.fromkeys(("meeting-nomination", "agree-deputy"), "respond"),
    **dict.fromkeys(("meeting-outcome", "meeting-request"), "respond"),
    **dict.fromkeys(("settle-signature", "write-up-item"), "review"),
    "sign": "sign",
}
"""By act, the label of the button that opens the task. Another act's only button goes on the row itself."""


def name_task(
    name: str, title: str, held_on: date | None, vocabulary: Mapping[str, str], words: Words
) -> tuple[str, str]:
    """Return a task's name, and the title of what it is about if that is not part of the name."""
    title, day = words.called(own(title, CALLED)), words.past(held_on) if held_on else ""
    task = words.say(f"duty-{name}", title=title, date=day, **own_words(vocabulary))
    return capital(task), "" if name in _TITLE_IS_TASK or name in _TITLE_IS_COMMITTEE else title


def split_task(duty: Duty, words: Words, names: Mapping[str, str] | None = None) -> tuple[str, str]:
    """Like `name_task`, with the cost after the subject. A ruling names the person who declared the interest."""
    words = words.in_currency(duty.currency)
    held_on = duty.held_at.astimezone(ZoneInfo(duty.zone)).date() if duty.held_at else None
    task, subject = name_task(duty.name, duty.title, held_on, duty.words, words)
    if declarer := (duty.to_rule and duty.to_rule.name) or (names or {}).get(duty.declarer):
        task = words.say("duty-rule-on-conflict-of", who=own(declarer, MAX_NAME_LENGTH))
    if COVER_ENDS in duty.words:
        period = (duty.words[COVER_BEGINS], duty.words[COVER_ENDS])
        begins, last = (datetime.fromisoformat(moment) if moment else None for moment in period)
        subject = join_facts(subject, span(words, duty.zone, duty.held_at, begins, last))
    if count := int(duty.words.get(TO_RATIFY, 0)):
        subject = on_one_line(words.say("home-to-ratify", count=count), subject, words)
    return task, join_facts(subject, words.money(duty.amount_pence) if duty.amount_pence else "")


def duty_name(one: Duty, words: Words) -> str:
    """Return a task and its subject on one line."""
    return on_one_line(*split_task(one, words), words)


def on_one_line(task: str, subject: str, words: Words) -> str:
    return words.say("colon", label=task, said=subject) if subject else task


def duty_line(one: Duty, words: Words, *, late: bool) -> str:
    """Return a task with its deadline on one line."""
    return join_facts(duty_name(one, words), format_due(one, words, late=late))


def format_due(duty: Duty, words: Words, *, late: bool, earlier: Sequence[Duty] = (), plain: bool = False) -> str:
    """Say when a task is due, or since when it is overdue. With `plain`, there is no emoji."""
    if duty.name in WITHOUT_DAY or not duty.has_day:
        return ""
    if late:
        overdue = words.say("task-overdue", day=words.past((*earlier, duty)[0].on), count=len(earlier) + 1)
        return overdue if plain else f"⚠️ {overdue}"
    is_whole_day = duty.due == ends(duty.on, ZoneInfo(duty.zone))
    deadline = words.due(duty.on) if is_whole_day else words.live_deadline(duty.due, duty.zone)
    if IS_URGENT in duty.words:
        return words.say("card-urgent-vote" if duty.name == "vote" else "card-urgent-consent", moment=deadline)
    return words.say(f"task-due-{duty.name}" if duty.name in VOTES else "task-due", deadline=deadline)


def own_words(said: Mapping[str, str]) -> dict[str, str]:
    """Return the committee's words for its chair and alternates from a stored vocabulary, with defaults."""
    variants = {name: word for name, word in said.items() if name.startswith(("alternate-", "chair-"))}
    return {CHAIR: said.get(CHAIR, CHAIR), ALTERNATE: said.get(ALTERNATE, ALTERNATE), **variants}


def read_vocabulary(data: Mapping[str, object]) -> dict[str, str]:
    """Return the committee's own words from a message's data."""
    stored = data.get("words")
    return {str(name): str(word) for name, word in stored.items()} if isinstance(stored, Mapping) else {}


def waiting_for(people: Sequence[str], words: Words, names: Mapping[str, str] | None = None) -> str:
    """List people, by name where `names` has it. A long list has the first few and a count of the rest."""
    known = names or {}
    listed = [own(known.get(who, ""), MAX_NAME_LENGTH) or person(who, words.say("somebody")) for who in people]
    if len(listed) > NAMED + 1:
        listed = [*listed[:NAMED], words.say("task-people-more", count=len(listed) - NAMED)]
    return words.listing(listed)


def describe_task(
    line: DutyLine, words: Words, names: Mapping[str, str] | None = None, *, several: bool = False, plain: bool = False
) -> list[str]:
    """Return the lines of a row, of which the first is its heading. Some may be empty.

    `several` means that the screen covers several committees. `plain` is for a notification.
    """
    words = words.in_currency(line.owed.currency)
    duty, committee = line.owed, own(line.body.name, MAX_COMMITTEE_LENGTH)
    task, subject = split_task(duty, words, names)
    due = format_due(duty, words, late=line.late, earlier=line.earlier, plain=plain)
    if duty.name in _NAMING_COMMITTEE:
        task, several = words.say(f"task-{duty.name}", committee=committee), False
    if not line.mine:
        who = waiting_for(duty.owners, words, names)
        lead = (
            words.say("task-signature-of", who=who)
            if duty.name == "signature"
            else words.say("colon", label=who, said=task)
        )
        was_due = words.past((*line.earlier, duty)[0].on)
        title = words.called(own(duty.title, CALLED)) if subject and duty.title else ""
        detail = (
            words.say("task-was-due-on", title=title, day=was_due) if title else words.say("task-due", deadline=was_due)
        )
        return [lead, join_facts(detail, committee if several else "")]
    if duty.name in VOTES:
        cost = words.money(duty.amount_pence) if duty.amount_pence else ""
        title = words.called(own(duty.title, CALLED))
        return [title, join_facts(due or words.say("task-vote-now"), cost, committee if several else "")]
    return [task, subject, join_facts(due, committee if several else "")]


def render_row(lines: list[str], button: Block | None) -> Block:
    heading, *details = lines
    return section(strong(heading), *details, accessory=button)


def render_row_button(duty: Duty, words: Words) -> Block:
    """Return the one button on a task's row. It opens the task, or marks work done outside Quorate as done."""
    if duty.confidential_item:
        return _render_task_button(OPEN_TASK, "button-read-confidential", duty, words)
    if duty.act not in _OPENING_LABELS and len(buttons := duty_buttons(duty, words)) == 1:
        return buttons[0]
    return _render_task_button(OPEN_TASK, f"button-task-{_OPENING_LABELS.get(duty.act, 'review')}", duty, words)


def render_remind_button(duty: Duty, words: Words) -> Block:
    return _render_task_button(REMIND, "button-task-remind", duty, words)


def _render_task_button(action: str, key: str, duty: Duty, words: Words) -> Block:
    subject = words.called(own(duty.title, CALLED)) or duty_name(duty, words)
    return row_button(action, key, f"{duty.body}:{duty.key}", subject, words)


def duty_buttons(one: Duty, words: Words) -> list[Block]:
    """Return every button that finishes a task, for the screen that opens it."""
    match one.act:
        case "vote":
            return choosing(one.decision, one.ref, words)
        case "consent" | "consent-or-block":
            return consenting(one.decision, one.ref, words, block=one.act != "consent")
        case "vote-proxy":
            return proxy_choices(one.subject, one.ref, words)
        case "activate" | "go-on-setting-up" | "go-on-changing":
            return waiting(one.act, one.subject, words)
        case "sign":
            return [_make_sign_button(one, words), _make_button(one, "signature.decline", "title-decline", words)]
        case "call-meeting":
            return [button("dates.show", words.say("button-dates"), one.body)]
        case "rule-on-conflict" | "rule-after-close" if one.to_rule is not None:
            return _render_rulings(one, one.to_rule, words)
        case "casting":
            return [_make_casting_button(one, choice, words) for choice in CASTING_ANSWERS]
        case "move-to-vote":
            sure = (words.say("move-on-title"), words.say("move-on-sure", decision=_name_decision(one, words)))
            return [_make_confirmed(one, words, "consensus.vote", "button-move-on", sure)]
        case _:
            read = (("minutes.show", "title-minutes"),) if one.name == TO_CHECK else ()
            read = (("report.up", "button-report"),) if one.asks else read
            return [
                final(_make_button(one, action, key, words), words, is_nomination=one.act == "meeting-nomination")
                for action, key in (*read, *BUTTONS.get(one.act, ()))
            ]


def _render_rulings(duty: Duty, pending: ToRule, words: Words) -> list[Block]:
    if pending.final:
        return final_rulings(duty.subject, duty.ref, by_name(pending.name, own(pending.seat, CALLED), words), words)
    vocabulary = body_words(pending.terms)
    choices = rulings(pending.channel, instead=pending.conflict.bars_seat and can_deputies_vote(pending.terms))
    labels = [(action, words.say(key, **vocabulary)) for action, key in choices]
    return [
        button(action, label, duty.subject, words.say("button-about", label=label, ref=duty.ref))
        for action, label in labels
    ]


def _make_button(duty: Duty, action: str, key: str, words: Words) -> Block:
    is_question = (duty.name, action) == ("held", "duty.done")  # There is no work to mark as done.
    label = words.say("button-task-respond" if is_question else key, **own_words(duty.words))
    value = f"{duty.body}:{duty.key}" if action in {"duty.done", "report.up"} else duty.subject or duty.body
    value = duty.decision if (duty.act, action) == ("correct-minutes", "decision.explain") else value
    value = f"meeting:{value}" if action == "away.open" else value
    spoken = words.say("button-about", label=label, ref=duty.ref or duty_name(duty, words))
    return button(action, label, value, spoken)


def _make_sign_button(duty: Duty, words: Words) -> Block:
    return _make_confirmed(
        duty, words, "signature.sign", "button-task-sign", (words.say("sign-title"), _name_decision(duty, words))
    )


def _make_casting_button(duty: Duty, choice: str, words: Words) -> Block:
    dialogue = confirm_casting(choice, _name_decision(duty, words), words)
    return _make_confirmed(duty, words, f"casting.{choice}", f"button-casting-{choice}", dialogue)


def _make_confirmed(duty: Duty, words: Words, action: str, key: str, dialogue: tuple[str, str]) -> Block:
    """Return a task button with the confirmation dialogue (title, text), for an action that cannot be undone."""
    return asking_first(_make_button(duty, action, key, words), *dialogue, words.say(key), words.say("close-form"))


def _name_decision(duty: Duty, words: Words) -> str:
    return words.say("named", ref=duty.ref, title=own(duty.title, CALLED))
