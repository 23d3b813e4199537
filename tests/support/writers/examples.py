"""Sample documents and a workbook for the writers' tests: short and long, English and Welsh."""

from datetime import UTC, date, datetime

from bot.documents.model import Book, Bullets, Chart, Column, Heading, Paper, Para, Run, Sheet, Table

AT = datetime(2027, 1, 18, 9, 12, tzinfo=UTC)
NASTY = (
    "", " ", "\n", "plain", "Gŵyl Dewi, tŷ a ŷd", "<b>bold</b> & “quoted” 'twice' \"over\"", "]]> <!-- --> &amp; &#0;",
    "#set page(width: 1cm) $x$ *a* _b_ `c` @ref <label> \\", "{{paper}} {{title}} {page} {pages} {0} %s ${x}",
    "=1+1", "+44 29 2000 0000", "-5", "@SUM(A1)", '=HYPERLINK("http://x")', "'=1", "\t=1", "_x0041_",
    "party 🎉 popper", "🏴\U000e0067\U000e0062\U000e0077\U000e006c\U000e0073\U000e007f 🇬🇧 👩‍⚕️ 👍🏽", "陈小明", "محمد", "שלום", "e\u0301 w\u0302", "𝗔𝗴𝗿𝗲𝗲𝗱",
    "nul\x00 bell\x07 esc\x1b[31m", "\ud800 alone", "\ufffe\uffff\ufeff", "£\u202e001\u202c", "one\r\ntwo\rthree\x0bfour\u2028five",
    "x" * 400, "https://example.org/" + "long-" * 60, "\u00a0" * 40, "\ue000 private", "a\u200bb\u00adc", "\U0010fffd",
)  # fmt: skip


def run(words, **more):
    return (Run(words=words, **more),)


def strong(first, then):
    return (Run(words=first, bold=True), Run(words=then))


def rows(*given):
    return tuple(tuple(run(cell) for cell in row) for row in given)


def paper(*parts, **more):
    facts = {
        "title": "Minutes and actions", "subtitle": "Ordinary meeting of Thursday 14 January 2027", "body": "Rhydfelin Cluster",
        "status": "Draft 1, sent to the members on 18 January 2027", "lang": "en-GB", "foot": "Rhydfelin Cluster, minutes of 14 January 2027, draft 1",
        "page_of": "Page {page} of {pages}", "at": AT, "parts": parts, "contents": "Contents",
    }  # fmt: skip
    return Paper(**facts | more)


SHORT = paper(
    Para(
        runs=(
            *run("You can ask for corrections until 21 January 2027. "),
            *run("Mae’r cofnodion hyn ar gael yn Gymraeg.", lang="cy-GB"),
        ),
        look="lead",
    ),
    Para(runs=strong("Held: ", "14:00 to 15:35, Rhydfelin health centre, and by video")),
    Para(runs=strong("In the chair: ", "Carys Llewellyn")),
    Heading(level=1, runs=run("In short"), section="short"),
    Bullets(items=(strong("Agreed: ", "£8,400 for mouth care (item 2)."), strong("Put off: ", "waiting times (item 3)."))),
    Heading(level=1, runs=run("Who was there"), section="present"),
    Table(
        about="Members, and whether each was there",
        columns=("Member", "Seat", "At this meeting"),
        widths=(24, 42, 34),
        rows=rows(
            ("Carys Llewellyn", "Cluster Lead", "Present, in the chair"),
            ("Dr Rhodri Pugh", "General Practice Collaborative Lead", "Present from item 2"),
            ("Siân Maddocks", "Optometry Collaborative Lead", "Apologies. Deputy: Dr Ffion Morris"),
        ),
    ),
    Heading(level=1, runs=run("Items"), section="items"),
    Heading(level=2, runs=run("1. Mouth care in care homes")),
    Para(runs=run("Training and kits for the staff of eleven homes."), look="note"),
    Para(runs=strong("Carried. ", "For 9, against 0, abstained 1. Amount: £8,400 (clause 3.2.4)."), look="decision"),
    Heading(level=1, runs=run("Actions"), section="actions"),
    Table(
        about="What is to be done, by whom and by when",
        columns=("No.", "Action", "Who", "By", "Status"),
        widths=(10, 45, 20, 10, 15),
        rows=rows(("27/1", "Send the rota to all practices", "Margaret Osei", "22\u00a0Jan\u00a02027", "Open")),
    ),
    Heading(level=1, runs=run("Approval"), section="approval"),
    Para(runs=run("Approved as a true record by:"), look="signature"),
    Para(runs=run("Signed on:"), look="signature"),
    Para(runs=run("Drawn up from the cluster’s record at entry 412 (amber-kite-nine-road)."), look="quiet"),
)  # fmt: skip

WELSH = paper(
    Para(runs=run("Gallwch ofyn am gywiriadau tan 21 Ionawr 2027."), look="lead"),
    Heading(level=1, runs=run("Pwy oedd yno"), section="present"),
    Table(
        about="Yr aelodau, ac a oedd pob un yno",
        columns=("Aelod", "Sedd", "Yn y cyfarfod hwn"),
        widths=(30, 40, 30),
        rows=rows(("Siân Maddocks", "Arweinydd Cydweithredol Optometreg", "Ymddiheuriadau")),
    ),
    title="Cofnodion a chamau gweithredu", subtitle="Cyfarfod cyffredin dydd Iau 14 Ionawr 2027", body="Clwstwr Rhydfelin",
    status="Drafft 1, anfonwyd at yr aelodau ar 18 Ionawr 2027", lang="cy-GB", contents="Cynnwys",
    foot="Clwstwr Rhydfelin, cofnodion 14 Ionawr 2027, drafft 1", page_of="Tudalen {page} o {pages}",
)  # fmt: skip


def long_minutes(items=60, members=40):
    """Return sample minutes, which are about twenty pages long by default."""
    discussed = []
    for at in range(1, items + 1):
        discussed += [
            Heading(level=2, runs=run(f"{at}. Opening hours of the vaccination hub in the {at}th practice")),
            Para(runs=run("Dr Hannah Whitfield showed that a third of the appointments on Friday afternoons stay free, and that Saturdays are full by Wednesday. Members asked what it costs to open on a Saturday, and who would be there. " * (1 + at % 3)), look="note"),
            Para(runs=strong("Agreed. ", f"For 9, against 0, abstained {at % 4}. Needed: 9 of 11, which is 75% of the members who may vote (clause 3.2.4). Reference: cluster-2027-{at}."), look="decision"),
        ]  # fmt: skip
    seats = [
        (
            f"Margaret Osei-Llewellyn {at}",
            "Allied Health Professional Collaborative Lead",
            "Apologies. Deputy: Dr Ffion Morris",
        )
        for at in range(members)
    ]
    do = [
        (
            f"27/{at}",
            "Report admissions from the eleven homes after three months",
            "Nia Cadwaladr",
            "11\u00a0Jun\u00a02027",
            "Open",
        )
        for at in range(items // 2)
    ]
    before, after = SHORT.parts[:5], SHORT.parts[11:]
    present, actions = SHORT.parts[6], after[1]
    return paper(
        *before, SHORT.parts[5], Table(about=present.about, columns=present.columns, widths=present.widths, rows=rows(*seats)),
        Heading(level=1, runs=run("What was discussed and decided"), section="items"), *discussed, after[0],
        Table(about=actions.about, columns=actions.columns, widths=actions.widths, rows=rows(*do)), *after[2:],
    )  # fmt: skip


COLUMNS = (
    Column(key="reference", heading="Reference", width=16, kind="plain"), Column(key="decided", heading="Decided on", width=13, kind="date"),
    Column(key="decision", heading="Decision", width=40), Column(key="amount", heading="Amount", width=14, kind="money"),
    Column(key="for", heading="For", width=8, kind="count"), Column(key="filled", heading="Seat filled", width=12, kind="share"),
)  # fmt: skip
LOG = Sheet(
    key="log", name="Log", title="Financial log of the Rhydfelin Cluster", said="Decisions that commit money, not payments.",
    columns=COLUMNS,
    rows=(
        ("cluster-2026-7", date(2026, 12, 18), "Wound-care clinic at Rhydfelin health centre, two mornings a week, for six months", 1_250_000, 9, 92),
        ("cluster-2027-1", date(2027, 1, 14), "Mouth care in care homes", 840_005, 9, 100),
        ("cluster-2027-2", date(2027, 1, 14), "=1+1", None, 0, 0),
    ),
)  # fmt: skip
BUDGETS = Sheet(
    key="budgets", name="Budgets", title="Budgets, and what was decided from them", said="One line for each budget, and a chart below.",
    columns=(Column(key="budget", heading="Budget", width=30), Column(key="spent", heading="Decided", width=15, kind="money"), Column(key="left", heading="Left", width=15, kind="money")),
    rows=(("Cluster funding 2026–27", 10_960_000, 4_040_000), ("Winter resilience money", 1_165_000, 1_835_000)),
    chart=Chart(title="Decided and left, by budget", about="Cluster funding: £109,600 decided, £40,400 left. Winter money: £11,650 decided, £18,350 left.", label="budget", values=("spent", "left")),
)  # fmt: skip
BOOK = Book(
    title="Financial log, 1 April 2026 to 14 January 2027",
    body="Rhydfelin Cluster",
    lang="en-GB",
    at=AT,
    sheets=(LOG, BUDGETS),
)
