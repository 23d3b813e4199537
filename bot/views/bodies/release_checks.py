"""The message that asks a committee's officers to check what a release before 0.8.0 could have got wrong."""

from datetime import date
from typing import Any

from bot.text import Words, own, person, strong
from bot.views.components.blocks import Block, Message, actions, button, message, section
from bot.views.components.message_parts import Data, renders, text_of

NAME = 100


@renders("check-records")
def render_check_records(_brief: object, data: Data, words: Words) -> Message:
    lead, body = words.say("check-records", body=own(text_of(data, "body_name"), NAME)), text_of(data, "body_id")
    voters, signatories = _describe_voters(data, words), _describe_signatories(data, words)
    parts = [section(*lines) for lines in (voters, signatories, _describe_business(data, words)) if lines]
    buttons: list[Block] = []
    if voters:
        buttons.append(button("terms.change", words.say("button-change-terms"), body))
    if voters or signatories:
        buttons.append(button("members.appoint", words.say("button-appoint"), body))
    rows = [actions("check", *buttons)] if buttons else []
    return message([lead], [section(strong(lead), words.say("check-records.why")), *parts, *rows])


def _describe_voters(data: Data, words: Words) -> list[str]:
    lines = []
    if organisations := [own(title, NAME) for title in _get_list(data, "organisations")]:
        lines.append(words.say("check-records-voters.organisations", names=words.listing(organisations)))
    if voters := _get_list(data, "voters"):
        lines.append(words.say("check-records-voters.people", names=words.listing(map(person, voters))))
    return [words.say("check-records-voters"), *lines] if lines else []


def _describe_signatories(data: Data, words: Words) -> list[str]:
    signatories = _get_list(data, "signatories")
    return (
        [words.say("check-records-signatories", names=words.listing(map(person, signatories)))] if signatories else []
    )


def _describe_business(data: Data, words: Words) -> list[str]:
    items = (_name_item(day, number, words) for day, number in _get_list(data, "items"))
    names = list(dict.fromkeys((*_get_list(data, "decisions"), *items)))
    if not names:
        return []
    return [words.say("check-records-public", names=words.listing(names)), words.say("check-records-public.how")]


def _name_item(day: str, number: str, words: Words) -> str:
    when = words.short_day(date.fromisoformat(day))
    return words.say(
        "check-records-item" if number else "check-records-item.unnumbered", number=own(number, 20), date=when
    )


def _get_list(data: Data, name: str) -> list[Any]:
    entries = data.get(name)
    return entries if isinstance(entries, list) else []
