from bot.services.alternates.cover_list import ActingQuery, read_cover_list
from bot.services.duties.home import HomeQuery, home_of
from bot.text import words
from bot.views.duties.home import home
from bot.views.people.cover_list import acting
from tests.support.services.participation.deputies import MEMBER
from tests.support.views.reading import buttons


def find_back_buttons(blocks, label="I’m back"):
    return [row["value"] for row in buttons(blocks) if (row["action_id"], row["text"]["text"]) == ("away.back", label)]


async def list_offers(world, person=MEMBER, label="I’m back"):
    """Return the values of I'm back on Home, and in the list of deputies."""
    tab = home(await world.ask(home_of, HomeQuery, person), words())
    listed = acting(await world.ask(read_cover_list, ActingQuery, person, body=world.body), words())
    return find_back_buttons(tab["blocks"], label), find_back_buttons(listed.blocks, label)
