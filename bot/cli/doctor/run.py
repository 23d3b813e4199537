"""Runs every check of `quorate doctor` and prints the results, problems first."""

import asyncio
from typing import TextIO

from bot.cli.doctor.mail import check_mail, check_members_by_email
from bot.cli.doctor.records import Records, read_records
from bot.cli.doctor.remarks import CannotCheckError, Grade, Remark, has_trouble, print_remarks, trouble
from bot.cli.doctor.site import look_at_site
from bot.cli.doctor.storage import check_database, check_disk
from bot.cli.doctor.workspace import look_at_slack
from bot.oauth.accounts import is_workspace
from bot.runtime.settings import Settings, SettingsError, build_settings, read_settings

COULD_NOT = 2
_ORDER = (Grade.TROUBLE, Grade.NOTE, Grade.WELL)


def doctor(*, out: TextIO, team: str = "", email: str = "") -> int:
    """Return 0 if nothing needs fixing, 1 if something does, or 2 if this version cannot use the settings or database.

    With `team`, only that workspace and its committees are checked. With `email`, a test email is sent there.
    """
    remarks = []
    try:
        settings = read_settings()
    except SettingsError as error:
        remarks = [
            trouble(f"{problem}.", "docs/administration/slack.md lists the settings.") for problem in error.problems
        ]
        try:
            settings = build_settings()
        except SettingsError:
            print_remarks(remarks, out)
            return COULD_NOT
    database = check_database(settings.database_url)
    remarks += [*database.remarks, check_disk(settings.database_url)]
    try:
        remarks += asyncio.run(_check_services(settings, team, can_read=database.can_read, email=email))
    except CannotCheckError as error:
        print(error, file=out)
        return COULD_NOT
    print_remarks(sorted(remarks, key=lambda remark: _ORDER.index(remark.grade)), out)
    return COULD_NOT if database.is_newer else int(has_trouble(remarks))


async def _check_services(settings: Settings, team: str, *, can_read: bool, email: str) -> list[Remark]:
    records = await read_records(settings.database_url, team) if can_read else Records()
    installed = (row.team for row in records.installations or () if is_workspace(row.team))
    return [
        *records.remarks,
        *await look_at_slack(settings, records.bodies, installations=records.installations, team=team),
        *await look_at_site(settings, team or next(installed, "")),
        *await check_mail(settings, email),
        *check_members_by_email(settings, records.addresses),
    ]
