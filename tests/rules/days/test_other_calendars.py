"""Other countries' holidays, other weeks, days off of one year, working days that are not clear, notice in hours."""

from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.rules.calendar.frequency import last_for_notice
from bot.rules.calendar.notice import check_notice, earliest
from bot.rules.conduct.votes import earliest_close, latest_close, may_open, open_for
from bot.rules.days.dates import DaysOff, is_working
from bot.rules.facts.record import Channel
from bot.rules.schema.calendar import OpenFor
from bot.rules.terms.reading import TermsError
from bot.terms.countries import bank_holidays
from bot.terms.strict_yaml import ReadingError
from tests.rules.small_body import OPENED, changed, small

BERLIN = ZoneInfo("Europe/Berlin")


def named(holidays):
    return changed("holidays: England", f"holidays: {holidays}")


def meetings(how, more=""):
    kind = f"{{clause: '4', words: x, called_by: [member], {how}}}"
    return changed("tie:", f"meetings: {{kinds: {{board: {kind}}}, {more}}}\ntie:")


def days_of(name, year=2026):
    return {one for one in bank_holidays(name, year) if one.year == year}


class TestWhoseHolidays:
    @pytest.mark.parametrize("name", ["Germany, Bayern", "DE-BY", "germany, bayern", "DE, BY"])
    def test_a_region_by_its_name_or_code(self, name):
        assert named(f'"{name}"').holidays == name
        assert date(2026, 1, 6) in days_of(name)
        assert date(2026, 1, 6) not in days_of("Germany")

    @pytest.mark.parametrize(
        ("name", "day"),
        [("Ireland", date(2026, 3, 17)), ("FR", date(2026, 7, 14)), ("United States", date(2026, 7, 3))],
    )
    def test_a_country(self, name, day):
        assert day in days_of(named(name).holidays)
        assert day not in days_of("England")

    def test_none(self):
        assert len(bank_holidays(named("none").holidays, 2026)) == 0

    @pytest.mark.parametrize(
        ("name", "value", "near"),
        [("Germny", "Germny", "Germany"), ("Englnd", "Englnd", "England"), ('"Germany, Bayer"', "Bayer", "Bayern")],
    )
    def test_what_nobody_knows_is_said_with_its_line_and_the_nearest_name(self, name, value, near):
        with pytest.raises(ReadingError) as caught:
            named(name)
        ((line, problem),) = caught.value.problems
        assert (line, problem.path, problem.value, problem.near) == (5, ("holidays",), value, near)

    def test_a_calendar_that_nobody_knows_is_no_calendar_without_holidays(self):
        with pytest.raises(KeyError):
            bank_holidays("Atlantis", 2026)


class TestTheWeek:
    def test_saturdays_count_and_sundays_do_not(self):
        terms = meetings("working_days: 2", "week: [monday, tuesday, wednesday, thursday, friday, saturday]")
        friday = datetime(2026, 3, 6, 10, tzinfo=UTC)
        assert earliest(terms, kind="board", given=friday) == date(2026, 3, 10)
        assert earliest(meetings("working_days: 2"), kind="board", given=friday) == date(2026, 3, 11)

    def test_a_holiday_is_off_on_whichever_day_people_work(self):
        off = DaysOff(holidays={date(2026, 3, 7)}, week={5, 6})
        assert [is_working(date(2026, 3, day), off) for day in (6, 7, 8)] == [False, False, True]

    def test_an_empty_week_is_none(self):
        with pytest.raises(ReadingError):
            meetings("working_days: 2", "week: []")


class TestDaysOff:
    @pytest.mark.parametrize(("year", "first"), [(2026, date(2026, 5, 8)), (2027, date(2027, 5, 7))])
    def test_a_day_off_of_one_year_only(self, year, first):
        terms = meetings("days: 3, working: true", 'days_off: ["2026-05-06", "05-05"]')
        monday = datetime(year, 5, 3 if year == 2027 else 4, 10, tzinfo=UTC)
        assert earliest(terms, kind="board", given=monday) == first + (year == 2026) * timedelta(days=3)

    @pytest.mark.parametrize("day", ["2026-13-01", "13-01", "2026-1-1"])
    def test_what_is_no_day(self, day):
        with pytest.raises(ReadingError):
            meetings("days: 3", f'days_off: ["{day}"]')


class TestWorkingDaysThatAreNotClear:
    @pytest.mark.parametrize(("held", "met"), [(9, False), (10, True), (11, True)])
    def test_the_day_of_the_meeting_counts(self, held, met):
        """Given on Thursday: Friday, Monday, Tuesday are three working days."""
        terms = meetings("days: 3, working: true")
        given = datetime(2026, 3, 5, 10, tzinfo=UTC)
        found = check_notice(terms, kind="board", given=given, held=datetime(2026, 3, held, 9, tzinfo=UTC))
        assert (found.met, found.facts["earliest"], found.facts["count"]) == (met, "2026-03-10", "working-days")

    @pytest.mark.parametrize("how", ["working: true", "clear_days: 3, working: true", "hours: 3, working: true"])
    def test_only_days_can_be_working_days(self, how):
        with pytest.raises(ReadingError, match="working goes with days"):
            meetings(how)


class TestHours:
    @pytest.mark.parametrize(("minutes", "met"), [(-1, False), (0, True), (1, True)])
    def test_notice_counts_from_the_minute(self, minutes, met):
        terms = meetings("hours: 48", 'given_until: "17:00"')
        given = datetime(2026, 3, 6, 18, tzinfo=UTC)
        held = given + timedelta(hours=48, minutes=minutes)
        found = check_notice(terms, kind="board", given=given, held=held)
        assert (found.code, found.met, found.clause, found.facts["hours"]) == ("notice-hours", met, "4", 48)
        assert found.facts["earliest"] == "2026-03-08T18:00:00+00:00"
        assert earliest(terms, kind="board", given=given) == date(2026, 3, 8)
        assert last_for_notice(terms, kind="board", held=date(2026, 3, 8)) == date(2026, 3, 6)

    def test_hours_pass_while_clocks_change(self):
        given = datetime(2026, 3, 28, 12, tzinfo=ZoneInfo("Europe/London"))
        held = datetime(2026, 3, 29, 12, tzinfo=ZoneInfo("Europe/London"))
        terms = meetings("hours: 24")
        assert check_notice(terms, kind="board", given=given, held=held).met is False
        assert check_notice(terms, kind="board", given=given, held=held + timedelta(hours=1)).met is True

    def votes(self, how):
        return changed("opened_by: [member], }", f'opened_by: [member], open_for: {{clause: "8", words: x, {how}}}}}')

    def opened(self, terms, **after):
        closes = OPENED + timedelta(**after)
        return may_open(
            terms, by="chair", decision_class="ordinary", channel=Channel.REMOTE, closes_at=closes, now=OPENED
        )

    @pytest.mark.parametrize(
        ("minutes", "code"),
        [
            (36 * 60 - 1, "open-few-hours"),
            (36 * 60, "in-order"),
            (60 * 60, "in-order"),
            (60 * 60 + 1, "open-many-hours"),
        ],
    )
    def test_votes_are_open_for_hours(self, minutes, code):
        found = self.opened(self.votes("at_least_hours: 36, at_most_hours: 60"), minutes=minutes)
        assert found.code == code
        if code != "in-order":
            assert (found.clause, found.facts["hours"]) == ("8", 36 if code == "open-few-hours" else 60)

    def test_hours_at_the_least_go_with_days_at_the_most(self):
        said = OpenFor(at_least_hours=12, at_most_days=2)
        assert earliest_close(small(), said, OPENED) == OPENED + timedelta(hours=12)
        assert latest_close(said, OPENED) == OPENED + timedelta(days=2)

    def test_where_silence_is_assent_hours_that_are_fewer_give_way(self):
        terms = small(silence=True)
        kind = terms.classes["ordinary"]
        for hours, days in ((71, 3), (72, 0)):
            slot = OpenFor(at_least_hours=hours)
            other = kind.__class__(**{name: getattr(kind, name) for name in kind.__slots__} | {"open_for": slot})
            assert open_for(terms, other, Channel.REMOTE).at_least_days == days

    @pytest.mark.parametrize("how", ["at_least_hours: 3, at_least_days: 1", "at_most_hours: 3, at_most_days: 1"])
    def test_days_or_hours(self, how):
        with pytest.raises((ReadingError, TermsError), match="must say days or hours, not both"):
            self.votes(how)
