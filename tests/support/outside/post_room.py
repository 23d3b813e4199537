"""A committee whose dentist has no Slack, with real delivery, a mail server on loopback and a fake Slack."""

import asyncio
import json
import re
from contextlib import asynccontextmanager
from dataclasses import dataclass, field, replace
from datetime import timedelta

from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from bot.delivery.mail_server import MailServer
from bot.delivery.outbox import LEASE_SECONDS, Delivery
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.personal.confidential_messages import render_own_message
from bot.runtime.clock import Clock
from bot.services.bodies.profiles import give_address
from bot.views.components.message_parts import OPEN_MESSAGE
from storage.facts import PersonKind
from storage.facts.addresses import Address
from tests.support.services.minutes.smtp_server import SmtpServer, open_post_box
from tests.support.services.settled import settled
from tests.support.services.world import PEOPLE, SECRETARY, Query, World

NIA, SITE, SENDER = PEOPLE["dental"], "https://quorate.example", "quorate@council.example"


@dataclass
class FakeSlack:
    posted: list[tuple[str, str]] = field(default_factory=list)
    edited: dict[str, str] = field(default_factory=dict)
    """The latest text of each edited message, by its timestamp."""
    edits: list[tuple[str, str]] = field(default_factory=list)
    blocks: dict[str, str] = field(default_factory=dict)
    """The latest blocks of each message as JSON, by its timestamp."""
    deleted: set[str] = field(default_factory=set)
    """The conversations in which every message so far has been deleted."""
    changed: asyncio.Event = field(default_factory=asyncio.Event)

    async def chat_postMessage(self, *, channel, text, blocks=(), **_):  # noqa: N802  as the SDK calls it
        self.posted.append((channel, text))
        self.blocks[f"{len(self.posted)}.0"] = json.dumps(blocks, ensure_ascii=False)
        self.changed.set()
        return {"channel": channel, "ts": f"{len(self.posted)}.0"}

    async def chat_update(self, *, channel, ts, text, blocks=(), **_):
        assert channel[0] in "CU"
        if channel in self.deleted:
            answer = {"data": {"ok": False, "error": "message_not_found"}, "headers": {}, "status_code": 200}
            response = AsyncSlackResponse(client=None, http_verb="POST", api_url="chat.update", req_args={}, **answer)
            raise SlackApiError("deleted", response)
        self.edited[ts] = text
        self.edits.append((channel, ts))
        self.blocks[ts] = json.dumps(blocks, ensure_ascii=False)

    def list_contents(self, channel):
        """Return the text and blocks of a conversation's messages as they are now."""
        numbers = (number for number, (to, _) in enumerate(self.posted, 1) if to == channel)
        blocks = (self.blocks[f"{number}.0"] for number in numbers)
        return [f"{text}\n{shown}" for text, shown in zip(self.list_texts(channel), blocks, strict=True)]

    def list_texts(self, channel):
        """Return a conversation's messages as they are now."""
        numbered = enumerate(self.posted, 1)
        return [self.edited.get(f"{number}.0", text) for number, (to, text) in numbered if to == channel]


@dataclass
class PostRoom:
    world: World
    box: SmtpServer
    slack: FakeSlack = field(default_factory=FakeSlack)

    def restart(self, url: str = "") -> None:
        self.delivery = Delivery(self.world.store, self.slack, Clock(by=lambda: self.world.now), history=False)
        self.delivery.mail.server = MailServer(url or self.box.url, SENDER, clock=self.delivery.clock)
        self.delivery.uploads.site = SITE

    async def move_outside(self, person: str, email: str = "", **address) -> None:
        def move(tx, _):
            tx.put_person(replace(tx.person(person), kind=PersonKind.OUTSIDE))
            entered = give_address(tx, person, email or f"{person}@practice.example")
            tx.update(Address, entered.id, **{"both_languages": False, "proven_at": tx.now(), **address})

        await self.world.do(move, Query, SECRETARY)

    async def deliver(self, **later) -> list:
        """Move the clock on, deliver all that is due, and return the new emails."""
        self.world.now += timedelta(**later)
        before = len(self.box.letters)
        while messages := await self.world.store.claim(50, self.world.now, LEASE_SECONDS):
            for message in messages:
                await self.delivery._deliver(message, asyncio.get_running_loop().time() + 60)
        return self.box.letters[before:]

    async def open_messages(self, person: str) -> list[str]:
        """Return a person's messages as they are now, with the window in place of each confidential one."""
        context = HandlerContext(self.world.store, self.slack)
        tap = Interaction(act=self.world.act(person, ""), name=OPEN_MESSAGE)
        contents = self.slack.list_contents(person)
        for index, content in enumerate(contents):
            if button := re.search(rf'"{OPEN_MESSAGE}".*?"value": "(\w+)"', content):
                window = await render_own_message(context, tap, button[1])
                contents[index] = json.dumps(window, ensure_ascii=False)
        return contents

    async def subjects(self, **later) -> list[str]:
        return [email["Subject"] for email in await self.deliver(**later)]

    async def welcome(self) -> None:
        """Get the welcome out of the way."""
        await self.world.do(
            lambda tx, _: tx.post("member-stops", body=self.world.body, to=NIA, key="first"),
            Query,
            SECRETARY,
        )
        await self.deliver()

    async def alerts(self) -> list[str]:
        return [message["data"]["trouble"] for message in await self.world.parcels("person-alert")]

    def told_secretary(self, words: str) -> list[str]:
        return [text for channel, text in self.slack.posted if channel == SECRETARY and words in text]


def text_of(email) -> str:
    return email.get_body(("plain",)).get_content().replace("\r\n", "\n")


@asynccontextmanager
async def open_post_room(folder, database="sqlite"):
    async with settled(database, folder) as world, open_post_box() as box:
        room = PostRoom(world, box)
        room.restart()
        yield room
