"""Build terms with sections that only a terms file can give them."""

from bot.rules.editing.edit import Written
from tests.support.rules.editing.editing import start_own


def vary_own(**sections):
    """Return the rules of `start_own` with these sections in place of theirs."""
    return Written(data={**start_own().data, "titles": {}, **sections})


def cite(**rule):
    return {"clause": "4", "rule": rule}


def build_type(name, **keys):
    """Return a type of decision, which by default needs a majority of those voting."""
    vote = cite(count="for", more_than="1/2", of="votes_cast")
    return {"id": name, "title": name.capitalize(), "financial": False, "vote": vote, **keys}
