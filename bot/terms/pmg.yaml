# yaml-language-server: $schema=schema.json
# The terms of reference of a Partnership Management Group: two partners, a City Council and a Clinical Commissioning
# Group, one vote each, unanimous. Each rule quotes its clause.
id: pmg
title: Partnership Management Group
source: "Better Care & Integrated Commissioning Service Partnership Management Group: Terms of Reference (Portsmouth, 2017)"
time_zone: Europe/London
holidays: England
agreed: approved_on
words: {chair: Chair, alternate: deputy, body: PMG}

readings:
  - name: every-partner-votes-for
    number: 9
    clause: "4.3"
    words: “Unanimously” means that every partner votes in favour. A partner that abstains has not agreed.
    setting: classes.ordinary.vote.rule
  - name: abstaining-agrees
    number: 9
    clause: "4.3"
    words: “Unanimously” means that at least 1 partner votes in favour and none votes against. An abstention does not block a decision.
    setting: classes.ordinary.vote.rule
  - name: position-is-noted
    number: 10
    clause: "4.4"
    words: A position sent in writing is recorded and shown. It does not count as attendance or as a vote.
    setting: absence.written_position
  - name: a-notified-deputy-counts
    number: 13
    clause: "4.2"
    words: A notified deputy counts, and the member can confirm the deputy after the meeting starts. A deputy whom no member sent neither counts nor votes.
    setting: alternates.must_be_notified
  - name: a-deputy-is-notified-before
    number: 13
    clause: "4.2"
    words: A deputy counts and votes only if notified before the meeting starts.
    setting: alternates
  - name: recusal-leaves-the-count
    number: 3
    words: No clause covers interests. A member barred by one cannot vote or count towards the quorum. The quorum and unanimity still need every partner.
    setting: conflicts
  - name: no-proxies
    number: 4
    words: No clause allows proxy votes. A voting member appoints a deputy instead.
    setting: proxies
  - name: tie-is-no-unanimity
    number: 12
    words: No clause gives anyone a casting vote. A tied vote is not unanimous.
    setting: tie.casting_vote
  - name: either-alternate-chair
    number: 30
    clause: "1.1"
    words: Either alternate Chair can chair a meeting, whether or not they have a vote.
    setting: offices
  - name: who-calls-a-meeting
    number: 31
    clause: "4.1"
    words: No clause says who calls regular meetings. Either alternate Chair or the secretary can.
    setting: meetings.kinds.ordinary.called_by
  - name: every-second-month
    number: 8
    clause: "4.1"
    words: “Bi monthly” means at least every other calendar month, not twice a month.
    setting: meetings.rhythm.every_months
  - name: who-stands-a-meeting-down
    number: 30
    words: No clause says who can cancel a meeting. Both alternate Chairs must agree.
    setting: meetings.stand_down.agreed_by
  - name: who-opens-in-a-meeting
    number: 30
    words: No clause says who can put a motion. Any member or the secretary can.
    setting: channels.meeting.opened_by
  - name: only-in-meetings
    number: 34
    clause: "4.3"
    words: No clause allows decisions between meetings.
    setting: channels.remote.allowed
  - name: clear-days
    number: 7
    clause: "4.6"
    words: Clear days are calendar days, excluding the day of the notice and the day of the meeting. Notice after 5pm counts from the next day.
    setting: meetings.clear_days
  - name: clear-working-days
    number: 7
    clause: "4.6"
    words: Clear days are working days, excluding the day of the notice and the day of the meeting. Notice after 5pm counts from the next day.
    setting: meetings.clear_days
  - name: days-after-a-meeting
    number: 8
    clause: "4.5"
    words: Day 1 is the day after the meeting. The last day ends at midnight, even at a weekend.
    setting: duties.minutes.due
  - name: yearly-from-adoption
    number: 8
    words: Annual tasks are due on the anniversary of the date the terms of reference were agreed.
    setting: duties.business-plan.due
  - name: monthly-at-the-end
    number: 8
    clause: "7.1"
    words: A monthly report is due on the last day of the month.
    setting: duties.pooled-fund-report.due
  - name: budget-quarters
    number: 8
    clause: "8.1.1"
    words: The year starts in April, so Q1 ends on 30 June and Q3 on 31 December. These dates are indicative.
    setting: duties.budget-setting.due

  - name: regular-is-quarterly
    number: 8
    clause: "2.1"
    words: No clause says how often to review delivery reports, section 256 spending and the Risk Register. Reviews are due every 3 months.
    setting: duties.risk-register.due
  - name: the-directors-report
    number: 8
    clause: "10.3"
    words: The Director of Better Care Programme and the Director of Quality and Commissioning lead on reporting, so they provide progress reports. No clause says how often, so these are due every 3 months.
    setting: duties.progress-report.owner
  - name: a-month-for-people
    number: 20
    clause: "1.1"
    words: No clause sets a deadline for appointing a deputy. It is due within 4 weeks of the member’s appointment.
    setting: duties.alternate.due

blanks:
  - {name: approved_on, clause: version, kind: date, optional: true, question: "“Current Version approved on: TBC.” When was it approved?"}
  - {name: authorised_officers, clause: "4.5", optional: true, question: "Which Authorised Officers receive the minutes?"}
  - {name: monitoring, clause: "10.4", optional: true, question: "The table “as detailed below and reported as below” is missing. Where can it be found?"}
  # Interpretations. The first answer is the default.
  - name: abstentions
    clause: "4.3"
    kind: choice
    question: "“Decisions … shall be made unanimously.” Does a partner who abstains agree?"
    answers:
      - {name: refuse, title: "No, every partner must vote in favour", reading: every-partner-votes-for}
      - name: agree
        title: "Yes, if no one votes against"
        reading: abstaining-agrees
        instead:
          classes.ordinary.vote.rule: {all: [{count: for, at_least: 1}, {count: against, at_most: 0}]}
          classes.ordinary.vote.reading: abstaining-agrees
  - name: deputy_notified
    clause: "4.2"
    kind: choice
    question: "“To include a notified deputy.” When can a member notify one?"
    answers:
      - {name: later, title: "Before or during the meeting, if the member confirms", reading: a-notified-deputy-counts}
      - name: before
        title: Only before the meeting starts
        reading: a-deputy-is-notified-before
        instead: {alternates.confirmed_later: false, alternates.reading: a-deputy-is-notified-before}
  - name: clear_days
    clause: "4.6"
    kind: choice
    question: "“Not less than three (3) clear days' notice.” Which days count?"
    answers:
      - {name: calendar, title: "All days", reading: clear-days}
      - name: working
        title: Working days
        reading: clear-working-days
        instead: {meetings.clear_days: working, meetings.notice_reading: clear-working-days}

organisations:
  - {id: ccg, title: Clinical Commissioning Group}
  - {id: council, title: City Council}
# 1.1 "The membership of the Partnership Management Group will be as follows"
seats:
  - {id: chief-operating-officer, title: CCG Chief Operating Officer / Director of Adult Social Care Services, organisations: [ccg, council], votes: false}
  - {id: ccg-chief-finance-officer, title: CCG Chief Finance Officer, organisations: [ccg]}
  - {id: council-chief-executive, title: Council Chief Executive, organisations: [council]}
  - {id: council-s151-officer, title: Council s151 Officer, organisations: [council], votes: false}
  - {id: director-of-better-care, title: Director of Better Care Programme, organisations: [ccg, council], votes: false}
  - {id: director-of-quality, title: Director of Quality and Commissioning, organisations: [ccg], votes: false}
  - {id: deputy-director-of-social-care, title: Deputy Director of Adult Social Care Services, organisations: [council], votes: false}
offices:
  - office: alternate-chair
    seat: chief-operating-officer
    clause: "1.1"
    words: CCG Chief Operating Officer/Director of Adult Social Care Services (non-voting - alternate Chair)
    reading: either-alternate-chair
  - office: alternate-chair
    seat: council-chief-executive
    clause: "1.1"
    words: Council Chief Executive (voting - alternate Chair)
    reading: either-alternate-chair
membership: {clause: "1.1", words: The membership of the Partnership Management Group will be as follows}
attendance: {clause: "1.1", words: Other individuals may be invited to attend for specific items with the prior agreement of the Chair.}
invitation: {clause: "1.1", words: Other individuals may be invited to attend for specific items with the prior agreement of the Chair.}

quorum:
  to_meet:
    clause: "4.2"
    words: The quorum for meetings of the Partnership Management Group shall be a minimum of one voting representative from each of the Partner organisations
    rule: {count: present, who: {votes: true}, at_least: 1, each: organisation}

ballots: {unit: organisation, clause: "6.1", words: All matters shall be determined by unanimous voting only}
conflicts:
  reading: recusal-leaves-the-count
  counts_as_present: false
  stays_in_base: false
  quorum_shrinks: false
alternates:
  clause: "4.2"
  words: to include a notified deputy
  reading: a-notified-deputy-counts
  must_be_notified: true
  authority:
    clause: "1.1"
    words: Voting members are required to appoint a deputy who has delegated authority to act on their behalf and exercise their voting rights to ensure quorate.

classes:
  - id: ordinary
    title: Ordinary
    clause: "4.3"
    words: Decisions of the Partnership Board shall be made unanimously.
    financial: false
    vote:
      clause: "4.3"
      words: Decisions of the Partnership Board shall be made unanimously.
      reading: every-partner-votes-for
      rule: {count: for, at_least: all, of: entitled}

channels:
  meeting: {allowed: true, clause: "4.3", words: Decisions of the Partnership Board shall be made unanimously., reading: who-opens-in-a-meeting, opened_by: [member, secretariat]}
  remote: {allowed: false, clause: "4.3", words: referred to the next meeting of the Partnership Management Group, reading: only-in-meetings}
  urgent: {allowed: false, clause: "6.1", words: All matters shall be determined by unanimous voting only, reading: only-in-meetings}
deferral:
  clause: "5.2"
  words: Where a member does not have appropriate delegated authority to agree to a matter under discussion the item shall be deferred to the next meeting and appropriate approvals sought.
absence:
  clause: "4.4"
  words: Where a Partner is not present and has not given prior written notification of its intended position on a matter to be discussed, then those present may not make or record commitments on behalf of that Partner in any way.
  reading: position-is-noted
  written_position: noted
tie: {casting_vote: false, reading: tie-is-no-unanimity}
failure:
  clause: "4.3"
  words: Where unanimity is not reached then the item in question will in the first instance be referred to the next meeting of the Partnership Management Group.
  first: referred
  then: disputed
  besides: {clause: "6.1", words: where unanimity cannot be reached the matter may be escalated between the Partner organisations}

meetings:
  notice_reading: clear-days
  given_until: "17:00"
  clear_days: calendar
  kinds:
    ordinary:
      clause: "4.1"
      words: The Partnership Management group will meet bi monthly at a time to be agreed following receipt of each monthly report of the Pooled Fund Manager.
      reading: who-calls-a-meeting
      called_by: [alternate-chair, secretariat]
    extraordinary:
      clause: "4.6"
      words: An extraordinary meeting may be called at any time by a voting member of the Partnership Management Group upon not less than three (3) clear days' notice being given to the other members of the Partnership Management Group of the matters to be discussed.
      called_by: [voting-member]
      names_matters: true
      clear_days: 3
  absences: 0  # No clause asks anyone to follow up a member's absence.
  rhythm:
    clause: "4.1"
    words: The Partnership Management group will meet bi monthly at a time to be agreed
    reading: every-second-month
    kind: ordinary
    every_months: 2
  stand_down: {reading: who-stands-a-meeting-down, agreed_by: [alternate-chair]}
  closing: {reading: who-calls-a-meeting, closed_by: [alternate-chair, secretariat]}

duties:
  - name: minutes
    clause: "4.5"
    words: Minutes of all decisions shall be kept and copied to the Authorised Officers within seven (7) days of every meeting.
    reading: days-after-a-meeting
    to: authorised-officers
    due: {days_after: 7}
  - {name: terms-review, clause: version, words: At least every three years or earlier should business needs require it, owner: chair, due: {every_years: 3, since: adopted}, agenda: Review of the terms of reference}
  - {name: risk-assessment, clause: 2.1.5, words: review and agree annually a risk assessment, reading: yearly-from-adoption, owner: voting-member, due: {every_years: 1}, agenda: Annual risk assessment}
  - {name: payment-protocol, clause: 2.1.5, words: a Performance Payment protocol, reading: yearly-from-adoption, owner: voting-member, due: {every_years: 1}, agenda: Performance Payment protocol}
  - {name: schedules-review, clause: 2.1.6, words: review and agree annually revised Schedules as necessary, reading: yearly-from-adoption, owner: voting-member, due: {every_years: 1}, agenda: Revised Schedules}
  - {name: business-plan, clause: "2.1", words: Agree annual business plan for the ICS, reading: yearly-from-adoption, owner: voting-member, due: {every_years: 1}, agenda: Annual business plan}
  - name: pooled-fund-report
    clause: "7.1"
    words: Each Pooled Fund Manager shall supply to the Partnership Management Group on a monthly basis the financial and activity information as required under the Agreement.
    reading: monthly-at-the-end
    owner: pooled-fund-managers
    to: member
    due: {month_end: true}
  - name: report-before-meeting
    title: Pooled Fund Manager's report for the meeting
    clause: "4.1"
    words: at a time to be agreed following receipt of each monthly report of the Pooled Fund Manager
    owner: pooled-fund-managers
    to: member
    due: {days_before: 1}
    met_by: pooled-fund-report
  - name: alternate
    clause: "1.1"
    words: Voting members are required to appoint a deputy who has delegated authority to act on their behalf and exercise their voting rights to ensure quorate.
    reading: a-month-for-people
    owner: voting-member
    due: {days_in_post: 28}
  - name: progress-report
    title: Progress report on the plan for the ICS
    clause: "2.1"
    words: receive regular progress reports on its implementation
    reading: the-directors-report
    owner: director-of-better-care
    also: [director-of-quality]
    due: {every_months: 3, since: adopted}
    ladder: {before: [28, 1]}
  - name: delivery-reports
    title: Reports of the BCF Delivery leads group and the Project Groups
    clause: "10.1"
    words: receive reports and give direction to the BCF Delivery leads group, and relevant BCF Project Groups
    reading: regular-is-quarterly
    due: {every_months: 3, since: adopted}
    ladder: {before: [28, 1]}
  - name: section-256
    title: Review section 256 progress, outcomes and spending
    clause: "2.1"
    words: Monitoring the progress, outcomes and spend against the section 256 monies held by the ICS.
    reading: regular-is-quarterly
    owner: members
    due: {every_months: 3, since: adopted}
    ladder: {before: [28, 1]}
  - name: risk-register
    title: Review of the Risk Register
    clause: "2.1"
    words: Regularly review the Risk Register on behalf of both partners.
    reading: regular-is-quarterly
    owner: members
    due: {every_months: 3, since: adopted}
    ladder: {before: [28, 1]}
  - name: publication
    title: Publish priorities and commissioning intentions
    clause: App 1
    words: We will publish our priorities and commissioning intentions in good time
    reading: yearly-from-adoption
    owner: members
    due: {every_years: 1}
    ladder: {before: [28, 1]}
  - name: ccg-budget-start
    title: Start of the CCG's initial budget setting
    clause: 8.1.2
    words: "CCG: Initial budget setting commences Q3 on release of national guidance"
    reading: budget-quarters
    owner: ccg
    due: {each_year: 10-31}
  - {name: budget-setting, clause: 8.1.1, words: "Council: initial budget setting at end of Q1", reading: budget-quarters, owner: council, due: {each_year: 06-30}}
  - {name: budget-plan, clause: 8.1.1, words: budget plan circulated Q3, reading: budget-quarters, owner: council, due: {each_year: 12-31}}
  - {name: budget-sign-off, clause: 8.1.1, words: budget sign off February, reading: budget-quarters, owner: council, due: {each_year: 02-end}}

# Overdue tasks are chased every two weeks.
ladder:
  again: 14
  of:
    minutes-approval: {before: [0]}
    meeting-gap: {before: [21, 1]}

guidance:
  - title: Principles of commissioning
    clause: Appendix 1
    consulted: true
    points:
      - "Outcomes: Improving outcomes for residents will be at the heart of the commissioning process."
      - "Equality: Commissioning will seek to shape service delivery to reduce inequalities in the city."
      - "Evidence: Commissioning decisions will be informed by evidence of what works."
      - "Integration: Commissioning will seek to integrate service delivery around the needs of individuals and families."
      - "Prevention: Commissioning prevention and early intervention services will reduce dependency on public service delivery."
      - "Participation: Residents will be active participants in the commissioning (and decommissioning) process."
      - "Accountability: Resource allocation and commissioning decisions will be transparent, contestable and locally accountable."
      - "Fairness: The commissioning process will ensure that no provider is given or gains an unfair advantage."
      - "Value for money: Commissioning decisions will be driven by the goal to achieve optimum quality, value for money and outcomes."
      - "Partnerships: Strong and effective partnerships are key to good commissioning."

# Welsh translations of the titles above. A title that is not listed is shown in English.
titles:
  cy:
    Review of the terms of reference: Adolygu’r cylch gorchwyl
    Annual risk assessment: Asesiad risg blynyddol
    Performance Payment protocol: Protocol Taliadau Perfformiad
    Revised Schedules: Atodlenni diwygiedig
    Annual business plan: Cynllun busnes blynyddol
    Principles of commissioning: Egwyddorion comisiynu
    Partnership Management Group: Grŵp Rheoli’r Bartneriaeth
    Clinical Commissioning Group: Grŵp Comisiynu Clinigol
    City Council: Cyngor y Ddinas
    CCG Chief Operating Officer / Director of Adult Social Care Services: Prif Swyddog Gweithredu’r CCG / Cyfarwyddwr Gofal Cymdeithasol i Oedolion
    CCG Chief Finance Officer: Prif Swyddog Cyllid y CCG
    Council Chief Executive: Prif Weithredwr y Cyngor
    Council s151 Officer: Swyddog adran 151 y Cyngor
    Director of Better Care Programme: Cyfarwyddwr y Rhaglen Gofal Gwell
    Director of Quality and Commissioning: Cyfarwyddwr Ansawdd a Chomisiynu
    Deputy Director of Adult Social Care Services: Dirprwy Gyfarwyddwr Gofal Cymdeithasol i Oedolion
    Ordinary: Cyffredin
    Pooled Fund Manager's report for the meeting: Adroddiad Rheolwr y Gronfa Gyfun i’r cyfarfod
    Progress report on the plan for the ICS: Adroddiad ar gynnydd y cynllun ar gyfer yr ICS
    Reports of the BCF Delivery leads group and the Project Groups: Adroddiadau grŵp arweinwyr Cyflawni’r BCF a’r Grwpiau Prosiect
    Review section 256 progress, outcomes and spending: Adolygu cynnydd, canlyniadau a gwariant adran 256
    Review of the Risk Register: Adolygu’r Gofrestr Risgiau
    Publish priorities and commissioning intentions: Cyhoeddi blaenoriaethau a bwriadau comisiynu
    Start of the CCG's initial budget setting: Dechrau pennu cyllideb gychwynnol y CCG
    No, every partner must vote in favour: Nac ydy, rhaid i bob partner bleidleisio o blaid
    Yes, if no one votes against: Ydy, os nad oes neb yn pleidleisio yn erbyn
    Before or during the meeting, if the member confirms: Cyn neu yn ystod y cyfarfod, os yw’r aelod yn cadarnhau
    "Only before the meeting starts": Dim ond cyn i’r cyfarfod ddechrau
    "All days": Pob diwrnod
    "Working days": Diwrnodau gwaith
