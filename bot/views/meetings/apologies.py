"""What a member who sends apologies is asked, what those hear who see to the chair, and views shared beforehand."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, body_words, holder_of, own, own_lines, person, title_of
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, message, note, paragraph, quote, rich
from bot.views.components.form import Field, question
from bot.views.components.message_data import text_of
from bot.views.meetings.items import item_title
from bot.views.meetings.meeting import named, sent_until, which

if TYPE_CHECKING:
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts.around_meetings import ViewShared

Data = Mapping[str, object]
VIEW, MAX_VIEWS = 1500, 10
AHEAD = ("proposed", "accepted")


def absent_asked(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """To the member: what the terms offer somebody who is not there, each as a button, and what is arranged already."""
    rule, proxies = brief.terms.alternates, brief.terms.proxies
    clause = rule.clause if rule is not None else proxies.clause if proxies is not None else ""
    own_words = body_words(brief.terms)
    asked = words.say("absent-asked", **named(brief, words))
    if brief.sitting.state != "called":
        return note([asked, words.say(f"meeting-state-{brief.sitting.state}")])
    if text_of(data, "seat") not in brief.around.absent:
        return note([asked, words.say("absent-comes")])
    row: list[Block] = []
    late = brief.named_until is not None and brief.now > brief.named_until
    if rule is not None and not late:
        row.append(button("acting.name", words.say("button-absent-alternate", **own_words), brief.body.id))
    row.append(button("meeting.share-view", words.say("button-share-view"), brief.meeting.id))
    if proxies is not None:
        row.append(button("acting.proxy", words.say("button-absent-proxy"), brief.body.id))
    row.append(button("meeting.come", words.say("button-come"), brief.meeting.id))
    chair = brief.terms.may_preside[:1] == (text_of(data, "seat"),) and not brief.around.chair_covered
    key = "chair-absent-yours" if brief.terms.stand_in is None else "chair-absent-name-member"
    yours = [words.say(key, cited=_chair_clause(brief, words), **own_words)] if chair else []
    arranged = [*_arranged(brief, text_of(data, "seat"), words), *_who_stands_in(brief, text_of(data, "seat"), words)]
    ways = [] if arranged or yours or late else [words.say("absent-ways", cited=words.cited(clause), **own_words)]
    until = sent_until(brief, words) if not arranged else []
    return note([asked, *ways, *until, *arranged, *yours], actions("absent", *row))


def _who_stands_in(brief: MeetingBrief, seat: str, words: Words) -> list[str]:
    """To the chair: which member takes the chair."""
    who = brief.holders.get(brief.stand_in) if seat == brief.terms.chair else None
    return [] if who is None else [words.say("absent-stand-in", names=person(who))]


def _chair_clause(brief: MeetingBrief, words: Words) -> str:
    rule = brief.terms.meetings.chair_absent
    return words.cited(rule.clause if rule is not None else "")


def _arranged(brief: MeetingBrief, seat: str, words: Words) -> list[str]:
    """What is arranged for the seat so far."""
    now = brief.around.absent.get(seat)
    if now is None:
        return []
    said = []
    if now.alternates:
        key = "absent-alternate-comes" if now.accepted else "absent-alternate-asked"
        said.append(words.say(key, names=words.listing([person(one) for one in now.alternates])))
    said += [words.say("absent-proxy-given")] if now.proxy else []
    said += [words.say("absent-view-shared")] if now.view else []
    return said


def stand_in_named(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """To the member whom the chair has named to take the chair at this meeting, or who is needed no more."""
    facts = {**named(brief, words), **body_words(brief.terms)}
    if brief.stand_in != text_of(data, "seat"):
        return note([words.say("stand-in-named-no-more", **facts)])
    rule = brief.terms.stand_in
    lead = words.say("stand-in-named", cited=words.cited(rule.clause if rule is not None else ""), **facts)
    if brief.sitting.state != "called":
        return note([lead, words.say(f"meeting-state-{brief.sitting.state}")])
    show = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
    return note([lead, words.say("stand-in-named-what", **facts)], actions("stand-in", show))


def chair_absent(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """To the others who see to the chair: nobody is named to take it at this meeting."""
    seat = text_of(data, "seat")
    facts = {"seat": holder_of(brief.terms, seat, words) if seat else "", **named(brief, words)}
    lead = words.say("chair-absent", cited=_chair_clause(brief, words), **facts, **body_words(brief.terms))
    if brief.sitting.state != "called":
        return note([lead, words.say(f"meeting-state-{brief.sitting.state}")])
    if brief.around.chair_covered:
        return note([lead, words.say("chair-covered")])
    show = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
    return note([lead, words.say("chair-absent-others", **body_words(brief.terms))], actions("chair", show))


def share_view(brief: MeetingBrief, words: Words) -> Block:
    """What is to be said, and on which item."""
    ahead = [one for one in brief.items if one.item.state.value in AHEAD and one.item.kind.value == "matter"]
    choices = [(one.item.id, item_title(one, words)) for one in ahead]
    fields = [form.chosen(Field(name="item", label=words.say("view-item"), optional=True), choices)] if choices else []
    typed = question("words", "view-words", words)
    return form.sheet(
        "meeting.share-view",
        "share-view",
        [
            which(brief, words),
            rich(paragraph(words.say("view-intro"))),
            *fields,
            form.typed(typed, lines=True, most=VIEW),
        ],
        words,
        about=brief.meeting.id,
    )


def view_given(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To whoever presides: what a member who will not be there wants to be said."""
    one = next((v for v in brief.around.views if v.id == text_of(data, "view")), None)
    if one is None:
        return None
    lead = words.say("view-given", **named(brief, words), **_facts(one, brief, words))
    said = own_lines(one.words, VIEW)
    return message([lead, said], [rich(paragraph(lead), quote(said))])


def views_on(one: ItemBrief, brief: MeetingBrief, words: Words) -> list[Block]:
    """What absent members want to be said on the item that is being taken, and on all of them."""
    shared = [view for view in brief.around.views if view.item in ("", one.item.id)][-MAX_VIEWS:]
    blocks = []
    for view in shared:
        lead = words.say("view-line", **_facts(view, brief, words))
        blocks.append(rich(paragraph(lead), quote(own_lines(view.words, VIEW))))
    return blocks


def _facts(view: ViewShared, brief: MeetingBrief, words: Words) -> dict[str, str]:
    about = next((one for one in brief.items if one.item.id == view.item), None)
    on = own(item_title(about, words), 150) if about is not None else words.say("view-on-all")
    return {"who": person(view.person), "seat": title_of(brief.terms, view.seat), "item": on}
