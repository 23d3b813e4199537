# yaml-language-server: $schema=schema.json
# A starting point for the governing body of a maintained school. `words` are paraphrases, not quotations.
# Clauses are regulations of SI 2013/1624 in England, and of SI 2005/2914 in Wales. A rule has no clause where its
# number could not be checked. docs/terms/models.md lists the sources.
id: school
title: School governing body
source: >-
  A starting point: compare it with your own standing orders. Paraphrased from parts of the School Governance (Roles,
  Procedures and Allowances) (England) Regulations 2013, and from guides to them and to the Government of Maintained
  Schools (Wales) Regulations 2005.
time_zone: Europe/London
holidays: England
words: {alternate: deputy}

readings:
  - name: half-of-those-in-post
    words: The quorum is based on the governors in post. It does not fall when a governor withdraws because of an interest.
    setting: quorum.to_meet.rule
  - name: abstentions-are-not-counted
    words: Only votes for and against count towards the majority.
    setting: classes.ordinary.vote.rule.of
  - name: clerk-calls-on-request
    words: Governors who ask for a meeting cannot call it themselves, and the clerk has no fixed deadline.
    setting: meetings.on_request
  - name: calendar-years
    words: The three meetings are counted in each calendar year, not by school year or term.
    setting: meetings.rhythm
  - name: own-rules-on-urgency
    words: The school has said that its regulations allow chair’s action. The Welsh regulation on this could not be checked.
    setting: channels.urgent
  - name: chair-cancels
    words: The sources do not say who can cancel a meeting. The Chair can.
    setting: meetings.stand_down

blanks:
  - name: country
    kind: choice
    question: Where is the school? In Wales, check whether your regulations allow chair’s action.
    answers:
      - {name: england, title: England}
      - name: wales
        title: Wales, and the Chair cannot decide urgent matters alone
        instead:
          holidays: Wales
          quorum.to_meet.clause: Regulation 46
          conflicts.clause: ""
          classes.ordinary.vote.clause: ""
          classes.financial.vote.clause: ""
          channels.remote.clause: ""
          channels.urgent: {allowed: false}
          meetings.clear_days: working
          meetings.kinds.ordinary.clause: Regulation 45(4)
          meetings.kinds.ordinary.words: The clerk gives at least five clear working days’ notice in writing.
          meetings.kinds.ordinary.clear_days: 5
          meetings.kinds.urgent.clause: Regulation 45(5)
          meetings.kinds.extraordinary.clause: Regulation 45
          meetings.kinds.extraordinary.clear_days: 5
          meetings.kinds.extraordinary.notice_by.clause: Regulation 45(4)
          meetings.kinds.extraordinary.notice_by.words: The clerk gives at least five clear working days’ notice in writing.
          meetings.on_request.clause: ""
          meetings.rhythm.clause: Regulation 45
          meetings.rhythm.words: The governors meet in every school term.
          meetings.chair_absent.clause: ""
          duties.papers.clause: Regulation 45(4)
          duties.papers.words: The agenda and papers go out at least five clear working days ahead.
          duties.papers.due.clear_days_before: 5
      - name: wales-chairs-action
        title: Wales, and the Chair or acting Vice Chair can decide urgent matters
        reading: own-rules-on-urgency
        instead:
          holidays: Wales
          quorum.to_meet.clause: Regulation 46
          conflicts.clause: ""
          classes.ordinary.vote.clause: ""
          classes.financial.vote.clause: ""
          channels.remote.clause: ""
          channels.urgent.clause: ""
          channels.urgent.words: The Chair can decide urgent matters alone.
          channels.urgent.reading: own-rules-on-urgency
          meetings.clear_days: working
          meetings.kinds.ordinary.clause: Regulation 45(4)
          meetings.kinds.ordinary.words: The clerk gives at least five clear working days’ notice in writing.
          meetings.kinds.ordinary.clear_days: 5
          meetings.kinds.urgent.clause: Regulation 45(5)
          meetings.kinds.extraordinary.clause: Regulation 45
          meetings.kinds.extraordinary.clear_days: 5
          meetings.kinds.extraordinary.notice_by.clause: Regulation 45(4)
          meetings.kinds.extraordinary.notice_by.words: The clerk gives at least five clear working days’ notice in writing.
          meetings.on_request.clause: ""
          meetings.rhythm.clause: Regulation 45
          meetings.rhythm.words: The governors meet in every school term.
          meetings.chair_absent.clause: ""
          duties.papers.clause: Regulation 45(4)
          duties.papers.words: The agenda and papers go out at least five clear working days ahead.
          duties.papers.due.clear_days_before: 5

seats:
  - {id: chair, title: Chair}
  - {id: vice-chair, title: Vice Chair}
  - {id: governor, title: Governor, number: 10}
attendees:
  - {id: clerk, title: Clerk}
offices:
  - {office: chair, seat: chair}
  - {office: vice-chair, seat: vice-chair}

quorum:
  to_meet:
    words: Each vote needs at least half of the governors in post to be present, rounded up.
    reading: half-of-those-in-post
    rule: {count: present, at_least: 1/2, of: in_post}
conflicts:
  clause: Regulation 16
  words: A governor with a conflict of interest withdraws, and has no vote on that business.
  counts_as_present: false

classes:
  - id: ordinary
    title: Ordinary
    financial: false
    vote:
      clause: Regulation 14(3)
      words: A motion needs a majority of the votes cast at the meeting.
      reading: abstentions-are-not-counted
      rule: {count: for, more_than: 1/2, of: votes_cast}
  - id: financial
    title: Financial
    financial: true
    vote:
      clause: Regulation 14(3)
      words: A motion needs a majority of the votes cast at the meeting.
      reading: abstentions-are-not-counted
      rule: {count: for, more_than: 1/2, of: votes_cast}
tie:
  words: The governor in the chair can break a tie with a casting vote, as well as their own vote.
  casting_vote: true

channels:
  meeting: {allowed: true, opened_by: [member, secretariat]}
  remote: {allowed: false, clause: Regulation 14(3), words: Governors vote only at a meeting.}
  urgent:
    allowed: true
    clause: Regulation 8
    words: The Chair can decide alone if they think that waiting would probably cause serious harm to the school, a pupil, a parent or staff.
    opened_by: [chair]
    vice_chair_if_away: true
    alone: true
    needs_reason: true

meetings:
  clear_days: calendar
  kinds:
    ordinary:
      clause: Regulation 13(4)
      words: The clerk gives at least seven clear days’ notice in writing.
      called_by: [chair, secretariat]
      clear_days: 7
    urgent:
      clause: Regulation 13(5)
      words: The Chair can shorten the notice for urgent business. The notice must say that it is urgent.
      called_by: [chair]
    extraordinary:
      clause: Regulation 13(2)
      words: The governors or the Chair can have the clerk call a further meeting, with the usual notice.
      called_by: [chair, secretariat]
      clear_days: 7
      notice_by: {clause: Regulation 13(4), words: The clerk gives at least seven clear days’ notice in writing.}
  on_request:
    clause: Regulation 13(3)
    words: If three governors ask for a meeting in writing, the clerk must call it promptly.
    reading: clerk-calls-on-request
    kind: ordinary
    themselves: false
    rule: {count: for, at_least: 3}
  rhythm:
    clause: Regulation 13(1)
    words: The governors meet at least three times a school year.
    reading: calendar-years
    kind: ordinary
    times_a_year: 3
  chair_absent: {clause: Regulation 7(7), words: "Without the Chair, the Vice Chair takes the chair."}
  stand_down: {reading: chair-cancels, agreed_by: [chair]}

duties:
  - name: papers
    clause: Regulation 13(4)
    words: The agenda and papers go out at least seven clear days ahead.
    meetings: [ordinary]
    due: {clear_days_before: 7}

titles:
  en:
    urgent: Urgent meeting
  cy:
    School governing body: Corff llywodraethu ysgol
    Chair: Cadeirydd
    Vice Chair: Is-gadeirydd
    Governor: Llywodraethwr
    Clerk: Clerc
    Ordinary: Cyffredin
    Financial: Ariannol
    urgent: Cyfarfod brys
    England: Lloegr
    Wales, and the Chair cannot decide urgent matters alone: Cymru, ac ni chaiff y Cadeirydd benderfynu materion brys ei hun
    Wales, and the Chair or acting Vice Chair can decide urgent matters: Cymru, a chaiff y Cadeirydd neu’r Is-gadeirydd benderfynu materion brys
