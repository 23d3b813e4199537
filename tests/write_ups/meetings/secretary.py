"""Drive "Run meeting" as the secretary, and count her taps: one for a button, tick or field, and two for a menu."""

from typing import Any

from bot.services.results.earlier_matters import FIELD_PREFIX
from tests.support.stories.console import Console

MENUS = frozenset(
    {"static_select", "multi_static_select", "users_select", "multi_users_select", "datepicker", "timepicker"}
)


class Secretary(Console):
    """Every method that touches the screen counts, so a story can't leave taps out."""

    async def open(self) -> str:
        self.taps += 1
        return await super().open()

    async def press(self, action: str) -> str:
        elements = (element for block in self.view["blocks"] for element in block.get("elements", ()))
        self.taps += not any(element.get("action_id") == action for element in elements)  # It is in a menu.
        return await super().press(action)

    async def choose(self, name: str, wanted: Any) -> str:
        block, before = self.field(name), self.taps
        if name == "next" and block["element"]["initial_option"]["value"] == wanted:
            return self.text
        text = await super().choose(name, wanted)
        choices = len(wanted) if isinstance(wanted, list) else 1
        self.taps = before + choices * (2 if block["element"]["type"] in MENUS else 1)
        return text

    async def write(self, *boxes: str) -> None:
        """Type the item's notes. Each further box must appear once the one before is nearly full."""
        name = self.field("notes")["block_id"] if boxes else ""
        for number, text in enumerate(boxes, 1):
            await self.choose(name if number == 1 else f"{name}+{number}", text)

    async def next_item(self, notes: str = "") -> str:
        """During a live meeting the screen waits for the Chair's confirmation, which she can give afterwards."""
        if self.submit_label == "Save notes":
            return await self.fill_in("meeting.settle")
        return await super().next_item(notes)

    def expect(self, title: str) -> None:
        assert title in self.title, f"expected {title!r}, but the screen shows: {self.text}"

    async def note(self, title: str, *notes: str) -> None:
        """Finish an item that has no further decision."""
        self.expect(title)
        await self.write(*notes)
        await self.next_item()

    async def agree(self, title: str, motion: str, **cost: str) -> None:
        """Record a motion that everyone agreed, and stay on its result."""
        self.expect(title)
        await self.submit(next="agreed", text=motion, **cost)
        if self.field("how"):
            await self.submit()

    async def move(self, title: str, motion: str, how: str, *supporters: str, **cost: str) -> None:
        """Put a motion, with its proposer and seconder if it had them, and say how it was decided."""
        self.expect(title)
        if not supporters and how in [option["value"] for option in self.field("next")["element"]["options"]]:
            await self.submit(next=how, text=motion, **cost)
            return
        await self.submit(next="put", text=motion, **cost)
        if self.field("interests"):  # The rules ask for declarations before the first motion.
            await self.submit(interests="none")
        if supporters and not self.field("proposed_by"):
            await self.press("console.supporters")
        if supporters:
            await self.choose("proposed_by", supporters[0])
        if supporters[1:]:
            await self.choose("seconded_by", list(supporters[1:]))
        await self.submit(how=how)
        if asked := [block["block_id"] for block in self.view["blocks"] if block["block_id"].startswith(FIELD_PREFIX)]:
            await self.submit(**{name: "different matter" for name in asked if self.field(name)})

    async def record_count(self, **figures: int) -> None:
        """Enter a show of hands without names, and stay on its result."""
        await self.submit(**{f"count.{choice}": str(figure) for choice, figure in figures.items()})
        if boxes := [block["block_id"] for block in self.view["blocks"] if block["block_id"].startswith("missing.")]:
            await self.submit(**{boxes[0]: ["yes"]})

    async def name_voters(self, most: str) -> None:
        await self.press("console.names")
        await self.submit(most=most)

    async def mark_left(self, name: str) -> None:
        """Remove one name from the list of those present, which is one tap."""
        await self.press("meeting.attendance")
        listed = self.field("present")["element"]["initial_options"]
        before = self.taps
        await self.choose("present", [option["value"] for option in listed if name not in option["text"]["text"]])
        self.taps = before + 1
        await self.submit(why="arrived or left")

    async def say_who_was_present(self, people: str) -> None:
        """Answer the question that only a write-up asks, about an item that is out of turn."""
        if self.field("people"):
            await self.submit(people=people)

    async def defer(self, title: str, **until: str) -> None:
        self.expect(title)
        await self.submit(next="deferred", **until)

    async def take(self, title: str) -> None:
        """Go to another item, accepting the one that the form offers if it is the right one."""
        await self.press("console.agenda")
        offered = self.field("go_to")["element"].get("initial_option", {"text": {"text": ""}})
        await self.submit(**({} if title in offered["text"]["text"] else {"go_to": title}))
        self.expect(title)

    async def declare(self, **interest: str) -> None:
        await self.submit(interests="yes")
        await self.submit(**interest)

    def find_row(self, title: str) -> dict[str, Any]:
        """Return the first row of a write-up's agenda whose heading contains `title`."""
        rows = (block for block in self.view["blocks"] if block["block_id"].startswith("row.") and "text" in block)
        row = next((row for row in rows if title in row["text"]["text"].splitlines()[0]), None)
        assert row is not None, f"no row {title!r} in: {self.text}"
        return row

    def read_row(self, title: str) -> list[str]:
        return self.find_row(title)["text"]["text"].replace("*", "").replace("\N{NO-BREAK SPACE}", " ").splitlines()

    def list_row_controls(self, title: str) -> dict[str, tuple[str, str, str | None]]:
        """Return the action ID, block ID and menu value of a row's button and each of its menu's options, by label."""
        row = self.find_row(title)
        name = row["block_id"].partition("~")[0]
        below = next(block for block in self.view["blocks"] if block["block_id"].startswith(f"{name}.add"))
        button, *menus = below["elements"]
        controls = {button["text"]["text"]: (button["action_id"], below["block_id"], None)}
        options = (option for menu in menus for option in menu["options"])
        return controls | {option["text"]["text"]: ("menu", below["block_id"], option["value"]) for option in options}

    async def tap_row(self, title: str, label: str) -> str:
        action, block, option = self.list_row_controls(title)[label]
        self.taps += 2 if option else 1
        await self.slack.press_view(self.user, action, option, block_id=block)
        return self.text

    async def add_decision(self, title: str, motion: str, **cost: str) -> None:
        """From the agenda, record a motion that everyone agreed."""
        await self.tap_row(title, "Decision")
        await self.submit(next="agreed", text=motion, **cost)

    async def add_vote(self, title: str, motion: str, **cost: str) -> None:
        """From the agenda, record a show of hands with names, in which everyone is in favour."""
        await self.tap_row(title, "Decision")
        await self.move(title, motion, "hands", **cost)
        await self.name_voters("for")
        await self.submit()

    async def add_deferral(self, title: str, **until: str) -> None:
        await self.tap_row(title, "Defer")
        await self.submit(**until)

    async def close(self, **times: str) -> None:
        assert self.submit_label == "Close meeting", self.text
        if "started" not in times and "initial_time" in self.field("started")["element"]:
            await self.choose("started", None)  # A live meeting offers the time at which it was started in Quorate.
        confirmation = {"confirmed": "yes"} if self.field("confirmed") else {}
        assert "Meeting closed." in await self.submit(**times, **confirmation)
