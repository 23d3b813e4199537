"""A committee's amounts are in its own currency, in every message and file, and are never mixed with another's."""

import io
import json
import re
import subprocess
import sys
import zipfile

import pytest
from openpyxl import load_workbook
from pypdf import PdfReader

from bot.delivery.files import make_file
from bot.documents.model.kept import said_in
from bot.imports.earlier import lines_in
from bot.imports.earlier_layout import is_wanted
from bot.imports.files import read_workbook
from bot.rules.editing.edit import Written, edit_rule
from bot.rules.editing.questions import UnfitAnswerError
from bot.rules.parsing.money import find_currency, format_sum
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.bodies.terms import NewVersion, add_version, check_currency
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.search import LogQuery, Search, search_log
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.decisions.costs import garbled, money_named, pounds_named
from bot.services.decisions.signature import Sign, sign
from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.services.duties.home import HomeQuery, home_of
from bot.services.imports.record_imports import PreviewQuery, preview_earlier
from bot.services.ledger.spending import NO_BUDGET
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.registers.public_site import SiteQuery, site
from bot.terms.reading import read_terms_data
from bot.text import words
from bot.views.bodies.budgets import budgets as render_budgets
from bot.views.bodies.record_imports import render_preview
from bot.views.decisions.funding import list_balances
from bot.views.decisions.log import render_modal
from bot.views.duties.home import home
from bot.views.emails import write_text
from bot.views.messages import AT_MEETINGS, RENDER
from bot.views.papers.downloads import DOCUMENTS
from bot.views.papers.public_site import render_lists
from bot.views.votes.explanation import explanation
from tests.services.minutes.random_meeting import succeed
from tests.support.imports.workbooks import save
from tests.support.services.bodies.budgets import enters
from tests.support.services.bodies.currency import POUND
from tests.support.services.deciding import adopt
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, attended, called, close, put
from tests.support.services.world import FILL, PEOPLE, SEATS, SECRETARY, SIGNATORY, Query, terms_data

pytestmark = pytest.mark.real_codes
TODAY, LATER = "2026-11-24", "2026-11-25"


def use(world, currency):
    return adopt(world, {**terms_data(), "currency": currency})


def read_file(data, form):
    if form == "pdf":
        return " ".join(page.extract_text() for page in PdfReader(io.BytesIO(data)).pages)
    if not data.startswith(b"PK"):
        return data.decode()
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return " ".join(archive.read(name).decode(errors="ignore") for name in archive.namelist())


async def download(world, kind, form, about="", language="en"):
    brief = succeed(await world.ask(document, DocumentQuery, SECRETARY, document=kind, body=world.body, about=about))
    return await make_file(world.store, world.act(SECRETARY, ""), brief, language, form)


async def test_a_dollar_committee_has_no_pound_in_any_message_or_file(world, tmp_path):
    parent = world.body
    await use(world, "AUD")
    succeed(await world.do(name_parent, NameParent, SECRETARY, body=world.body, parent=parent))
    succeed(await world.do(set_public, SetPublic, SECRETARY, body=world.body, public=True))
    inbox = Inbox(world, *RENDER, *AT_MEETINGS)
    succeed(await enters(world, amount="AUD 20000"))
    decision = await world.opened(amount="$12,500")
    await inbox.deliver()
    homes = [await read_home(world, PEOPLE["gp"])]
    email = write_text("reminder", await world.brief(decision, PEOPLE["gp"]), {"seat": "gp"}, words().away())
    await world.votes(decision, SEATS)
    meeting = await called(world)
    await world.close(decision)
    await inbox.deliver()
    homes.append(await read_home(world, SIGNATORY))
    succeed(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True))
    await hold_meeting(world, meeting)
    await inbox.deliver()

    brief = await world.brief(decision)
    budgets = await world.ask(budgets_shown, BudgetsQuery, LEAD, body=world.body)
    pages = render_lists(await world.ask(site, SiteQuery, body="talks"), words()).values()
    screens = [*homes, email, " ".join(map(said_in, pages))]
    assert all("A$12,500" in screen for screen in screens)
    screens += [str(message) for _, message in inbox.sent.values()]
    screens += [str(explanation(brief, words(language))) for language in ("en", "cy")]
    screens.append(str(render_budgets(budgets, words())))
    assert not POUND.findall(" ".join(screens))
    assert "A$6,749.50" in screens[-1]

    subjects = dict.fromkeys((Document.AGENDA, Document.PACK, Document.MINUTES, Document.NOTE), meeting)
    subjects[Document.NOTICE], files = brief.decision.ref, {}
    for kind in DOCUMENTS.keys() - {Document.EVIDENCE}:
        for form in DOCUMENTS[kind].forms:
            file = files[kind, form] = await download(world, kind, form, subjects.get(kind, ""))
            assert not POUND.findall(read_file(file.data, form)), (kind, form)
        welsh = await download(world, kind, DOCUMENTS[kind].forms[0], subjects.get(kind, ""), "cy")
        assert not POUND.findall(said_in(welsh.document)), kind
    assert "A$750.50" in read_file(files[Document.MINUTES, "pdf"].data, "pdf")
    assert "Amount (AUD)" in read_file(files[Document.LOG, "csv"].data, "csv")
    assert json.loads(files[Document.LOG, "json"].data)["currency"] == "AUD"
    sheet = load_workbook(io.BytesIO(files[Document.LOG, "workbook"].data)).worksheets[0]
    assert (sheet["D4"].value, sheet["D4"].number_format) == (12_500, '"A$"#,##0.00_)')

    bundle = tmp_path / "record.zip"
    bundle.write_bytes((await download(world, Document.EVIDENCE, "zip")).data)
    with zipfile.ZipFile(bundle) as archive:
        assert "Every amount is in AUD." in archive.read("READ-ME.txt").decode()
        verifier = archive.extract("verify.py", tmp_path)
    checked = run_verifier(verifier, bundle)
    assert checked.returncode == 0, checked.stdout


async def read_home(world, person):
    return str(home(await world.ask(home_of, HomeQuery, person), words()))


def run_verifier(verifier, bundle):
    return subprocess.run([sys.executable, verifier, bundle], capture_output=True, text=True, check=False)


async def hold_meeting(world, meeting):
    world.now = HELD
    succeed(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, SEATS[1:])
    motion = succeed(await put(world, meeting, decision_class="financial", amount="750.50 dollars")).decision
    await world.votes(motion, SEATS)
    succeed(await close(world, motion))
    succeed(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))


async def test_another_currencys_sign_is_refused_with_the_committees_own_named(world):
    assert words().field_error((await world.open(amount="$5,000")).errors["amount"], None) == (
        "Enter the amount in pounds, the committee’s currency. Quorate doesn’t convert “$5,000”."
    )
    await use(world, "EUR")
    for answer in (await world.open(amount="£5,000"), await enters(world, amount="£5,000")):
        assert words().field_error(answer.errors["amount"], None).startswith("Enter the amount in euros,")


async def test_the_wording_is_checked_against_the_cost_in_the_committees_currency(world):
    await use(world, "AUD")
    text = "That we spend $30,000 on a minibus."
    assert (await world.open(text=text, amount="3000")).errors["money"].code == "cost-unconfirmed"
    free = await world.open(text="That we spend £300.", amount="", decision_class="ordinary")
    assert free.errors["money"].facts["named"] == "£300"
    await world.opened(text=text, amount="30000")


@pytest.mark.parametrize(
    ("currency", "text", "sums"),
    [
        ("AUD", "Pay A$500, US$900, $70 USD, £80 and 60 dollars", {"A$500": 50_000, "60 dollars": 6000}),
        ("EUR", "Pay 500 € or EUR 20, not $5", {"500 €": 50_000, "EUR 20": 2000}),
        ("ZAR", "Pay R5,000 for 20 chairs", {"R5,000": 500_000}),
        ("GBP", "Pay AUD 500 for 2 £5 notes and 3 CAD licences", {"£5": 500}),
    ],
)
def test_only_sums_in_the_committees_currency_are_given_a_value(currency, text, sums):
    assert pounds_named(text, currency) == sums


def test_other_currencies_and_doubtful_figures_are_still_noticed():
    assert [money_named(text, "AUD") for text in ("pay CHF 500", "pay 9 pounds")] == ["CHF 500", "9 pounds"]
    assert [garbled(text, "EUR") for text in ("pay 5.000 €", "pay €5.000,50", "pay €5")] == ["5.000 €", "€5.000,50", ""]


async def test_committees_with_different_currencies_are_searched_and_totalled_apart(world):
    budgets = []
    for currency in ("GBP", "AUD"):
        if currency == "AUD":
            await use(world, currency)
        await enters(world)
        decision = await world.opened(amount="5000", budget=NO_BUDGET, date="2026-12-08" if budgets else "2026-12-01")
        await world.votes(decision, SEATS)
        await world.close(decision, (await world.brief(decision)).decision.closes_at)
        (brief,) = await world.ask(budgets_shown, BudgetsQuery, LEAD, body=world.body)
        budgets += brief.budgets
    unbudgeted = " ".join(list_balances(budgets, words())[2:])
    assert sorted(re.findall(r"(?:£|A\$)[\d,]*\d", unbudgeted)) == ["A$5,000", "£5,000"]

    for typed, shown in {
        "5000": ["A$5,000", "£5,000"],
        "£5,000": ["£5,000"],
        "$5k": ["A$5,000"],
        "clinic AUD 5000": ["A$5,000"],
        "5000 dollars clinic": ["A$5,000"],
        "€5,000": [],
    }.items():
        log = await world.ask(search_log, LogQuery, LEAD, search=Search(words=typed))
        rows = str([block for block in render_modal(log, words())["blocks"] if block["type"] != "input"])
        assert (re.findall(r"(?:£|A\$)5,000", rows), log.is_partial) == (shown, False), typed


@pytest.mark.parametrize(
    ("heading", "cell", "outcome"),
    [
        ("Amount", "$5,000", "A$5,000"),
        ("Amount (AUD)", 5000, "A$5,000"),
        ("Cost A$", "5000 dollars", "A$5,000"),
        ("Amount ($000)", "A$5", "Thousands of Australian dollars: 5 means A$5,000"),
        ("Amount (cents)", 5000, "Hundredths: 5000 means A$50"),
        ("Amount (£)", 5000, "but this committee uses Australian dollars"),
        ("Amount (US$)", 5000, "but this committee uses Australian dollars"),
        ("Amount", "£5,000", "amount-other-currency"),
        ("Amount", "5.000", "amount-not-a-number"),
    ],
)
async def test_an_import_is_read_in_the_committees_currency(world, heading, cell, outcome):
    await use(world, "AUD")
    book = read_workbook(save({"Decisions": [["Decision", "Date", heading], ["Van", "12 May 2025", cell]]}), is_wanted)
    lines = lines_in(book, currency="AUD")
    preview = await world.ask(preview_earlier, PreviewQuery, SECRETARY, body=world.body, lines=lines)
    problems = [finding.code for finding in preview.problems.values()]
    assert outcome in (problems or str(render_preview(preview, "", words())))
    assert bool(preview.review.open_questions) is (" " in outcome)


async def check_change(world, day=TODAY):
    terms = read_terms({**terms_data(), "currency": "EUR"}, FILL)
    finding = await world.look(lambda tx: check_currency(tx, tx.body(world.body), terms, day))
    return finding and finding.code


async def change_terms(world, day, **keys):
    new = NewVersion(terms={**terms_data(), **keys}, fill=FILL, holds_from=day, agreed="Minute 4", entered_by=LEAD)
    await world.do(lambda tx, _: add_version(tx, tx.body(world.body), new), Query, SECRETARY, request="")


async def report_spending(world, decision, amount):
    return await world.do(say_money, SayMoney, PEOPLE["gp"], decision=decision, reason="It costs", amount=amount)


@pytest.mark.parametrize("entry", ["budget", "cost", "report"])
async def test_the_currency_is_fixed_by_the_first_amount(either, entry):
    free = await either.opened(amount="", decision_class="ordinary")
    assert await check_change(either) is None
    if entry == "budget":
        succeed(await enters(either))
    elif entry == "cost":
        await either.opened(title="Vans", text="That we buy vans.", amount="0.01")
    else:
        succeed(await report_spending(either, free, "500"))
    assert await check_change(either) == "currency-fixed"


async def test_a_change_of_currency_cannot_wait_or_overtake_another_change(world):
    assert await check_change(world, LATER) == "currency-starts-later"
    await change_terms(world, LATER, holidays="Scotland")
    assert await check_change(world) == "currency-change-waiting"


async def test_a_vote_from_before_the_change_takes_its_cost_in_the_new_currency(world):
    decision = await world.opened(amount="", decision_class="ordinary")
    await change_terms(world, TODAY, currency="EUR")
    assert (await report_spending(world, decision, "£500")).errors["amount"].code == "amount-other-currency"
    succeed(await report_spending(world, decision, "€500"))
    assert "€500" in str(explanation(await world.brief(decision), words()))


def test_thresholds_are_entered_and_worded_in_the_currency_and_pounds_leave_no_key():
    pounds = edit_rule(Written(data=read_terms_data("company")), "spending", {"limit": "£5,000"})
    euros = edit_rule(pounds, "place", {"currency": "euro"})
    assert "€5,000" in json.dumps(euros.data, ensure_ascii=False)
    assert not POUND.search(json.dumps(euros.data, ensure_ascii=False))
    assert "€9,000" in str(edit_rule(euros, "spending", {"limit": "€9,000"}).data)
    with pytest.raises(UnfitAnswerError, match="other-currency"):
        edit_rule(euros, "spending", {"limit": "£9,000"})
    with pytest.raises(UnfitAnswerError, match="currency: currency"):
        edit_rule(pounds, "place", {"currency": "JPY"})
    assert "currency" not in edit_rule(euros, "place", {"currency": "GBP"}).data
    with pytest.raises(TermsError, match="two decimal places"):
        read_terms({**terms_data(), "currency": "JPY"}, FILL)


@pytest.mark.parametrize("key", ["open-amount.hint", "open-amount.needed", "motion-cost-hint", "correct-cost.hint"])
def test_a_cost_includes_vat_in_pounds_and_tax_in_any_other_currency(key):
    assert "Include any VAT you can’t reclaim." in words().say(key)
    assert "Include any tax you can’t reclaim." in words().in_currency("USD").say(key)
    assert "unrhyw dreth na allwch" in words("cy").in_currency("USD").say(key)


@pytest.mark.parametrize("code", ["HUF", "IDR", "COP", "BGN"])
def test_terms_and_amounts_survive_a_change_in_the_library_s_list_of_currencies(code):
    """Version 0.4.0 offered these. Babel 2.19 gives the first three no decimals, and has the lev as withdrawn."""
    assert read_terms({**terms_data(), "currency": code}, FILL).currency == code
    assert find_currency(code) == code
    assert format_sum(1050, code).split() == [code, "10.50"]
