// The look of a paper. What it says comes as data, and is never read as markup.
#let paper = json(bytes(sys.inputs.paper))
#let ink = rgb("#1a1a1a")
#let teal = rgb("#1d4e4a")
#let grey = rgb("#505a5f")
#let edge = rgb("#b1b4b6")
#let tint = rgb("#eaf1f0")

#set document(title: paper.name, author: paper.body, description: paper.about, date: auto)
#set text(font: "Liberation Sans", fallback: paper.fallback, size: 12pt, fill: ink, hyphenate: false,
  lang: paper.lang, region: paper.region)
#let page_of(number) = {
  let at = (page: str(number), pages: str(counter(page).final().first()))
  paper.page_of.map(one => at.at(one.at("place", default: ""), default: one.words)).join()
}
// A heading's marking applies from the page that the heading starts.
#let marking() = {
  let begun = query(<marking>).filter(mark => mark.location().page() <= here().page())
  let words = if begun.len() > 0 { begun.last().value } else { paper.marking }
  if words != "" { text(size: 10pt, weight: "bold", fill: ink, words) }
}
#set page(paper: "a4", margin: (x: 2cm, top: 1.8cm, bottom: 2.1cm), header: context align(center, marking()), footer: context {
  set text(size: 10pt, fill: grey)
  grid(columns: (1fr, auto), column-gutter: 1cm, paper.foot, page_of(counter(page).get().first()))
})
#set par(leading: 0.62em, spacing: 0.95em)
#set list(indent: 0.2em, body-indent: 0.7em, marker: text(fill: teal)[•], spacing: 0.7em)
#set enum(indent: 0.2em, body-indent: 0.7em, spacing: 0.7em)
#set outline(indent: 1em, depth: 2)
#show link: it => if type(it.dest) == str { text(fill: teal, underline(it)) } else { it }
#show outline.entry.where(level: 1): set block(above: 0.9em)
#show outline.entry.where(level: 2): set block(above: 0.55em)
#show heading.where(level: 1): it => block(above: 1.5em, below: 0.75em, sticky: true, text(size: 16pt, fill: teal, it.body))
#show heading.where(level: 2): it => block(above: 1.25em, below: 0.6em, sticky: true, text(size: 13pt, it.body))
#show heading.where(level: 3): it => block(above: 1.1em, below: 0.6em, sticky: true, text(size: 12pt, fill: grey, it.body))

#let say(runs) = for one in runs {
  let words = if one.bold { strong(one.words) } else { one.words }
  if one.link != "" { words = link(one.link, words) }
  if one.lang != "" { text(lang: one.lang, words) } else { words }
  if one.anchor != 0 {
    context for mark in query(<anchor>).filter(mark => mark.value == one.anchor) {
      linebreak()
      link(mark.location(), text(fill: teal, page_of(counter(page).at(mark.location()).first())))
    }
  }
}

#if "logo" in paper {
  block(below: 1.2em, pdf.artifact(layout(_ => {
    let logo = image(bytes(paper.logo), height: 1.8cm)
    if measure(logo).width > 8cm { image(bytes(paper.logo), width: 8cm) } else { logo }
  })))
}
#if paper.body != "" { text(weight: "bold", fill: grey, paper.body) }
#v(-0.5em)
#title(text(size: 26pt, fill: teal, paper.title))
#v(-0.4em)
#if paper.subtitle != "" { text(size: 13pt, paper.subtitle) }

#if paper.status != "" { text(weight: "bold", fill: grey, paper.status) }
#v(0.3em)

#for part in paper.parts {
  if part.kind == "heading" {
    if part.new_page { pagebreak(weak: true) }
    if part.marking != "" {
      pagebreak(weak: true)
      [#metadata(part.marking) <marking>]
    }
    heading(level: part.level, say(part.runs))
    if part.anchor != 0 [#metadata(part.anchor) <anchor>]
  } else if part.kind == "contents" {
    outline(title: part.title)
  } else if part.kind == "bullets" {
    let items = if part.numbered { enum(..part.items.map(say)) } else { list(..part.items.map(say)) }
    if part.stays { block(sticky: true, items) } else { items }
  } else if part.kind == "table" {
    set par(leading: 0.5em)
    block(above: 1em, below: 1.3em, sticky: part.stays, table(
      columns: part.widths.map(one => one * 1pt),
      align: (x, y) => if x in part.figures { right } else { left },
      stroke: (x, y) => (bottom: 0.5pt + edge, top: if y == 0 { 0.5pt + edge }),
      fill: (x, y) => if y == 0 and part.columns.len() > 0 { tint },
      inset: 5pt,
      ..if part.columns.len() > 0 { (table.header(..part.columns.map(strong)),) },
      ..part.rows.map(row => row.cells.map(one => table.cell(breakable: row.tall, say(one)))).flatten(),
    ))
  } else if part.look == "decision" {
    block(breakable: part.tall, sticky: part.keep_with_next, stroke: (left: 2.2pt + teal), inset: (left: 9pt, y: 2pt), say(part.runs))
  } else if part.look == "signature" {
    block(above: 2em, sticky: part.stays, grid(columns: (auto, 1fr), column-gutter: 8pt, say(part.runs),
      align(bottom, pdf.artifact(line(length: 100%, stroke: 0.6pt + grey)))))
  } else if part.look == "quiet" {
    block(above: 2em, text(size: 10pt, fill: grey, say(part.runs)))
  } else if part.look == "lead" {
    block(sticky: part.stays, text(size: 13pt, say(part.runs)))
  } else {
    block(sticky: part.stays, say(part.runs))
  }
  // pack.py replaces the tiny page with an uploaded paper, and puts one of the strips under each of its pages.
  let pages = part.at("pages_after", default: 0)
  if pages > 0 {
    page(width: 10pt, height: 10pt, margin: 0pt, header: none, footer: none, counter(page).update(n => n - 1))
    let strip = context {
      set text(size: 10pt, fill: grey)
      place(top, line(length: 100%, stroke: 0.5pt + edge))
      pad(x: 2cm, grid(columns: (1fr, auto), column-gutter: 1cm, align: (left + horizon, right + horizon),
        marking(), page_of(counter(page).get().first())))
    }
    for _ in range(pages) {
      page(width: 595pt, height: 32pt, margin: 0pt, header: none, footer: none, background: strip, [])
    }
  }
}
