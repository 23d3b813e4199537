from __future__ import annotations

from bot.services.common.rehearsal import make_rehearsal
from bot.services.meetings.agenda_check import PART_TWO, PART_TWO_REASON, ROW_PREFIX, LineAnswers
from bot.services.meetings.agenda_editing import AddItems, add_items
from bot.services.read_models.agenda_check import describe_check
from bot.views.components.blocks import get_options
from bot.views.meetings.agenda_check import add_check
from tests.services.agenda.helpers.pasted import EN
from tests.support.services.world import SECRETARY

FINAL = ["1. Apologies", "2. Declarations of interest", "3. Flu clinics", "4. Physio", "5. AOB"]
KEPT, LEFT_OFF = "Not in my list: keep it", "Not in my list: leave it off"


class Check:
    """The rendered check of one form. Rows and options are named by their labels."""

    def __init__(self, world, by, service, command, **form):
        self.world, self.by, self.service, self.command, self.form = world, by, service, command, form
        self.answers = LineAnswers()

    async def show(self):
        brief = await self.world.do(make_rehearsal(describe_check), self.command, self.by, request="", **self.form)
        self.version = brief.check.version
        view = add_check({"blocks": [], "state": {"values": {}}}, brief, self.answers, EN, submit="submit-call")
        fields = (block for block in view["blocks"] if block["type"] == "input")
        self.rows = {block["label"]["text"]: block for block in fields if block["block_id"] != PART_TWO_REASON}
        initial = {label: row["element"].get("initial_option") for label, row in self.rows.items()}
        self.presets = {label: option["text"]["text"] if option else "" for label, option in initial.items()}
        return self

    async def answer(self, changes=None):
        chosen = {}
        for label, wanted in (self.presets | (changes or {})).items():
            row = self.rows[label]
            values = {option["text"]["text"]: option["value"] for option in get_options(row["element"])}
            chosen[row["block_id"].removeprefix(ROW_PREFIX)] = values[wanted] if wanted else ""
        start = chosen.pop(PART_TWO, None)
        self.answers = LineAnswers(version=self.version, chosen=chosen, part_two=start, part_two_reason="Personal")
        return await self.world.do(self.service, self.command, self.by, line_answers=self.answers, **self.form)


async def show(world, meeting, *lines, by=SECRETARY, **form):
    return await Check(world, by, add_items, AddItems, meeting=meeting, titles="\n".join(lines), **form).show()


def list_codes(response):
    return [error.code for error in response.errors.values()]
