"""Drives the "Run meeting" screen as a person does, and counts their taps."""

from typing import Any

from bot.views.components.blocks import get_options
from tests.support.stories.agenda_check import submit_and_accept
from tests.support.views.reading import read
from tests.support.waiting import LoopLimit


class Console:
    """One person's screen. Fields are named by block ID, and options by value or by part of their label.

    A write-up opens on its agenda. Unless `uses_agenda` is set, this driver goes on from there to the first item.
    """

    uses_agenda = False
    accepts_agenda_check = True

    def __init__(self, slack, user: str, channel: str) -> None:
        self.slack, self.user, self.channel = slack, user, channel
        self.taps = 0

    @property
    def view(self) -> dict[str, Any]:
        return self.slack.view(self.user)

    @property
    def text(self) -> str:
        return "\n".join(read(self.view["blocks"])) if self.view else ""

    @property
    def submit_label(self) -> str:
        return self.view.get("submit") or ""

    @property
    def title(self) -> str:
        """The number and title of the current item."""
        return next((block["text"]["text"] for block in self.view["blocks"] if block["type"] == "header"), "")

    def field(self, name: str) -> dict[str, Any] | None:
        def has_name(block_id: str) -> bool:
            plain = block_id.partition("~")[0]
            is_hands = plain.startswith("hands.") and plain.split(".", 2)[2] == name
            is_count = plain.startswith("count.") and f"count.{plain.rpartition('.')[2]}" == name
            prefixes = {"notes": "notes.", "replaces": "same.replaces."}
            return plain == name or is_hands or is_count or plain.startswith(prefixes.get(name, ()))

        inputs = (block for block in self.view["blocks"] if block["type"] == "input")
        return next((block for block in inputs if has_name(block["block_id"])), None)

    def options(self, name: str) -> list[str]:
        return [option["text"]["text"] for option in get_options(self.field(name)["element"])]

    def _find(self, name: str, wanted: Any) -> tuple[dict[str, Any], Any]:
        block = self.field(name)
        assert block is not None, f"no field {name!r} in: {self.text}"
        options = get_options(block["element"])
        if not options:
            return block, wanted

        def find(label: str) -> str:
            matches = [option for option in options if option["value"] == label]
            matches += [option for option in options if label in option["text"]["text"]]
            assert matches, f"no option {label!r} among {self.options(name)}"
            return matches[0]["value"]

        return block, find(wanted) if isinstance(wanted, str) else [find(label) for label in wanted]

    async def open(self) -> str:
        while self.view:
            await self.slack.close(self.user)
        await self.slack.command(self.user, self.channel, "/quorate run")
        return await self.go_item_by_item()

    async def go_item_by_item(self) -> str:
        blocks = self.view["blocks"] if self.view else ()
        if not self.uses_agenda and any(block["block_id"] == "write-up" for block in blocks):
            await self.press("console.steps")
        return self.text

    def show_earlier_page(self, *controls: dict[str, Any]) -> None:
        """Replace the screen with an earlier release's page of buttons, as if it were open during an upgrade."""
        modals = self.slack.stage.modals
        view = modals.top(self.user)
        page = {name: view.given[name] for name in ("type", "callback_id", "title", "private_metadata")}
        modals.update(view, {**page, "blocks": [{"type": "actions", "block_id": "rest.", "elements": list(controls)}]})

    async def press(self, action: str) -> str:
        self.taps += 1
        await self.slack.press_view(self.user, action)
        return await self.go_item_by_item() if action == "meeting.run" else self.text

    async def press_row(self, label: str) -> str:
        """Press the button beside the first text that contains `label`."""
        row = next(block for block in self.view["blocks"] if "accessory" in block and label in block["text"]["text"])
        self.taps += 1
        await self.slack.press_view(self.user, row["accessory"]["action_id"], block_id=row["block_id"])
        return self.text

    async def choose(self, name: str, wanted: Any) -> str:
        """Set a field without submitting. The screen is re-rendered if the field asks for that."""
        if name == "most" and self.field("count.for"):
            await self.press("console.names")
        block, value = self._find(name, wanted)
        self.taps += len(value) + 1 if isinstance(value, list) else "options" in block["element"]
        if block.get("dispatch_action"):
            await self.slack.press_view(self.user, block["element"]["action_id"], value, block_id=block["block_id"])
        else:
            self.slack.stage.modals.top(self.user).raw[block["block_id"]] = {block["element"]["action_id"]: value}
        return self.text

    async def try_submit(self, **values: Any) -> str:
        """Fill in the fields, press the submit button, and return the errors that Slack shows on fields."""
        for name, wanted in values.items():
            await self.choose(name, wanted)
        self.taps += 1
        if self.accepts_agenda_check:
            outcome = await submit_and_accept(self.slack, self.user, {})
        else:
            outcome = await self.slack.submit(self.user, {})
        await self.go_item_by_item()
        return "\n".join(outcome.errors.values())

    async def submit(self, **values: Any) -> str:
        errors = await self.try_submit(**values)
        assert not errors, errors
        return self.text

    async def fill_in(self, action: str, **values: Any) -> str:
        """Open a form on top of the screen and submit it."""
        await self.press(action)
        return await self.submit(**values)

    async def start(self, *present: str, chair: str = "") -> str:
        """Open the screen and start the meeting with these seats or names ticked, or with everyone."""
        await self.open()
        if not present:
            await self.press("console.everyone")
        left = set(present)
        groups = [block for block in self.view["blocks"] if present and block["block_id"].startswith("present.")]
        for group in groups:
            matches = {
                name: option["value"]
                for option in group["element"]["options"]
                for name in left
                if name == option["value"] or (name != name.lower() and name in str(option))
            }
            preset = (option["value"] for option in group["element"].get("initial_options", ()))
            secretary = [value for value in preset if value.startswith("guest.") and value not in matches.values()]
            await self.choose(group["block_id"].partition("~")[0], [*matches.values(), *secretary])
            self.taps -= len(secretary)
            left -= matches.keys()
        assert not left, f"not listed: {left}"
        if self.field("in-chair"):  # Where two take turns to chair, it is the first one's turn by default.
            errors = await self.try_submit()
            return await self.submit(**{"in-chair": chair or self.options("in-chair")[0]}) if errors else self.text
        return await self.submit()

    async def tie_organisations(self) -> str:
        """Put half of the organisations against. If their number is odd, the last one abstains."""
        rows = {row: row.partition(" \N{EN DASH} ")[0] for row in self.options("against")}
        names = list(dict.fromkeys(rows.values()))
        half = len(names) // 2
        for side, chosen in (("against", names[:half]), ("abstain", names[half * 2 :])):
            if chosen:
                await self.choose(side, [row for row, name in rows.items() if name in chosen])
        return self.text

    async def next_item(self, notes: str = "") -> str:
        """Finish the current item without deciding anything more."""
        answers = {"interests": "none", "next": "note", "unfinished": "done"}
        values = {name: value for name, value in answers.items() if self.field(name)}
        assert values or self.submit_label in ("Next item", "Confirm and move on"), self.text
        return await self.submit(**values, **({"notes": notes} if notes else {}))

    async def open_business(self) -> str:
        """Take the welcome and the declarations, with nothing to declare."""
        limit = LoopLimit()
        while self.title.endswith(("Welcome and apologies", "Declarations of interest")):
            limit.count_turn()
            await self.next_item()
        return self.text

    async def go_to(self, title: str) -> str:
        return self.text if title in self.title else await self.fill_in("console.agenda", go_to=title)

    async def discuss(self) -> str:
        """Get to the fields for a motion on the current item, even if one has been decided already."""
        if not self.field("next"):
            await self.press("console.discuss")
        return self.text if self.submit_label == "Put motion" else await self.choose("next", "put")

    async def put(self, text: str, how: str = "vote", amount: str = "", **values: Any) -> str:
        """Put a motion and say how it is being decided."""
        await self.discuss()
        await self.submit(text=text, amount=amount)
        return await self.submit(how=how, **values)

    async def count(self, *figures: object) -> str:
        """Enter a show of hands as for, against and abstained, and return any errors."""
        names = ("count.for", "count.against", "count.abstain")
        return await self.try_submit(**{name: str(figure) for name, figure in zip(names, figures, strict=False)})

    async def put_in_full(self, text: str, consensus: str = "vote", amount: str = "", **values: Any) -> str:
        """Put a motion with its further details, such as a title of its own."""
        await self.discuss()
        await self.submit(text=text, amount=amount)
        await self.press("console.details")
        return await self.submit(how=consensus, **values)

    async def close_vote(self) -> str:
        await self.open()
        assert self.submit_label.startswith("Close vote"), self.text
        return await self.submit()

    async def close_meeting(self, **values: Any) -> str:
        await self.open()
        if self.submit_label != "Close meeting":
            await self.press("meeting.close")
        return await self.submit(**values)
