"""Answer the question of who in a list has a vote, as a secretary who knows her committee would."""

from bot.services.imports.member_lists import read_roster
from bot.services.imports.rosters import ListAnswers, Part
from tests.support.stories.forms import list_fields, submit
from tests.support.waiting import LoopLimit


def choose_part(label, members=(), attends=(), left_out=()):
    """Return the answer about someone. They have a vote unless their label has some words from one of the lists."""
    chosen = ((Part.MEMBER, members), (Part.ATTENDS, attends), (Part.LEFT_OUT, left_out))
    return next((part for part, texts in chosen if any(text.lower() in label.lower() for text in texts)), Part.VOTES)


def map_parts(roster, **others):
    return {
        person.key: choose_part(f"{person.name or 'Vacant'} – {person.title}", **others) for person in roster.listed
    }


def read_ticked(text, terms, people, said=None, *, is_preview=False, **others):
    """Read a list as the set-up form does once everyone has an answer."""
    parts = map_parts(read_roster(text, terms, people, answers=ListAnswers()), **others)
    return read_roster(text, terms, people, said, answers=ListAnswers(parts=parts), is_preview=is_preview)


async def tick(workspace, user, organisations=(), **others):
    """Submit the open form that asks who has a vote."""
    values = {"organisations": "\n".join(organisations)} if organisations else {}
    for name, field in list_fields(workspace, user).items():
        if name != "organisations":
            parts = {
                option["value"]: choose_part(option["text"]["text"], **others) for option in field["element"]["options"]
            }
            values[name] = [key for key, part in parts.items() if name.startswith(part)]
    return await submit(workspace, user, **values)


async def answer_list(workspace, user, choose):
    """Submit the form that checks a list until it is saved. Return the number of questions that had no preset.

    `choose` is given a field's name, its question and the labels of its choices.
    """
    count, limit = 0, LoopLimit()
    while workspace.slack.view(user)["callback_id"] == "setup.list":
        limit.count_turn()
        values = {}
        for name, field in list_fields(workspace, user).items():
            if not field["optional"] and "initial_option" not in field["element"]:
                labels = {option["value"]: option["text"]["text"] for option in field["element"]["options"]}
                values[name] = choose(name, field["label"]["text"], labels)
                assert values[name], (field["label"], labels)
        count += len(values)
        assert not (await submit(workspace, user, **values)).errors
    return count
