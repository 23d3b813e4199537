"""The form that adds, changes or removes an office holder who is outside the Slack workspace."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.bodies.contacts import REPLIES
from bot.services.people.seats import signing_office
from bot.text import Words, own
from bot.views.bodies.setup import office_title
from bot.views.components import form
from bot.views.components.blocks import Block, context
from bot.views.components.form import Field, question
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from bot.services.bodies.contacts import ContactKept
    from bot.services.bodies.members import MembersBrief

NEW = "new"
AGREED, NAME, ADDRESS = 300, 100, 200


def keeping(brief: MembersBrief, words: Words) -> Block:
    """Render the form that adds, changes or removes an outside contact. Empty fields are left unchanged."""
    named = [
        (contact.id, _describe_contact(contact.office, contact.name, contact.email, words))
        for contact in brief.contacts
    ]
    people = [(NEW, words.say("contact-new")), *named]
    changes = [(name, words.say(f"contact-what-{name}"), "") for name in ("kept", "leaves")]
    offices = [
        (office, words.say("office-capital", office=office_title(office, words)))
        for office in (*(held.place for held in brief.places if held.kind is PlaceKind.OFFICE), REPLIES)
        if office != signing_office(brief.terms)
    ]
    fields = [
        form.chosen(Field(name="contact", label=words.say("contact-who")), people, entered=NEW if not named else ""),
        form.picked(Field(name="what", label=words.say("contact-what")), changes, entered="kept"),
        form.chosen(_make_field("office", words), offices),
        form.typed(_make_field("name", words), most=NAME),
        form.typed(_make_field("email", words), most=ADDRESS),
        form.typed(Field(name="agreed", label=words.say("appoint-agreed")), lines=True, most=AGREED),
        context(words.say("contact-only-copies")),
    ]
    intro = context(words.say("contact-intro", body=own(brief.body.name, 100)))
    return form.sheet("members.outside", "contact", [intro, *fields], words, about=brief.body.id)


def kept(answer: ContactKept, words: Words) -> str:
    """Return the sentence confirming that an outside contact was added, changed or removed."""
    key = "ended" if answer.ended else "changed" if answer.was else "named"
    return words.say(f"contact-{key}", who=_describe_contact(answer.office, answer.name, answer.email, words))


def _describe_contact(office: str, name: str, email: str, words: Words) -> str:
    who = own(email, 80) if name == email else words.say("contact-called", name=own(name, 60), email=own(email, 80))
    return words.say("officer-line", office=office_title(office, words), who=who)


def _make_field(name: str, words: Words) -> Field:
    return question(name, f"contact-{name}", words, optional=True)
