"""What can be ruled on a declared conflict, as buttons, and what is told of a ruling once it is given."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.text import Words, body_words, holder_of, own, person
from bot.views.components.blocks import Block, Message, actions, asking_first, button, note
from bot.views.components.message_data import Data, text_of
from bot.views.decisions import buttons
from bot.views.decisions.hindrances import disputed, short_ending
from bot.views.decisions.titles import by_names, in_short, presiding
from bot.views.decisions.wording import clause_of, named, running, until, what_follows

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.decision import DecisionBrief

Choices = tuple[tuple[str, str], ...]

REMOTE: Choices = (
    ("conflict.rule.take-part", "button-may-vote"),
    ("conflict.rule.speak", "button-may-speak"),
    ("conflict.rule.withdraw", "button-must-take-no-part"),
)
AT_MEETING: Choices = (
    ("conflict.rule.take-part", "button-take-part"),
    ("conflict.rule.speak", "button-speak"),
    ("conflict.rule.withdraw", "button-withdraw-member"),
)
AFTER_CLOSE = (("conflict.rule.take-part", "count-in"), ("conflict.rule.speak", "count-out"))


def rulings(channel: Channel, *, instead: bool) -> Choices:
    """While the vote is open. `instead`: somebody who is free of the conflict may be let vote in the seat."""
    here = AT_MEETING if channel is Channel.MEETING else REMOTE
    if not instead:
        return here
    key = "button-send-alternate" if channel is Channel.MEETING else "button-let-alternate-vote"
    return (*here, ("conflict.rule.send-alternate", key))


def declared(asked: str | None, as_what: str, terms: Terms | None, words: Words) -> str:
    """For whoever declared: that it is recorded, and who was asked to rule; as what, where that is not the chair."""
    if asked is None:
        return words.say("conflict-declared-nobody")
    who = person(asked)
    if as_what not in ("", "chair"):
        who = words.say("seat-of", person=who, seat=words.say(f"role-{as_what}", **body_words(terms)))
    return words.say("conflict-declared-done", who=who)


def by_name(name: str, seat: str, words: Words) -> str:
    """Huw (Dental Collaborative Lead), where nobody can be mentioned; without a known name the seat alone."""
    return words.say("seat-of", person=own(name, 80), seat=seat) if name else seat


def final_rulings(conflict: str, ref: str, who: str, words: Words) -> list[Block]:
    """The two rulings that matter after the close, each asked about first: it is given once. `who` declared it."""
    title, close = words.say("ruling-title"), words.say("close-form")
    found = []
    for action, name in AFTER_CLOSE:
        label = words.say(f"button-{name}")
        made = button(action, label, conflict, words.say("button-about", label=label, ref=ref))
        found.append(asking_first(made, title, words.say(f"ruling-sure-{name}", ref=ref, who=who), label, close))
    return found


def conflict_ruled(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To the member who declared: what the ruling is, and what it means for the vote."""
    ruling = text_of(data, "ruling") or _ruling_of(brief, text_of(data, "conflict"))
    if not ruling:
        return note([words.say("ruled-unknown", decision=named(brief, words))])
    facts = {
        "decision": in_short(brief, words),
        "who": _who_ruled(brief, data, words),
        "cited": words.cited(clause_of(brief, "conflicts")),
        **body_words(brief.terms),
    }
    if ruling == "take-part" and _is_barred_by_another(brief, text_of(data, "conflict")):
        return note([words.say("ruled-still-barred", **facts)])
    raised = any(one.id == text_of(data, "conflict") and one.raised_by for one in brief.conflicts)
    lines = [words.say("ruled-abstains-no-more" if raised and ruling == "take-part" else f"ruled-{ruling}", **facts)]
    if ballot := text_of(data, "ballot"):
        lines.append(words.say("ruled-void", ballot=ballot))
    if ruling == "send-alternate":
        send = buttons.about(brief, "alternate.send", words.say("button-alternate", **body_words(brief.terms)), words)
        return note([*lines, words.say("ruled-no-count-yet")], *([actions("send", send)] if running(brief) else []))
    if ruling != "take-part":
        return note([*lines, words.say("ruled-no-count")])
    if not running(brief):
        return note(lines)
    lines.append(words.say("ruled-take-part-again", moment=until(brief, words)))
    return note(lines, buttons.voting(brief, words))


def _is_barred_by_another(brief: DecisionBrief, conflict_id: str) -> bool:
    """Whether the person with this interest has been ruled out because of another one."""
    people = {conflict.declared_by for conflict in brief.conflicts if conflict.id == conflict_id}
    others = (conflict for conflict in brief.conflicts if conflict.id != conflict_id and conflict.declared_by in people)
    return any(conflict.ruling is not None and conflict.ruling.recuses for conflict in others)


def ruling_given(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To the channel: who ruled what, the result that follows, and what comes next."""
    said = words.say(f"ruling-given-{_way(data)}", **_facts(brief, data, words))
    return note([said, _result(brief, words), what_follows(brief, words)])


def ruled_after_close(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """To the member who declared: whether they are counted, and the result that follows."""
    said = words.say(f"ruled-after-close-{_way(data)}", **_facts(brief, data, words))
    return note([said, _result(brief, words), disputed(brief, words)], buttons.explain(brief, words))


def _way(data: Data) -> str:
    return "in" if text_of(data, "ruling") == "take-part" else "out"


def _facts(brief: DecisionBrief, data: Data, words: Words) -> dict[str, str]:
    return {
        "who": by_names(brief, [text_of(data, "by")], words),
        "decision": in_short(brief, words),
        "seat": holder_of(brief.terms, text_of(data, "of_seat"), words),
        "cited": words.cited(clause_of(brief, "conflicts")),
    }


def _result(brief: DecisionBrief, words: Words) -> str:
    return words.say("ruling-given-result", result=short_ending(brief, brief.outcome, words)) if brief.outcome else ""


def _who_ruled(brief: DecisionBrief, data: Data, words: Words) -> str:
    found = next((c for c in brief.conflicts if c.id == text_of(data, "conflict")), None)
    return person(found.ruled_by) if found and found.ruled_by else presiding(brief, words)


def _ruling_of(brief: DecisionBrief, conflict: str) -> str:
    found = next((c for c in brief.conflicts if c.id == conflict), None)
    return found.ruling.value if found and found.ruling else ""
