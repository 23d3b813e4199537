"""Constants of earlier releases, with their old values. The product no longer reads any of them."""

from __future__ import annotations

from datetime import timedelta

from bot.rules.days.ladder import RungKind
from bot.services.common.visibility import Readers

MAX_DECISIONS_SCANNED = 200
MAX_CLOSED_DECISIONS_SCANNED = 100
MAX_HOME_DECISIONS_SCANNED = 50
MAX_WAITING_DECISIONS_SCANNED = 100
MAX_PAST_MEETINGS_SCANNED = 3
MAX_DUTY_AGE = timedelta(days=1200)
DIGEST_CACHE_AGE = timedelta(minutes=1)
REMINDER_INTERVAL = timedelta(hours=4)
GUEST_ITEMS_AHEAD = 2
MIN_DIGITS_OF_BARE_SUM = 3
MAX_OPEN_ACTIONS = 10
MAX_REMINDED_ITEMS = 10
REMINDED_ITEM_STATES = ("proposed", "accepted")
UNREMINDED_ITEM_KINDS = ("declarations", "minutes")
MAX_PROPOSERS_TRIED = 100
MAX_MINUTED_TEXT_LENGTH, MAX_TITLE_LENGTH, MAX_NATURE_LENGTH = 2900, 150, 500

PLACE_COLUMN, PERSON_COLUMN, EMAIL_COLUMN = range(3)
PLACE_HEADINGS = frozenset({"place", "seat", "sedd"})
INTERESTS_FOR = {Readers.MEMBERS: range(10), Readers.OUTSIDE: (0, 1, 9), Readers.PUBLIC: range(8)}

FORBIDDEN_ERRORS = frozenset({"missing_scope", "not_allowed_token_type"})
UNCERTAIN_ERRORS = frozenset(
    {"fatal_error", "internal_error", "service_unavailable", "request_timeout", "team_added_to_org"}
)
MESSAGE_GONE_ERRORS = frozenset({"message_not_found", "cant_update_message", "edit_window_closed"})
SHUT_OUT_ERRORS = FORBIDDEN_ERRORS | {
    *("token_revoked", "account_inactive", "invalid_auth", "not_authed", "token_expired"),
    *("org_login_required", "ekm_access_denied", "team_access_not_granted"),
}

BY_DAY = "at once (next morning if at night)"
DIGEST_REASONS = {RungKind.CHAIR: "digest-why-chair", RungKind.SECRETARIAT: "digest-why-secretariat"}
HOME_ACTS = frozenset(
    {
        *("duty-done", "agenda-item", "meeting-declare", "meeting-cover", "minutes-approval", "minutes-copies"),
        *("minutes-release", "call-meeting", "name-alternate", "appoint"),
    }
)
SETUP_ACTS = ("activate", "go-on-setting-up", "go-on-changing")
OFFER_ACTS = ("answer-mandate", "answer-mandate-proxy", "vote-proxy")
INTEREST_ACTS = ("confirm-membership", "confirm-declarations", "declare-first", "rule-on-item")
MEETING_BUTTONS = {
    "meeting-agenda": ("agenda.show", "button-agenda"),
    "meeting-stand-down": ("meeting.agree-stand-down", "button-agree-stand-down"),
    "meeting-alternate": ("alternate.sent", "button-alternate-sent"),
    "meeting-deputy": ("alternate.sent", "button-alternate-sent"),
    "meeting-begin": ("meeting.run", "button-run"),
    "meeting-run": ("meeting.run", "button-run"),
    "meeting-minutes": ("minutes.send", "button-send-minutes"),
    "action": ("action.done", "button-done"),
}

FIRST_HELP_BUTTONS = {
    "vote": "decision.chosen",
    "duties": "home.duties",
    "decisions": "home.decisions",
    "open": "decision.open",
    "meeting": "home.meetings",
    "alternate": "decision.chosen",
}
WELCOME_STEPS = ("vote", "others", "clock")

OBJECTION_ANSWERS = {"gone": ("agreeing", "nothing"), "unnamed": ("absent", "nothing")}
RATIFICATION_VOTES = frozenset(
    {"against", "abstained", "no-vote", "refused-agreed", "refused-against", "refused-abstained"}
)

VOTE_EVENTS = frozenset(
    {
        "slack:ballot:cast",
        "slack:ballot:recorded",
        "slack:proxy:given",
        "slack:proxy:voted",
        "clock:decision:closed",
        "slack:decision:recounted",
    }
)
