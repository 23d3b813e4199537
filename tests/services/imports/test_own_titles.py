"""In the planning group and the partnership, a list of members supplies the titles and organisations."""

import csv
import io

import pytest

from bot.imports.files import text_of
from bot.rules.editing.roles import name_line
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.reading import read_terms
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.imports.member_lists import read_roster
from bot.services.participants.body_roles import list_needed_offices
from bot.services.setup.drafts import DraftSaved, FillBlanks, fill_blanks
from bot.text import words
from bot.views.bodies.member_lists import listed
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
        self.ticks = lists.TICKS[model]
        await self.start(model)
        values = {"quorum": "3"} if model == "pcpg" else {}
        await self.world.do(fill_blanks, FillBlanks, SECRETARY, draft=self.draft, values=values)

    async def submit(self, text, ticks=None, **changed):
        """Paste a list and tick it. Then send its form back, with its presets, for as long as it asks anything new."""
        await self.paste(text, **(self.ticks if ticks is None else ticks))
        self.said = {}
        for _ in range(2):
            for doubt in (await self.read(**self.said)).questions:
                answer = changed.get(doubt.field.replace(".", "_"), changed.get(doubt.about))
                answer = answer or doubt.answer or choose_answer(doubt)
                self.said |= {doubt.field: answer} if answer else {}
        return await self.take(**self.said)

    async def accept(self, text, ticks=None, **changed):
        assert isinstance(result := await self.submit(text, ticks, **changed), DraftSaved), (text, result)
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


def choose_answer(doubt):
    labels = {choice: label or "none" for choice, label in doubt.labels.items()}
    return lists.choose_answer(doubt.field, str(doubt.finding.facts), labels)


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
    expected["Hana Ito"] = ("Senior Community Nurse (HB / LA)", None)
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
    expected["Sam Okoro"] = ("Better Care Programme Director (ICB/Council)", None)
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


async def test_a_column_of_attendance_is_no_part_of_a_title(group):
    marks = ("Present", "Apologies", "Present", "Absent", "Present (Teams)", "present", "Yn bresennol")
    rows = [(*row, mark) for row, mark in zip(PARTNERSHIP, marks, strict=True)]
    await group.begin("pmg")
    await group.accept(lists.PARTNERSHIP_LINES)
    expected = group.describe()
    for text in (
        write_csv(rows, "\t"),
        write_csv([(row[-1], *row[:-1]) for row in rows], "\t"),
        "\n".join("{} – {}, {} ({}) – {}".format(*row) for row in rows),
        write_csv([("Name", "Job title", "Employer", "Notes", "Present"), *rows]),
    ):
        await group.begin("pmg")
        await group.accept(text)
        assert group.describe() == expected, text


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


async def test_each_other_spelling_is_asked_about_once_and_adds_no_vote(group):
    await group.begin("pcpg")
    text = PLANNING_TABLE.replace("\n\tDirector of Planning", "\nTeifi UHB\tDirector of Planning")
    text = text.replace("\n\tAssistant", "\nteifi uhb\tAssistant").replace(
        "\n\tIntegrated", f"\nThe {COUNCIL}\tIntegrated"
    )
    asked = {
        doubt.at: doubt for doubt in (await group.paste(text, **group.ticks)).doubts if doubt.about == "organisation"
    }
    assert list(asked) == ["2", "4", "6", "9", "11"]
    assert list(asked["6"].labels.values()) == lists.TICKS["pcpg"]["organisations"], "a voter needs one of them"
    assert {"organisation.6", "chair.0", "clusters.0"} <= (await group.take()).errors.keys()
    await group.accept(text)
    assert [group.describe()[name][1] for name in ("Ceri Lake", "Dev Shah", "Jo Kemp")] == [BOARD, BOARD, COUNCIL]
    assert list(group.terms.organisations.values()) == lists.TICKS["pcpg"]["organisations"]


async def test_the_preview_says_who_casts_each_vote(group):
    await group.begin("pcpg")
    await group.accept(PLANNING_TABLE)
    await group.enter(PLANNING_TABLE)
    page = await group.show(**group.said)
    assert "Organisations with 1 vote each: 7" in page
    assert f"{BOARD}: cast by County Director" in page
    assert f"{CLUSTERS}: shared by North Cluster Lead and South Cluster Lead" in page
    assert "Columns not used" not in page


async def test_her_answers_decide_whatever_the_list_says(group):
    await group.begin("pcpg")
    ticks = {**group.ticks, "members": ["Max"], "attends": ["Alun"], "left_out": ["Lyn"]}
    board = name_line(BOARD)
    await group.accept(PLANNING_TABLE, ticks, chair="6", lead_4="6", organisation_11=board, organisation_4=board)
    assert group.describe()["Hana Ito"] == ("Senior Community Nurse", BOARD)
    assert group.describe()["Jo Kemp"] == ("Integrated Team Manager", BOARD)
    assert group.describe()["Max Ford"] == ("Head of Adult Care", None)
    assert group.name(group.terms.chair, group.seats["Ceri Lake"].id) == ["Ceri Lake"] * 2
    assert (bool(group.seats["Ceri Lake"].leads), group.seats["Nia Rees"].leads) == (True, None)
    assert [NAMES[who] for who in group.saved.attendees.values()] == ["Alun Tudor"]
    assert len(group.terms.units) == 6, "an organisation whose only member is left out has no vote"


async def test_a_label_beside_a_name_is_no_organisation_and_a_clerk_is_no_member(group):
    await group.begin("pcpg")
    text = f"""Voting: Nia Rees – County Director, {BOARD} (Chair)
Jo Kemp – Director of Housing, {COUNCIL} (Vice Chair)
Eve Marsh – Cluster Lead, {CLUSTERS}
Also in attendance: Ian Frost – Chief Officer, Teifi Voluntary Action
Kit Lowe – Regional Director, Llais
Lyn Page – Secretary, {BOARD}"""
    await group.accept(text, {"organisations": [BOARD, COUNCIL, CLUSTERS], "attends": ["Ian", "Kit", "Lyn"]})
    assert group.describe() == {
        "Nia Rees": ("County Director", BOARD),
        "Jo Kemp": ("Director of Housing", COUNCIL),
        "Eve Marsh": ("Cluster Lead", CLUSTERS),
    }
    assert [place.title for place in group.terms.attendees] == [
        "Chief Officer (Teifi Voluntary Action)",
        "Regional Director (Llais)",
    ]
    assert list(group.terms.organisations.values()) == [BOARD, COUNCIL, CLUSTERS]
    assert group.vote(["Nia Rees", "Eve Marsh"], ["Jo Kemp"]) == "carried"


@pytest.mark.parametrize(
    ("line", "name", "title", "home"),
    [
        ("Jo Kemp (Head of Housing, Llais)", "Jo Kemp", "Head of Housing", "Llais"),
        ("Jo Kemp, Head of Housing (Llais)", "Jo Kemp", "Head of Housing", "Llais"),
        ("Jo Kemp Director of Housing, Llais", "Jo Kemp", "Director of Housing", "Llais"),
        ("Jo Kemp, Head, Primary Care, Mind, Teifi", "Jo Kemp", "Head, Primary Care", "Mind, Teifi"),
        ("Llais, Place Director, Jo Kemp", "Jo Kemp", "Place Director", "Llais"),
        ("Ola Kent, Place Director, Llais", "Ola Kent", "Place Director", "Llais"),
        ("Vacant, Place Director, Llais", "", "Place Director", "Llais"),
    ],
)
async def test_a_line_is_divided_at_the_organisation_that_she_named(group, line, name, title, home):
    await group.begin("pcpg")
    roster = await group.paste(f"{line}\nNia Rees, Chief Officer, Llais", organisations=["Llais", "Mind, Teifi"])
    assert (roster.listed[0].name, roster.planned["1"].title, roster.planned["1"].organisations) == (
        name,
        title,
        (home,),
    )


@pytest.mark.parametrize(
    ("ticks", "answers", "reason"),
    [
        ({}, {"partner-council": name_line(ICB)}, "Choose a different organisation for each partner"),
        ({"members": ["Ruth", *lists.TICKS["pmg"]["members"]]}, {}, "Give a vote to a member from each partner"),
        ({}, {"first-alternate": "3", "second-alternate": "3"}, "Choose a different member for each office"),
    ],
)
async def test_answers_that_the_terms_forbid_are_asked_again_with_the_reason(group, ticks, answers, reason):
    await group.begin("pmg")
    assert (await group.submit(lists.PARTNERSHIP_LINES, group.ticks | ticks, **answers)).errors
    assert reason in await group.show(**group.said)


async def test_cluster_leads_share_one_vote_even_if_each_names_their_own_cluster(group):
    await group.begin("pcpg")
    text = f"""Name\tRole\tOrganisation\tEmail
Nia Rees (Chair)\tCounty Director\t{BOARD}
Eve Marsh\tCluster Lead\tNorth Cluster
Fay Dunn (Vice Chair), Guto Wyn\tCluster Leads\tSouth Cluster
Vacant\tDirector of Housing\t{COUNCIL}
Ola Kent\tChief Officer\tLlais\tola@example.org
Kit Lowe (resigned)\tChief Officer\tMind
Jo Kemp\tSecretary\t{BOARD}"""
    ticks = {"organisations": [BOARD, COUNCIL, "Llais", CLUSTERS], "attends": ["Jo"], "left_out": ["Kit"]}
    assert "clusters.0" in (await group.submit(text.replace("South Cluster", BOARD), ticks)).errors
    assert "because they share 1 vote" in await group.show(**group.said)
    await group.accept(text, ticks)
    assert group.describe() == {
        "Nia Rees": ("County Director", BOARD),
        "Eve Marsh": ("Cluster Lead (North Cluster)", CLUSTERS),
        "Fay Dunn": ("Cluster Leads (South Cluster)", CLUSTERS),
        "Guto Wyn": ("Cluster Leads (South Cluster)", CLUSTERS),
        "Ola Kent <ola@example.org>": ("Chief Officer", "Llais"),
    }
    assert (len(group.terms.units), group.name(group.terms.vice_chair)) == (4, ["Fay Dunn"])
    assert [NAMES[who] for who in group.saved.officers["secretariat"]] == ["Jo Kemp"]


async def test_a_second_list_replaces_the_first_and_says_who_goes(group):
    await group.begin("pmg")
    await group.accept(lists.PARTNERSHIP_LINES)
    shorter = lists.PARTNERSHIP_LINES.rpartition("\n")[0].replace(ICB, "Wessex Health")
    ticks = {**group.ticks, "organisations": ["Wessex Health", CITY]}
    await group.paste(shorter, **ticks)
    assert "their roles are removed: Val Hurst" in await group.show()
    await group.accept(shorter, ticks)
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


async def test_an_organisation_within_a_row_is_used_and_a_title_can_be_typed(group):
    homes = dict(zip(lists.NAMES, (ICB, ICB, CITY, CITY), strict=False))
    chair, *members = homes
    text = "\n".join(f"{name} (AB) {home}{' (Chair)' * (name == chair)}" for name, home in homes.items())
    await group.begin("pmg")
    alternates = "\nRuth Adler, Chief Executive, Solent City Council (alternate Chair)"
    text += f"{alternates}\nPriya Nair, Place Director, {ICB} (alternate Chair)"
    await group.accept(text, {"organisations": [ICB, CITY]})
    assert [group.describe()[name] for name in members] == [(homes[name], homes[name]) for name in members]

    await group.begin("pmg")
    roster = await group.paste(text, organisations=[ICB, CITY])
    at = {name: at for at, name in roster.retitlable.items()}
    typed = {f"title.{at[members[0]]}": "Director of Finance"}
    assert isinstance(await group.take(**group.said, **typed), DraftSaved)
    draft, terms = await group.load()
    seats = {NAMES[who]: seat for seat, who in draft.seats.items()}
    assert terms.seat(seats[members[0]]).title == "Director of Finance"
