from icalendar import Calendar


def link(workspace, user):
    """The address that stands in the window."""
    view = workspace.slack.view(user)
    found = [
        e["text"] for block in view["blocks"] for part in block.get("elements", ()) for e in part.get("elements", ())
    ]
    return next(text for text in found if text.startswith("http"))


def summaries(raw):
    return [str(event["summary"]) for event in Calendar.from_ical(raw).walk("VEVENT")]
