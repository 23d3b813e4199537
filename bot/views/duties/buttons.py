"""The buttons for a task: the one on its row, and all those that finish it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.acting import can_deputies_vote
from bot.text import Words, body_words, own
from bot.views.bodies.setup import waiting
from bot.views.components.blocks import Block, asking_first, button, row_button
from bot.views.components.cover import proxy_choices
from bot.views.decisions.buttons import choosing
from bot.views.decisions.consensus import consenting
from bot.views.decisions.ties import CASTING_ANSWERS, confirm_casting
from bot.views.duties.naming import CALLED, duty_name, own_words
from bot.views.meetings.buttons import final
from bot.views.meetings.item_conflicts import RULINGS as ITEM_RULINGS
from bot.views.votes.rulings import by_name, final_rulings, rulings

if TYPE_CHECKING:
    from bot.services.common.to_rule import ToRule
    from bot.services.duties.duty import Duty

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
    "settle-signature": "review",
    "sign": "sign",
}
"""By act, the label of the button that opens the task. Another act's only button goes on the row itself."""


def render_row_button(duty: Duty, words: Words) -> Block:
    """Return the one button on a task's row. It opens the task, or marks work done outside Quorate as done."""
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
