"""In the planning group and the partnership, a list of members supplies the titles and organisations."""

from __future__ import annotations

import csv
import io

import pytest

from bot.imports.files import text_of
from bot.rules.editing.officers import name_line
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.reading import read_terms
from bot.services.bodies.known_people import RememberPerson, remember_person
from bot.services.imports.reading import read_roster
from bot.services.people.places import list_needed_offices
from bot.services.setup.blanks import FillBlanks, fill_blanks
from bot.services.setup.drafts import DraftSaved
from bot.services.setup.listed import TakeList, take_list
from bot.text import words
from bot.views.bodies.listed import listed
from storage.facts import Person
from tests.model.product import FILLS
from tests.services.imports.helpers.ordinary_lists import Setup
from tests.support.imports import member_lists as lists
from tests.support.imports.member_lists import BOARD, CITY, CLUSTERS, COUNCIL, ICB, PARTNERSHIP, PLANNING_TABLE
from tests.support.imports.workbooks import save
from tests.support.services.world import SECRETARY, TEAM, terms_data
from tests.support.views.reading import read

PEOPLE = [Person(team=TEAM, id=f"U8{at:02}", name=name) for at, name in enumerate(lists.NAMES)]
NAMES = {person.id: person.name for person in PEOPLE}


class Group(Setup):
    async def begin(self, model):
        await self.start(model)
        values = {"quorum": "3"} if model == "pcpg" else {}
        await self.world.do(fill_blanks, FillBlanks, SECRETARY, draft=self.draft, values=values)

    async def submit(self, text, **changed):
        """Paste a list, and send its form back with every preset but these."""
        roster = await self.paste(text)
        changed = {(name.replace("_", ".") if "_" in name else f"{name}.0"): value for name, value in changed.items()}
        self.said = {doubt.field: doubt.answer for doubt in roster.questions if doubt.answer} | changed
        return await self.world.do(take_list, TakeList, SECRETARY, draft=self.draft, said=self.said)

    async def accept(self, text, **changed):
        assert isinstance(result := await self.submit(text, **changed), DraftSaved), (text, result)
        self.saved, self.terms = await self.load()
        self.seats = {NAMES.get(who, who): self.terms.seat(seat) for seat, who in self.saved.seats.items()}

    async def show(self, **said):
        return "\n".join(read(listed("D1", await self.read(**said), (await self.load())[1], words())["blocks"]))

    def describe(self):
        """Return each member's title, and the organisation whose vote they share."""
        homes = self.terms.organisations
        return {
            name: (seat.title, homes[seat.organisation] if seat.votes else None) for name, seat in self.seats.items()
        }

    def name(self, *seats):
        return [NAMES[self.saved.seats[seat]] for seat in seats]

    def vote(self, in_favour, against=(), also=()):
        choices = dict.fromkeys(in_favour, Choice.FOR) | dict.fromkeys(against, Choice.AGAINST)
        ballots = tuple(Ballot(seat=self.seats[name].id, choice=choice) for name, choice in choices.items())
        present = frozenset(self.seats[name].id for name in (*choices, *also))
        chair = next(seat for seat in self.terms.may_preside if seat in present)
        facts = {"ballots": ballots, "present": present, "presiding": chair}
        return decide(self.terms, Record(channel=Channel.MEETING, decision_class="ordinary", **facts)).result.value


@pytest.fixture
async def group(world):
    for person in PEOPLE:
        await world.do(remember_person, RememberPerson, person.id, person=person)
    return Group(world)


def write_csv(rows, separator=","):
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows(rows)
    return text.getvalue()


def fold(described):
    return {name: (title.lower(), home and home.lower()) for name, (title, home) in described.items()}


async def test_a_planning_group_keeps_its_own_titles_however_its_table_is_written(group):
    expected = {lists.strip_name(name): (title, home) for _, title, name, home in lists.PLANNING_GROUP}
    rows = lists.PLANNING_ROWS
    for text in (
        PLANNING_TABLE,
        write_csv(rows),
        write_csv(rows, ";"),
        write_csv([row[::-1] for row in rows], "|"),
        write_csv(rows[1:], "\t"),
        PLANNING_TABLE.upper(),
        PLANNING_TABLE.lower(),
        "Teifi Planning Group: members, 2027\n\n" + PLANNING_TABLE.replace("\n", "\n\t\t\n"),
        text_of(save({"Members": rows})),
    ):
        await group.begin("pcpg")
        await group.accept(text)
        assert fold(group.describe()) == fold(expected), text
        assert group.name(group.terms.chair, group.terms.vice_chair) == ["Nia Rees", "Eleri Watkins"]
        assert [NAMES[who] for who in group.saved.attendees.values()] == ["Max Ford"]
        assert [name for name, seat in group.seats.items() if seat.chair_of] == ["Eve Marsh", "Fay Dunn"]
        assert group.terms.open_blanks == ()
    assert group.describe() == expected


async def test_a_partnership_keeps_its_own_titles_however_its_lines_are_written(group):
    expected = {name: (title, home if says.startswith("voting") else None) for name, title, home, says in PARTNERSHIP}
    layouts = (
        "{} - {} - {} ({})",
        "{}: {}, {} ({})",
        "{}\t{}\t{}\t{}",
        "{1}, {2} ({3}) – {0}",
        "• {0} ({3}); {1}; {2}",
    )
    for text in (
        lists.PARTNERSHIP_LINES,
        *("\n".join(layout.format(*row) for row in PARTNERSHIP) for layout in layouts),
        "Membership, April 2027\n\n" + lists.PARTNERSHIP_LINES.upper().replace("\n", "\n\n"),
        write_csv([("Name", "Job title", "Employer", "Notes"), *PARTNERSHIP]),
    ):
        await group.begin("pmg")
        await group.accept(text)
        assert fold(group.describe()) == fold(expected), text
        assert group.name(*group.terms.may_preside) == ["Priya Nair", "Ruth Adler"]
        partners = [group.terms.organisations[name].lower() for name in ("ccg", "council")]
        assert partners == [ICB.lower(), CITY.lower()]


async def test_each_organisation_in_a_planning_group_has_one_vote(group):
    await group.begin("pcpg")
    await group.accept(PLANNING_TABLE)
    assert len(group.terms.units) == 7
    board = ["Nia Rees", "Ceri Lake", "Dev Shah"]
    assert group.vote(board, ["Jo Kemp", "Kit Lowe"]) == "lost", "the council votes while its director is away"
    assert group.vote(["Nia Rees", "Kit Lowe"], ["Ceri Lake", "Dev Shah", "Guto Wyn"]) == "carried"
    assert group.vote(["Eve Marsh", "Fay Dunn"], ["Nia Rees", "Kit Lowe"]) == "lost"
    assert group.vote(["Eve Marsh", "Kit Lowe", "Guto Wyn"], ["Fay Dunn", "Nia Rees"]) == "carried"
    assert group.vote(["Fay Dunn", "Kit Lowe", "Guto Wyn"], ["Eve Marsh", "Nia Rees"]) == "carried"
    assert group.vote(["Nia Rees", "Kit Lowe"]) == "inquorate"
    assert group.vote(["Nia Rees", "Kit Lowe"], also=["Hana Ito"]) == "carried", "a joint post counts to the quorum"


async def test_a_partnership_needs_both_partners_and_their_agreement(group):
    await group.begin("pmg")
    await group.accept(lists.PARTNERSHIP_LINES)
    assert group.vote(["Tunde Bakare", "Ruth Adler"]) == "carried"
    assert group.vote(["Tunde Bakare"], ["Ruth Adler"]) == "referred"
    assert group.vote(["Ruth Adler"], also=["Priya Nair", "Una Bright", "Sam Okoro"]) == "inquorate"


@pytest.mark.parametrize(
    ("model", "text", "owners"),
    [
        ("pcpg", PLANNING_TABLE, {"terms-review": "chair", "chair-rotation": "member"}),
        ("pmg", lists.PARTNERSHIP_LINES, {"progress-report": "chair", "budget-plan": "council"}),
    ],
    ids=["pcpg", "pmg"],
)
async def test_a_task_whose_role_has_gone_is_the_chairs(group, model, text, owners):
    await group.begin(model)
    await group.accept(text)
    assert owners.items() <= {duty.name: duty.owner for duty in group.terms.duties}.items()
    assert list_needed_offices(group.terms) == list_needed_offices(read_terms(terms_data(model)))


async def test_no_preset_counts_until_the_form_has_shown_it(group):
    await group.begin("pcpg")
    await group.paste(PLANNING_TABLE.replace("\n\tDirector of Planning", "\nTeifi UHB\tDirector of Planning"))
    assert {"members.0", "votes.0", "chair.0", "organisation.4"} <= (await group.take()).errors.keys()
    page = await group.show()
    assert "Organisations with 1 vote each: 8" in page
    assert f"{BOARD}: cast by County Director" in page
    assert "Teifi UHB: cast by Director of Planning" in page
    assert f"{CLUSTERS}: shared by North Cluster Lead and South Cluster Lead" in page
    assert "Columns not used" not in page


async def test_her_answers_replace_the_presets(group):
    await group.begin("pcpg")
    answers = {"members": "2,3,4,5,6,8,11,16", "votes": "3,4,5,6,8,11", "chair": "6", "lead_5": "6"}
    assert set((await group.submit(PLANNING_TABLE, **answers)).errors) == {"organisation.11"}
    await group.accept(PLANNING_TABLE, **answers, organisation_11=BOARD.lower(), organisation_4="Teifi Housing")
    assert group.describe()["Hana Ito"] == ("Senior Community Nurse", BOARD)
    assert group.describe()["Jo Kemp"] == ("Integrated Team Manager", "Teifi Housing")
    assert group.describe()["Max Ford"] == ("Head of Adult Care", None)
    assert group.name(group.terms.chair, group.seats["Ceri Lake"].id) == ["Ceri Lake"] * 2
    assert (bool(group.seats["Ceri Lake"].leads), group.seats["Nia Rees"].leads) == (True, None)
    assert len(group.saved.attendees) == 6


@pytest.mark.parametrize(
    ("answers", "reason"),
    [
        ({"members": "1,2,3", "votes": "2,3,4"}, "Someone in attendance can’t have a vote"),
        ({"partner-council": name_line(ICB)}, "Choose a different organisation for each partner"),
        ({"votes": "2"}, "Give a vote to a member from each partner"),
        ({"members": "2,3", "first-alternate": "1"}, "Someone in attendance can’t hold this office"),
        ({"first-alternate": "3", "second-alternate": "3"}, "Choose a different member for each office"),
    ],
)
async def test_answers_that_the_terms_forbid_are_asked_again_with_the_reason(group, answers, reason):
    await group.begin("pmg")
    assert (await group.submit(lists.PARTNERSHIP_LINES, **answers)).errors
    assert reason in await group.show(**answers)


async def test_cluster_leads_share_one_vote_even_if_each_names_their_own_cluster(group):
    await group.begin("pcpg")
    text = f"""Name\tRole\tOrganisation\tEmail
Nia Rees (Chair)\tCounty Director\t{BOARD}
Eve Marsh\tCluster Lead\tNorth Cluster
Fay Dunn (Vice Chair), Guto Wyn\tCluster Leads\t{BOARD}
Vacant\tDirector of Housing\t{COUNCIL}
Ola Kent\tChief Officer\tLlais\tola@example.org
Kit Lowe (resigned)\tChief Officer\tMind
Jo Kemp\tSecretary\t{BOARD}"""
    await group.accept(text)
    assert group.describe() == {
        "Nia Rees": ("County Director", BOARD),
        "Eve Marsh": ("Cluster Lead (North Cluster)", "Clusters"),
        "Fay Dunn": ("Cluster Leads", "Clusters"),
        "Guto Wyn": ("Cluster Leads", "Clusters"),
        "Ola Kent <ola@example.org>": ("Chief Officer", "Llais"),
    }
    assert (len(group.terms.units), group.name(group.terms.vice_chair)) == (4, ["Fay Dunn"])
    assert [NAMES[who] for who in group.saved.officers["secretariat"]] == ["Jo Kemp"]


async def test_a_second_list_replaces_the_first_and_says_who_goes(group):
    await group.begin("pmg")
    await group.accept(lists.PARTNERSHIP_LINES)
    shorter = lists.PARTNERSHIP_LINES.rpartition("\n")[0].replace(ICB, "Wessex Health")
    await group.paste(shorter)
    assert "their roles are removed: Val Hurst" in await group.show()
    await group.accept(shorter)
    assert (len(group.seats), group.terms.organisations["ccg"]) == (6, "Wessex Health")


async def test_a_list_that_is_too_small_for_the_quorum_is_not_saved(group):
    await group.begin("pcpg")
    text = f"Nia Rees (Chair) - County Director, {BOARD}\nJo Kemp (Vice Chair) - Director, {COUNCIL}"
    assert set((await group.submit(text)).errors) == {"roster"}
    assert "Your rules would not work with these members" in await group.show()


@pytest.mark.parametrize(
    ("row", "holder"),
    [
        ("Cluster Lead\tNia Rees (job share)", "Nia Rees"),
        ("Cluster Lead\tNia Rees, Bryn Surgery", "Nia Rees"),
        ("Nia Rees\tCluster Lead", "Nia Rees"),
        ("Cluster Lead – Nia Rees\t", "Nia Rees"),
        ("\tNia Rees (Cluster Lead)", "Nia Rees"),
        ("Cluster Lead\tMair Nia Rees", None),
        ("Cluster Lead\tNia Rees-Jones", None),
        ("Cluster Lead\tNia Rees (or Jo Kemp) / Kit Lowe", None),
        ("Cluster Lead\tNia Rees (Jo Kemp)", None),
        ("Cluster Lead\tOla Kent (Nia Rees)", None),
    ],
)
def test_in_any_model_a_person_is_found_by_one_whole_name_in_the_row(row, holder):
    terms = read_terms(terms_data("cluster"), FILLS["cluster"])
    roster = read_roster(f"Role\tName\n{row}\ndental\tLyn Page", terms, PEOPLE, is_preview=True)
    assert (NAMES.get(roster.seats.get("lead")), bool(roster.doubts)) == (holder, holder is None)
