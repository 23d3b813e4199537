"""About half an hour of checks that need a person, a phone or a mailbox, so that no command can run them."""

from __future__ import annotations

from bot.doctor.installations import uses_oauth
from bot.settings import Settings

_ALWAYS = (
    "Paste the output of `quorate manifest` into the YAML tab of the app's “App Manifest” page. Slack accepts it.",
    (
        "Make a private channel with Quorate, you and two helpers: a secretary and a signatory. Type the commands "
        "below there."
    ),
    (
        "The secretary types `/quorate setup` and chooses the cluster model. In “Your rules”, they change “Members” "
        "by deleting all but the first two “Roles with a vote”. They skip the optional questions."
    ),
    (
        "They name you as Cluster Lead, themselves in the other voting role and as secretary, and the other helper "
        "as signatory. They choose “Send for approval”, and you choose “Approve”."
    ),
    (
        "On a phone, type `/quorate new` and start a vote on: That we spend £100 on paint. Leave the cost blank, and "
        "attach a PDF. Then choose “More options” and give a “Reason for confidentiality”. The PDF is still attached."
    ),
    (
        "Choose “Start vote”. The form asks about the £100, with no error from Slack, and still has the PDF. Enter "
        "100 as the cost, and choose “Start vote” again."
    ),
    (
        "The secretary's message and notifications, on a computer and on a phone, do not show the vote's title or "
        "wording. “Read in confidence” opens them in a window, from which the secretary can open the PDF."
    ),
    "In their request to vote, “View the card and its thread” opens the card, on the computer and on the phone.",
    (
        "Choose “Declare an interest” on the card, and describe one. The secretary is asked to rule, and their "
        "notification on the computer does not show what you wrote. In its window, they choose “Can vote”."
    ),
    (
        "Both of you vote “For” in the window, the secretary from a phone. The window shows the vote, and no "
        "notification does. Five minutes later, the card says “Carried, not yet final”."
    ),
    "The signatory is asked to sign, and can open the PDF. They choose “Sign”, and your result says who signed.",
    (
        "Wait two minutes. Type `/quorate meetings` and choose “Call a meeting”. Enter one for a minute ago, which "
        "must be after the vote closed, with one agenda item and notice given two weeks ago. Choose “None” "
        "as confidential. For the ratification, choose “Not in my list: keep it”. Choose “Save meeting”, then "
        "“Record meeting”."
    ),
    (
        "On the phone, type `/quorate run` and choose “Everyone is here”, then “Start meeting” without touching "
        "anything else. Every member is marked present, and you are not asked to submit again."
    ),
    (
        "On the computer, open “Run meeting” from Home and continue to your item. Type a motion and notes, choose "
        "“Hide”, and open it again. Both are there."
    ),
    "Add to the notes, close the window with ×, and open it again. The new words are there.",
    "Repeat the last two checks on an iPhone and on Android, or on whichever you have. Note any words that are lost.",
    "Use “Go to another item” to reach the ratification. Choose “Ratified without a count”, then “Record outcome”.",
    (
        "Choose “Close meeting”, and confirm the financial log. The secretary is asked to confirm the ratification. "
        "Once they have, the card says “Carried and final”."
    ),
    (
        "Start a vote that is not confidential, on: That the door be turquoise. Note whether Slack adds a preview of "
        "the card to the secretary's request. Erase the word turquoise with `/quorate erase`. No message or preview "
        "keeps it."
    ),
    "If a member is a single-channel guest, have them vote, and open Home and the PDF. Note what they can't do.",
)
_SOCKET_MODE = ("Type `/quorate help all`, and open a long page. Both appear in full.",)
_HTTP = ("In “Event Subscriptions” in the app's settings, the request URL is verified. Quorate's Home tab loads.",)
_MAIL = (
    (
        "Have Quorate email someone outside your organisation. The email's headers show that SPF, DKIM and DMARC "
        "passed, and the sender's name is complete."
    ),
    (
        "In Gmail on an iPhone, open the link in a member's email and choose “Send code”. Close the page, read the "
        "code, and open the link again. The page asks for the code, and accepts it."
    ),
    "Open a meeting's notice in Outlook and Gmail. Each offers to add the meeting to the calendar, at the right time.",
)
_OAUTH = ("Install the app in a second workspace, remove it, and install it again. The first workspace keeps working.",)


def list_manual_checks(settings: Settings) -> list[str]:
    """Return the checks that apply to these settings."""
    return [
        *_ALWAYS,
        *(_SOCKET_MODE if settings.socket_mode else _HTTP),
        *(_MAIL if settings.smtp_url is not None else ()),
        *(_OAUTH if uses_oauth(settings) else ()),
    ]
