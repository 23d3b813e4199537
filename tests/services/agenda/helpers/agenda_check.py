from dataclasses import replace

from bot.services.console.agenda_preview import describe_check
from bot.services.meetings.agenda_check import (
    ITEM,
    NESTED,
    PART,
    PUBLIC_TITLE,
    ROLE_PREFIX,
    ROLES,
    ROW_PREFIX,
    LineAnswers,
)
from bot.services.meetings.agenda_editing import AddItems, add_items
from bot.services.shared_writes.rehearsal import make_rehearsal
from bot.views.components.blocks import get_options
from bot.views.meetings.agenda_check import START, add_check
from storage.facts.proposals import PART_TWO, PUBLIC
from tests.services.agenda.helpers.pasted import DECLARATIONS, EN
from tests.support.services.world import SECRETARY
from tests.support.stories.agenda_check import read_outline

FINAL = ["1. Apologies", "2. Declarations of interest", "3. Flu clinics", "4. Physio", "5. AOB"]
DECISIONS_GO = "Under which item do ratifications and chair’s actions go?"
KEPT = "Not in my list: keep it"


class Check:
    """The rendered check of one form. Rows and options are named by their labels."""

    def __init__(self, world, by, service, command, **form):
        self.world, self.by, self.service, self.command, self.form = world, by, service, command, form
        self.answers = LineAnswers()

    async def show(self):
        form = {**self.form, "line_answers": self.answers}
        brief = await self.world.do(make_rehearsal(describe_check), self.command, self.by, request="", **form)
        view = add_check({"blocks": [], "state": {"values": {}}}, brief, self.answers, EN, submit="submit-call")
        names = (block.get("block_id", "") for block in view["blocks"])
        self.version = next(name.removeprefix(START) for name in names if name.startswith(START))
        fields = {block["block_id"]: block for block in view["blocks"] if block["type"] == "input"}
        self.roles = {role: get_options(fields.pop(role)["element"]) for role in ROLES if role in fields}
        self.lines = {
            option["text"]["text"]: option["value"] for option in get_options(fields.pop(PART_TWO)["element"])
        }
        asked = (block for name, block in fields.items() if not name.startswith(PUBLIC_TITLE))
        self.rows = {block["label"]["text"]: block for block in asked}
        self.outline = read_outline(view)
        initial = {label: row["element"].get("initial_option") for label, row in self.rows.items()}
        self.presets = {label: option["text"]["text"] if option else "" for label, option in initial.items()}
        return self

    async def choose(self, *confidential):
        """Choose the confidential lines, and show the check again."""
        keys = tuple(self.lines[line] for line in confidential)
        self.answers = replace(self.answers, version=self.version, part_two=keys)
        return await self.show()

    async def answer(self, changes=None, *, items=(), parts=(), nested=(), confidential=(), public_titles=None):
        """Make these lines items or parts. By default, no line is confidential, or unrecognised declarations."""
        if confidential:
            await self.choose(*confidential)
        chosen = {}
        for role, lines in ((ITEM, items), (PART, parts), (NESTED, nested)):
            keys = {option["text"]["text"]: option["value"] for option in self.roles.get(role, ())}
            chosen |= {ROLE_PREFIX + keys[line]: role for line in lines}
        usual = {label: preset or (KEPT if label == DECLARATIONS else "") for label, preset in self.presets.items()}
        for label, wanted in (usual | (changes or {})).items():
            row = self.rows[label]
            values = {option["text"]["text"]: option["value"] for option in get_options(row["element"])}
            chosen[row["block_id"].removeprefix(ROW_PREFIX)] = values[wanted] if wanted else ""
        keys = self.answers.part_two or (PUBLIC,)
        titles = dict.fromkeys(self.lines.values(), "Personal")
        titles |= {self.lines[line]: title for line, title in (public_titles or {}).items()}
        self.answers = LineAnswers(version=self.version, chosen=chosen, part_two=keys, public_titles=titles)
        return await self.world.do(self.service, self.command, self.by, line_answers=self.answers, **self.form)


async def show(world, meeting, *lines, by=SECRETARY, **form):
    return await Check(world, by, add_items, AddItems, meeting=meeting, titles="\n".join(lines), **form).show()


def list_codes(response):
    return [error.code for error in response.errors.values()]
