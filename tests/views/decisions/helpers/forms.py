import dataclasses

from bot.rules.facts.findings import Finding
from bot.services.decisions.form_data import OpeningBrief
from bot.text import words
from tests.support.views import briefs as b

SAY = words().at(b.OPENED)
IN_ORDER = Finding(code="in-order", met=True)


def _opening(**changes):
    made = OpeningBrief(body=b.body(), terms=b.terms(), may_open=IN_ORDER, earliest=b.CLOSES, zone="Europe/London")
    return dataclasses.replace(made, **changes)
