# yaml-language-server: $schema=schema.json
# A starting point for a parish, town or community council. `words` are paraphrases, not quotations.
# Clauses are paragraphs of Schedule 12 to the Local Government Act 1972. docs/terms/models.md lists the sources.
id: council
title: Parish, town or community council
source: >-
  A starting point: compare it with your own standing orders. Paraphrased from the Local Government Act 1972,
  Schedule 12 (as amended to July 2006), and Wye Valley Community Council’s standing orders (28 September 2020).
time_zone: Europe/London
holidays: England
words: {alternate: deputy}

readings:
  - name: vacancies-count
    words: The quorum is based on all the council’s seats, including vacant ones.
    setting: quorum.to_meet.rule
  - name: barred-is-not-present
    words: A councillor barred by an interest leaves the room, and does not count towards the quorum.
    setting: conflicts
  - name: barred-is-present
    words: A councillor barred by an interest can stay, and counts towards the quorum.
    setting: conflicts
  - name: seconder-needed
    words: The Act does not require a seconder, but the standing orders do.
    setting: channels.meeting
  - name: no-seconder
    words: Neither the Act nor the standing orders require a seconder.
    setting: channels.meeting
  - name: saturdays-count
    words: Saturdays count as days of notice. Sundays, bank holidays and 24 to 27 December do not.
    setting: meetings.week
  - name: only-summoned-business
    words: The summons must specify the business, so a meeting can discuss anything else but cannot decide it.
    setting: meetings.summons
  - name: chair-cancels
    words: The Act does not say who can cancel a meeting. The Chair can.
    setting: meetings.stand_down
  - name: annual-meeting-by-may
    words: The annual meeting is due by 31 May. In an election year, check for an earlier deadline.
    setting: duties.annual-meeting.due

blanks:
  - name: country
    kind: choice
    question: Where is the council?
    answers:
      - {name: england, title: England}
      - name: wales
        title: Wales
        instead:
          holidays: Wales
          quorum.to_meet.clause: Paragraph 28
          meetings.kinds.ordinary.clause: Paragraph 26(2)
          meetings.kinds.extraordinary.clause: Paragraph 25(1)
          meetings.kinds.extraordinary.notice_by.clause: Paragraph 26(2)
          meetings.summons.clause: Paragraph 26(2)
          meetings.on_request.clause: Paragraph 25(2)
          meetings.chair_absent.clause: Paragraph 27
          meetings.rhythm: null
          duties.papers.clause: Paragraph 26(2)
          duties.annual-meeting.clause: Paragraph 23
  - name: seconder
    kind: choice
    question: Does a motion need a seconder?
    answers:
      - {name: needed, title: A seconder is needed, reading: seconder-needed}
      - {name: not-needed, title: No seconder is needed, reading: no-seconder, instead: {channels.meeting.seconded: null}}
  - name: recused_present
    kind: choice
    question: Does a councillor who is barred by an interest count towards the quorum?
    answers:
      - {name: left-out, title: "No", reading: barred-is-not-present}
      - name: counted
        title: Yes, if present
        reading: barred-is-present
        instead: {conflicts.counts_as_present: true, conflicts.reading: barred-is-present}

seats:
  - {id: chair, title: Chair}
  - {id: vice-chair, title: Vice Chair}
  - {id: councillor, title: Councillor, number: 9}
attendees:
  - {id: clerk, title: Clerk}
offices:
  - {office: chair, seat: chair}
  - {office: vice-chair, seat: vice-chair}

quorum:
  to_meet:
    clause: Paragraph 12
    words: Business needs at least a third of the council to be present, and at least three councillors.
    reading: vacancies-count
    rule:
      all:
        - {count: present, at_least: 1/3, of: seats}
        - {count: present, at_least: 3}
conflicts:
  words: The council’s code of conduct says when an interest stops a councillor from voting.
  reading: barred-is-not-present
  counts_as_present: false

classes:
  - id: ordinary
    title: Ordinary
    financial: false
    vote:
      clause: Paragraph 39(1)
      words: A motion needs a majority of the votes cast at the meeting.
      rule: {count: for, more_than: 1/2, of: votes_cast}
  - id: financial
    title: Financial
    financial: true
    vote:
      clause: Paragraph 39(1)
      words: A motion needs a majority of the votes cast at the meeting.
      rule: {count: for, more_than: 1/2, of: votes_cast}
tie:
  clause: Paragraph 39(2)
  words: The person in the chair can break a tie with a casting vote, as well as their own vote.
  casting_vote: true

channels:
  meeting:
    allowed: true
    opened_by: [member, secretariat]
    seconded:
      words: Another councillor must second a motion.
      reading: seconder-needed
      rule: {count: for, at_least: 2}
  remote: {allowed: false, clause: "Paragraph 39(1)", words: The council votes only at its meetings.}
  urgent: {allowed: false, clause: "Paragraph 39(1)", words: The council votes only at its meetings.}

meetings:
  notice_reading: saturdays-count
  clear_days: working
  week: [monday, tuesday, wednesday, thursday, friday, saturday]
  days_off: ["12-24", "12-25", "12-26", "12-27"]
  kinds:
    ordinary:
      clause: Paragraph 10(2)
      words: Councillors and the public get at least three clear days’ notice.
      reading: saturdays-count
      called_by: [chair, secretariat]
      working_days: 3
    extraordinary:
      clause: Paragraph 9(1)
      words: The Chair can call an extraordinary meeting.
      called_by: [chair]
      working_days: 3
      names_matters: true
      notice_by:
        clause: Paragraph 10(2)
        words: Councillors and the public get at least three clear days’ notice.
        reading: saturdays-count
  summons:
    clause: Paragraph 10(2)
    words: The summons says what business the meeting will take.
    reading: only-summoned-business
  on_request:
    clause: Paragraph 9(2)
    words: Two councillors can ask for an extraordinary meeting. If the Chair has not called it after seven days, they can.
    kind: extraordinary
    within_days: 7
    rule: {count: for, at_least: 2}
  rhythm:
    clause: Paragraph 8(1)
    words: The council meets at least four times a year, counting its annual meeting.
    kind: ordinary
    times_a_year: 4
  chair_absent:
    clause: Paragraph 11
    words: Without the Chair, the Vice Chair takes the chair. Without either, the meeting chooses a councillor.
  stand_down: {reading: chair-cancels, agreed_by: [chair]}

duties:
  - name: papers
    clause: Paragraph 10(2)
    words: The summons lists the business, and goes to every councillor at least three clear days ahead.
    reading: saturdays-count
    due: {clear_days_before: 3}
  - name: annual-meeting
    title: Hold the annual meeting
    clause: Paragraph 7
    words: The annual meeting is in May. After ordinary elections, it is within 14 days of the councillors taking office.
    reading: annual-meeting-by-may
    due: {each_year: 05-31}
    ladder: {before: [91, 28, 1]}

titles:
  cy:
    Parish, town or community council: Cyngor plwyf, tref neu gymuned
    Chair: Cadeirydd
    Vice Chair: Is-gadeirydd
    Councillor: Cynghorydd
    Clerk: Clerc
    Ordinary: Cyffredin
    Financial: Ariannol
    Hold the annual meeting: Cynnal y cyfarfod blynyddol
    England: Lloegr
    Wales: Cymru
    A seconder is needed: Mae angen eilydd
    No seconder is needed: Nid oes angen eilydd
    "No": Nac ydy
    Yes, if present: Ydy, os yw’n bresennol
