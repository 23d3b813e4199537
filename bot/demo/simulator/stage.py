"""The shared state of one simulator instance, which is passed to its handlers."""

from dataclasses import dataclass, field

from bot.demo.simulator.fault_injection import FaultInjector
from bot.demo.simulator.sockets import Sockets
from bot.demo.simulator.workspace.call_log import Ledger
from bot.demo.simulator.workspace.manifest import Manifest
from bot.demo.simulator.workspace.modals import Modals
from bot.demo.simulator.workspace.triggers import Passes
from bot.demo.simulator.workspace.world import SharedFile, World


@dataclass(slots=True)
class Stage:
    """The state of one simulator. `url` is its base URL, and `strict` rejects unknown API arguments."""

    world: World
    manifest: Manifest
    modals: Modals
    passes: Passes
    sockets: Sockets
    ledger: Ledger
    weather: FaultInjector
    strict: bool = True
    url: str = ""
    mailbox_url: str = field(default="", kw_only=True)
    """The page that shows the app's emails, if there is one."""
    files: dict[str, SharedFile] = field(default_factory=dict)
    posted_at: dict[str, float] = field(default_factory=dict)
    history_interval: float = 0.0
    """If set, `conversations.history` allows one call of 15 messages per this many seconds.

    Slack applies that limit each minute to apps outside its Marketplace.
    """
    history_read_at: float = float("-inf")

    def response_url(self, name: str) -> str:
        return f"{self.url}/respond/{name}"
