"""Set up the committees that a committees file lists."""

from __future__ import annotations

import io
import sys
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from bot.cli.adopt_checks import holders, list_meeting_times, name_person
from bot.cli.adopt_earlier import DeclinedError, Previewer
from bot.cli.adopt_form import BodiesFile, BodyEntry
from bot.imports.earlier_layout import is_wanted
from bot.imports.files import read_workbook, text_of
from bot.rules.facts.findings import Finding
from bot.services.bodies.adoption import AdoptBodies, AdoptBody, Adopted, NotAllError, adopt_bodies
from bot.services.common.fields import FieldErrors
from bot.services.imports.in_files import PeopleQuery, people_in
from bot.services.imports.rosters import NAMES_NOBODY, Roster
from bot.terms.reading import read_terms_data
from storage.facts import Act
from storage.store import Store


def read_bodies(data: Mapping[str, Any]) -> tuple[BodyEntry, ...]:
    """Validate the file's data and return its committees. Raises ValidationError listing every problem."""
    return tuple(BodiesFile.model_validate(data).bodies)


async def adopt(
    store: Store,
    team: str,
    bodies: tuple[BodyEntry, ...],
    beside: Path,
    on_list: Callable[[BodyEntry, Roster], None] | None = None,
    *,
    previewer: Previewer | None = None,
) -> Sequence[Adopted | FieldErrors]:
    """Set up all the committees or none of them, and return a result for each.

    If one fails, the others get empty FieldErrors and are not set up either. Terms are a shipped name, or a path
    relative to the folder `beside`. `on_list` is called with each list of people once it has been read. Returns no
    results if the preview of earlier records is declined. Without a `previewer`, only its warnings are printed.
    """
    act = Act(team=team, person="", request="", via="file")
    commands = tuple([(await _add_people(store, _build_command(act, body, beside), body, beside)) for body in bodies])
    for body, (_, roster) in zip(bodies, commands, strict=True):
        if on_list is not None and roster is not None:
            on_list(body, roster)
    failures = tuple(FieldErrors(errors=_list_errors(roster)) for _, roster in commands)
    if any(result.errors for result in failures):
        return failures
    named = tuple((command, body.parent or "") for (command, _), body in zip(commands, bodies, strict=True))
    workbooks = {
        body.key: read_workbook((beside / body.earlier).read_bytes(), is_wanted) for body in bodies if body.earlier
    }
    adoption = AdoptBodies(act=act, bodies=named, earlier=workbooks)
    try:
        if workbooks:
            previewer = previewer or Previewer(io.StringIO(), err=sys.stderr)
            adoption = replace(adoption, earlier=await previewer.review(store, adoption, workbooks))
        return await store.run(adopt_bodies, adoption)
    except DeclinedError:
        return ()
    except NotAllError as error:
        return error.answers


def _list_errors(roster: Roster | None) -> dict[str, Finding]:
    if roster is None:
        return {}
    errors = {f"people.{doubt.at}": doubt.finding for doubt in roster.doubts}
    return errors if errors or roster.has_people else {"people": NAMES_NOBODY}


async def _add_people(
    store: Store, command: AdoptBody, body: BodyEntry, beside: Path
) -> tuple[AdoptBody, Roster | None]:
    """Add the people from the committee's list file to the command. Entries in the YAML file override them."""
    if body.people is None:
        return command, None
    text = text_of((beside / body.people).read_bytes())
    query = PeopleQuery(act=command.act, key=body.key, text=text, terms=command.terms, fill=command.fill)
    roster = await store.read(people_in, query)
    if not roster.was_read:
        return command, None
    seats = {**roster.seats, **dict.fromkeys(body.seats), **command.seats}
    attendees = {at: person for at, person in roster.attendees.items() if at not in body.attendees}
    attendees |= command.attendees
    unchanged = {f"seats.{at}" for at, person in roster.seats.items() if seats[at] == person}
    unchanged |= {f"attendees.{at}" for at, person in roster.attendees.items() if attendees.get(at) == person}
    with_people = replace(
        command,
        seats=seats,
        attendees=attendees,
        officers={**{office: tuple(people) for office, people in roster.officers.items()}, **command.officers},
        outside={**{office: tuple(people) for office, people in roster.outside.items()}, **command.outside},
        since={name: day for name, day in roster.since.items() if name in unchanged or name.startswith("officers.")},
    )
    return with_people, roster


def _build_command(act: Act, body: BodyEntry, beside: Path) -> AdoptBody:
    return AdoptBody(
        act=act,
        key=body.key,
        name=body.name,
        channel=body.channel,
        terms=read_terms_data(body.terms, relative_to=beside),
        fill=body.fill,
        seats=holders(body.seats),
        attendees=holders(body.attendees),
        officers={office: tuple(map(name_person, people)) for office, people in body.officers.items()},
        outside={
            office: tuple((contact.name, contact.email) for contact in contacts)
            for office, contacts in body.outside.items()
        },
        language=body.language,
        meetings=tuple(
            (meeting.kind, held or meeting.held)
            for meeting, held in zip(body.meetings, list_meeting_times(body, beside), strict=True)
        ),
    )
