# yaml-language-server: $schema=schema.json
# The draft terms of reference of a Pan Cluster Planning Group in Wales. Only their sections are numbered,
# so each rule quotes its sentence and cites the section.
id: pcpg
title: Pan Cluster Planning Group
source: "[County Name] Pan Cluster Planning group, Draft Terms of Reference"
parent_blank: reports_to
time_zone: Europe/London
holidays: Wales
words: {chair: Chair, alternate: alternate, body: PCPG}

readings:
  - name: base-is-votes-cast
    number: 2
    clause: "6"
    words: No clause defines the majority. A proposal needs more than half of the votes cast by organisations. Abstentions are not counted.
    setting: classes.ordinary.vote.rule.of
  - name: base-is-all-organisations
    number: 2
    clause: "6"
    words: More than half of all voting organisations must be in favour. Abstaining or not voting has the same effect as voting against.
    setting: classes.ordinary.vote.rule.of
  - name: recusal-leaves-count-and-base
    number: 3
    clause: "4"
    words: A member barred by an interest does not count towards the quorum. The quorum is not reduced.
    setting: conflicts
  - name: joint-posts-have-no-vote
    number: 34
    clause: "6"
    words: Joint posts count towards the quorum but have no vote. So does the Executive Sponsor, unless an organisation is named.
    setting: seats.senior-nurse.votes
  - name: joint-posts-with-the-health-board
    number: 34
    clause: "6"
    words: Joint posts share the vote of their employer, the Health Board. They cast it if its lead does not vote and they all agree.
    setting: seats.senior-nurse.votes
  - name: joint-posts-with-the-local-authority
    number: 34
    clause: "6"
    words: Joint posts share the vote of their employer, the Local Authority. They cast it if its lead does not vote and they all agree.
    setting: seats.senior-nurse.votes
  - name: the-lead-casts-the-vote
    number: 11
    clause: "6"
    words: An organisation’s lead casts its vote. If the lead does not vote, its other members cast it if they agree. Cluster Leads share 1 vote, which counts if those who vote agree.
    setting: ballots.on_split
  - name: heads-make-the-quorum
    number: 11
    clause: "6"
    words: The quorum counts members, not organisations.
    setting: quorum.to_meet.rule
  - name: organisations-make-the-quorum
    number: 11
    clause: "6"
    words: The quorum counts each organisation once, however many of its members are present.
    setting: quorum.to_meet.rule
  - name: casting-vote-of-whoever-presides
    number: 12
    clause: "6"
    words: The Chair’s organisation votes like any other. On an exact tie with at least 1 vote each way, the person in the chair has 1 extra vote, unless barred by an interest. It must be cast in person.
    setting: tie.casting_vote
  - name: no-proxies
    number: 4
    words: No clause allows proxy votes. A member can send an alternate instead.
    setting: proxies
  - name: alternate-is-notified
    number: 13
    clause: "3"
    words: An alternate is named before the meeting, or added during it and confirmed by the member. An alternate covers 1 member and cannot send an alternate.
    setting: alternates.must_be_notified
  - name: alternate-is-named-before
    number: 13
    clause: "3"
    words: Only an alternate named before the meeting starts can act there.
    setting: alternates
  - name: only-in-meetings
    number: 34
    clause: "5"
    words: No clause allows decisions between meetings.
    setting: channels.remote.allowed
  - name: consensus-in-meetings
    number: 28
    clause: "6"
    words: A meeting tries for consensus before it votes.
    setting: consensus.before_a_vote
  - name: who-opens-in-a-meeting
    number: 30
    words: No clause says who can put a motion. Any member or the secretary can.
    setting: channels.meeting.opened_by
  - name: who-calls-a-meeting
    number: 31
    words: No clause says who calls a meeting, or sets a notice period. The Chair, Vice-Chair or secretary can call one.
    setting: meetings.kinds.additional.called_by
  - name: alternate-carries-on
    number: 31
    clause: "3"
    words: An alternate who covers the Chair or Vice-Chair for a period can arrange meetings and agree agendas in their place. If one is away with no alternate, the other agrees agendas alone.
    setting: chairs_deputy
  - name: every-second-month
    number: 8
    clause: "5"
    words: “Every two months” means at least every other calendar month. A meeting that would fall on a bank holiday moves by a week.
    setting: meetings.rhythm.every_months
  - name: two-weeks-before
    number: 8
    clause: "5"
    words: “Two weeks before” means the end of the same weekday, 2 weeks earlier.
    setting: duties.agenda-items.due
  - name: friday-preceding
    number: 8
    clause: "5"
    words: “The Friday preceding” is the last Friday before the day of the meeting. If that is a bank holiday, it is the previous working day.
    setting: duties.papers.due
  - name: timely-is-seven-days
    number: 8
    clause: "5"
    words: “In a timely manner” means within 7 days of the meeting.
    setting: duties.minutes.due
  - name: declarations-every-year
    number: 32
    clause: "4"
    words: Members declare interests before every meeting and confirm them annually. A new or changed interest must be declared within 28 days.
    setting: duties.declarations-refresh.due
  - name: rotation-is-expected
    number: 8
    clause: "3"
    words: The Chair is expected to rotate after 2 years, but is not removed automatically.
    setting: duties.chair-rotation.due

  - name: a-report-follows-each-meeting
    number: 8
    clause: "7"
    words: No clause says when the group reports. A report is due 2 weeks after each meeting.
    setting: duties.report-up.due
  - name: a-month-for-people
    number: 20
    clause: "3"
    words: No clause sets a deadline for nominating an alternate. It is due within 4 weeks of appointment.
    setting: duties.alternate.due
  - name: yearly-from-adoption
    number: 8
    words: Tasks with no date of their own are due annually, on the anniversary of set-up. These terms of reference have no date of agreement.
    setting: duties.membership-review.due
  - name: one-annual-review
    number: 8
    clause: "8"
    words: Sections 2, 4 and 7 set no interval for their reviews, so the annual review covers them. They are the needs assessment, the county and workforce plans, the maturity of integration, the quality and performance framework, risks, resources and grants, partnership agreements, the engagement plan and the link with the Wellbeing Plan.
    setting: duties.terms-review.title

blanks:
  - {name: county, clause: "1", optional: true, question: "Which county?"}
  - {name: health_board, clause: "1", optional: true, question: "Which Health Board is the group a sub-group of?"}
  - {name: regional_partnership_board, clause: "1", optional: true, question: "Which Regional Partnership Board?"}
  - {name: local_authority_departments, clause: "1", optional: true, question: "Which departments of the local authority take part?"}
  - {name: clusters, clause: "2", optional: true, question: "Which clusters' plans does the county plan build upon?"}
  - name: cluster_leads
    clause: "3"
    kind: names
    optional: true
    question: "“Cluster Leads”: which clusters? One per line. Each Lead is a member, and they share one vote."
  - name: team_leaders
    clause: "3"
    kind: names
    optional: true
    question: "“Integrated Team Leaders”: which teams? One per line. Each Leader is a member."
  - name: other_members
    clause: "3"
    kind: names
    optional: true
    question: "Who else is a member? One per line: title, organisation. A new organisation gets its own vote."
  - {name: delegated_budgets, clause: "2", optional: true, question: "“As defined in Appendix XXX”: which budgets are delegated?"}
  - {name: executive_sponsor_organisation, clause: "3", kind: organisation, question: "The Executive Sponsor's organisation is “TBC”. Which is it (or none)?"}
  - {name: chair, clause: "3", kind: seat, question: "Which role is the Chair?"}
  - {name: vice_chair, clause: "3", kind: seat, question: "Which role is the Vice-Chair?"}
  - {name: meeting_day, clause: "5", optional: true, question: "On which day do meetings normally take place?"}
  - {name: secretariat, clause: "5", optional: true, question: "Who provides the secretariat?"}
  - {name: quorum, clause: "6", kind: number, at_least: 1, at_most: members, question: "“A meeting quorum will be XXX of members.” How many?"}
  # Interpretations. The first answer is the default.
  - name: majority_of
    clause: "6"
    kind: choice
    question: "“Each core organisation will hold one equal vote.” What is the majority based on?"
    answers:
      - {name: votes, title: "The votes cast", reading: base-is-votes-cast}
      - name: organisations
        title: All organisations, whether or not they vote
        reading: base-is-all-organisations
        instead: {classes.ordinary.vote.rule.of: eligible, classes.ordinary.vote.reading: base-is-all-organisations}
  - name: joint_posts
    clause: "6"
    kind: choice
    question: "“HB / LA”: do joint posts share an organisation's vote?"
    answers:
      - {name: none, title: "No, they only count towards the quorum", reading: joint-posts-have-no-vote}
      - name: health-board
        title: "Yes, the Health Board's"
        reading: joint-posts-with-the-health-board
        instead:
          membership.reading: joint-posts-with-the-health-board
          seats.senior-nurse.organisations: [health-board]
          seats.senior-nurse.votes: true
          seats.senior-ahp.organisations: [health-board]
          seats.senior-ahp.votes: true
          seats.team-leader.organisations: [health-board]
          seats.team-leader.votes: true
      - name: local-authority
        title: "Yes, the Local Authority's"
        reading: joint-posts-with-the-local-authority
        instead:
          membership.reading: joint-posts-with-the-local-authority
          seats.senior-nurse.organisations: [local-authority]
          seats.senior-nurse.votes: true
          seats.senior-ahp.organisations: [local-authority]
          seats.senior-ahp.votes: true
          seats.team-leader.organisations: [local-authority]
          seats.team-leader.votes: true
  - name: quorum_of
    clause: "6"
    kind: choice
    question: "“A meeting quorum will be XXX of members.” What is counted?"
    answers:
      - {name: members, title: "Individual members", reading: heads-make-the-quorum}
      - name: organisations
        title: Organisations, counted once each
        reading: organisations-make-the-quorum
        instead: {quorum.to_meet.rule.each_organisation_at_most: 1, quorum.to_meet.reading: organisations-make-the-quorum}
  - name: alternate_named
    clause: "3"
    kind: choice
    question: "“Nominate an alternate to attend in their absence.” When can a member name one?"
    answers:
      - {name: later, title: "Before or during the meeting, if the member confirms", reading: alternate-is-notified}
      - name: before
        title: Only before the meeting starts
        reading: alternate-is-named-before
        instead: {alternates.confirmed_later: false, alternates.reading: alternate-is-named-before}
  - {name: reports_to, clause: "7", optional: true, question: "Which Health Board sub-group does the group report to?"}

organisations:
  - {id: local-authority, title: Local Authority}
  - {id: health-board, title: Health Board}
  - {id: clusters, title: Clusters}
  - {id: public-health-wales, title: Public Health Wales}
  - {id: third-sector, title: Third Sector}
  - {id: community-health-council, title: Community Health Council}
  - {id: rpb, title: RPB Partnership Organisation}
# 3 "The members of the PCPG will be"
seats:
  - id: executive-sponsor
    title: Executive Sponsor
    organisations: [{blank: executive_sponsor_organisation}]
    votes: {blank: executive_sponsor_organisation}
  - {id: director-of-social-services, title: Director of Social Services, organisations: [local-authority], leads: local-authority}
  - {id: county-director, title: County / Locality Director, organisations: [health-board], leads: health-board}
  - {id: director-of-planning, title: Director of Planning, organisations: [health-board]}
  - {id: director-of-primary-care, title: Director of Primary and Community Care, organisations: [health-board]}
  - id: cluster-lead
    title: Cluster Leads
    each: {blank: cluster_leads, title: Cluster Lead}
    organisations: [clusters]
    leads: clusters
    chair_of: cluster
  - {id: director-of-public-health, title: Director of Public Health, organisations: [public-health-wales], leads: public-health-wales}
  - {id: senior-nurse, title: Senior Community Nurse, organisations: [health-board, local-authority], votes: false}
  - {id: senior-ahp, title: Senior AHP Lead, organisations: [health-board, local-authority], votes: false}
  - id: team-leader
    title: Integrated Team Leaders
    each: {blank: team_leaders, title: Integrated Team Leader}
    organisations: [health-board, local-authority]
    votes: false
  - {id: cvc-chief-officer, title: Chief Officer CVC, organisations: [third-sector], leads: third-sector}
  - {id: chc-representative, title: CHC Representative, organisations: [community-health-council], leads: community-health-council}
  - {id: head-of-partnerships, title: Head of Partnerships or equivalent, organisations: [rpb], leads: rpb}
more_members: {clause: "3", blank: other_members}
# 3 "In addition, the meeting will be attended by wider stakeholders"
attendees:
  - {id: head-of-strategic-joint-commissioning, title: Head of Strategic Joint Commissioning, organisation: local-authority}
  - {id: head-of-adult-care, title: Head of Adult Care, organisation: local-authority}
  - {id: head-of-childrens-services, title: Head of Children's Services, organisation: local-authority}
  - {id: senior-strategic-commissioning-manager, title: Senior Strategic Commissioning Manager, organisation: local-authority}
  - {id: housing, title: Housing Representative, organisation: local-authority}
  - {id: education, title: Education Representative, organisation: local-authority}
  - {id: general-manager-dgh, title: General Manager – DGH, organisation: health-board}
  - {id: general-manager-community, title: General Manager – Community, organisation: health-board}
  - {id: mental-health-and-learning-disability, title: Mental Health / Learning Disability, organisation: health-board}
  - {id: childrens-services, title: Children's Services, organisation: health-board}
  - {id: head-of-primary-care, title: Head of Primary Care, organisation: health-board}
offices:
  - {office: chair, seat: {blank: chair}, clause: "3", words: it is expected that the Chair will rotate every two years}
  - {office: vice-chair, seat: {blank: vice_chair}, clause: "3", words: "The membership of the PCPG, the Chair and Vice Chair will be reviewed annually"}
membership: {clause: "6", words: Each core organisation will hold one equal vote., reading: joint-posts-have-no-vote}
attendance: {clause: "6", words: Additional attendees will not be entitled to vote.}

quorum:
  to_meet:
    clause: "6"
    words: A meeting quorum will be XXX of members. Additional attendees will not contribute to the quorate.
    reading: heads-make-the-quorum
    rule: {count: present, at_least: {blank: quorum}}

ballots:
  unit: organisation
  on_split: no-vote
  clause: "6"
  words: Each core organisation will hold one equal vote.
  reading: the-lead-casts-the-vote
conflicts:
  clause: "4"
  words: Members will need to ensure that they declare and manage any conflicts of interest in line with supporting guidance.
  reading: recusal-leaves-count-and-base
  counts_as_present: false
  stays_in_base: false
  quorum_shrinks: false
  declare_within_days: 28
alternates:
  clause: "3"
  words: each member is required to nominate an alternate to attend in their absence
  reading: alternate-is-notified
  must_be_notified: true
chairs_deputy: {clause: "3", reading: alternate-carries-on}
consensus:
  clause: "6"
  words: Where a decision is required the group should try to reach a consensus through discussion.
  reading: consensus-in-meetings
  before_a_vote: [meeting]

classes:
  - id: ordinary
    title: Ordinary
    clause: "6"
    words: However, if required the group can reach agreement by voting.
    financial: false
    vote:
      clause: "6"
      words: Each core organisation will hold one equal vote.
      reading: base-is-votes-cast
      rule: {count: for, more_than: 1/2, of: votes_cast}

channels:
  meeting:
    allowed: true
    clause: "6"
    words: Where a decision is required the group should try to reach a consensus through discussion.
    reading: who-opens-in-a-meeting
    opened_by: [member, secretariat]
  remote: {allowed: false, clause: "5", words: Meetings of the PCPG will take place every two months., reading: only-in-meetings}
  urgent: {allowed: false, clause: "5", words: Additional meetings may be required from time to time in order that any urgent matters are dealt with promptly., reading: only-in-meetings}
approval: {clause: "4", words: Authorise joint work and where required gaining appropriate authorisation within their own organisations for such.}
tie: {casting_vote: true, clause: "6", words: "If voting is tied, then the chair will have the deciding vote.", reading: casting-vote-of-whoever-presides}

meetings:
  kinds:
    ordinary:
      clause: "5"
      words: Meetings of the PCPG will take place every two months.
      reading: who-calls-a-meeting
      called_by: [chair, vice-chair, secretariat]
    additional:
      clause: "5"
      words: Additional meetings may be required from time to time in order that any urgent matters are dealt with promptly.
      reading: who-calls-a-meeting
      called_by: [chair, vice-chair, secretariat]
  absences: 0  # No clause asks anyone to follow up a member's absence.
  rhythm:
    clause: "5"
    words: Meetings of the PCPG will take place every two months. Meetings will normally take place on [day] of the month
    reading: every-second-month
    kind: ordinary
    every_months: 2
    day: {blank: meeting_day}
  agenda: {clause: "5", words: The agenda will be set by the Chair and Vice Chair, agreed_by: [chair, vice-chair]}
  stand_down:
    clause: "5"
    words: Decisions to stand down any meeting will be taken jointly by the Chair and Vice-Chair.
    agreed_by: [chair, vice-chair]
  closing: {clause: "6", words: The chair will be responsible for ensuring any voting is undertaken appropriately., closed_by: [chair, vice-chair, secretariat]}

duties:
  - name: agenda-items
    clause: "5"
    words: any agenda items need to be submitted two weeks before the meeting
    reading: two-weeks-before
    owner: members
    to: chair
    meetings: [ordinary]
    due: {days_before: 14}
  - name: papers
    clause: "5"
    words: Agenda and papers will be circulated by the Friday preceding the meeting.
    reading: friday-preceding
    due: {weekday_before: friday}
  - name: declarations
    clause: "4"
    words: Members are individually required to declare known conflict of interests prior to commencement of meetings.
    owner: members
    to: chair
    due: {on_the_day: true}
  - name: minutes
    clause: "5"
    words: The draft combined minutes and actions will be prepared and circulated to PCPG members in a timely manner following each meeting.
    reading: timely-is-seven-days
    due: {days_after: 7}
  - name: minutes-release
    clause: "5"
    words: The draft will be formally approved at the next meeting and subsequently made available to members.
    reading: timely-is-seven-days
    due: {days_after: 7}
  - name: minutes-copies
    clause: "7"
    words: Minutes of the meetings of the Board will be shared with the Regional Partnership Board through the Integrated Executive Group of the RPB
    reading: timely-is-seven-days
    to: integrated-executive-group
    due: {days_after: 7}
  - name: report-up
    title: Meeting report for the Health Board sub-group
    clause: "7"
    words: The PCPG will report to the [sub group of the Health Board TBC locally].
    reading: a-report-follows-each-meeting
    to: parent
    due: {days_after: 14}
  - name: terms-review
    title: Review the terms of reference, needs, plans, integration, quality, risks, resources, agreements, engagement and Wellbeing Plan
    clause: "8"
    words: The function, purpose, membership and governance of PCPG will be reviewed annually and the Terms of Reference altered accordingly.
    reading: one-annual-review
    owner: chair
    due: {every_years: 1, since: adopted}
    agenda: Review the terms of reference, needs, plans, integration, quality, risks, resources, agreements, engagement and Wellbeing Plan
  - name: membership-review
    title: Review the membership, Chair and Vice-Chair
    clause: "3"
    words: The membership of the PCPG, the Chair and Vice Chair will be reviewed annually
    reading: yearly-from-adoption
    owner: chair
    also: [vice-chair]
    due: {every_years: 1, since: adopted}
    agenda: Review the membership, Chair and Vice-Chair
  - name: membership-confirmation
    clause: "3"
    words: All members must confirm their willingness to continue to participate in PCPG activity each year.
    owner: members
    to: chair
    due: {every_years: 1, since: adopted}
  - name: chair-rotation
    clause: "3"
    words: it is expected that the Chair will rotate every two years
    reading: rotation-is-expected
    owner: member
    due: {every_years: 2, since: chair_since}
    agenda: Rotation of the Chair
  - name: alternate
    clause: "3"
    words: each member is required to nominate an alternate to attend in their absence.
    reading: a-month-for-people
    owner: members
    due: {days_in_post: 28}
  - name: declarations-refresh
    clause: "4"
    words: Members will need to ensure that they declare and manage any conflicts of interest in line with supporting guidance.
    reading: declarations-every-year
    owner: members
    to: chair
    due: {every_years: 1, since: adopted}

# Overdue tasks are chased every two weeks.
ladder:
  again: 14
  of:
    minutes-approval: {before: [0]}
    meeting-gap: {before: [21, 1]}

guidance:
  - title: Commissioning Principles
    clause: Appendix 2
    consulted: true
    points:
      - Understanding the needs of users and communities by undertaking effective and comprehensive engagement.
      - Consulting potential and existing provider organisations, including those from the third sector, and local experts well in advance of commissioning new services, working with them to set priority outcomes for that service.
      - Putting outcomes for users at the heart of the strategic planning process.
      - Mapping the fullest possible range of providers with a view to understanding the contribution they could make to delivering those outcomes.
      - Investing in the development of the provider base.
      - Ensuring contracting processes are transparent and fair, facilitating the involvement of the broadest range of suppliers.
      - Ensuring long term contracts and risk sharing, wherever appropriate, as ways of achieving efficiency and effectiveness.
      - Seeking feedback from service users, communities and providers in order to review the effectiveness of the commissioning process in meeting local needs.
  - {title: Guidance on conflicts of interest, clause: "4"}

# Welsh translations of the titles above. A title that is not listed is shown in English.
titles:
  cy:
    Rotation of the Chair: Cylchdroi’r Gadeiryddiaeth
    Commissioning Principles: Egwyddorion Comisiynu
    Guidance on conflicts of interest: Canllawiau ar wrthdaro buddiannau
    Pan Cluster Planning Group: Grŵp Cynllunio Clystyrau Cyfan
    Executive Sponsor: Noddwr Gweithredol
    Director of Social Services: Cyfarwyddwr Gwasanaethau Cymdeithasol
    County / Locality Director: Cyfarwyddwr Sir / Ardal
    Director of Planning: Cyfarwyddwr Cynllunio
    Director of Primary and Community Care: Cyfarwyddwr Gofal Sylfaenol a Chymunedol
    Cluster Leads: Arweinwyr y Clystyrau
    Cluster Lead: Arweinydd Clwstwr
    Director of Public Health: Cyfarwyddwr Iechyd y Cyhoedd
    Senior Community Nurse: Uwch Nyrs Gymunedol
    Senior AHP Lead: Uwch Arweinydd Gweithwyr Proffesiynol Perthynol i Iechyd
    Integrated Team Leaders: Arweinwyr Timau Integredig
    Integrated Team Leader: Arweinydd Tîm Integredig
    Chief Officer CVC: Prif Swyddog y Cyngor Gwirfoddol Sirol
    CHC Representative: Cynrychiolydd y Cyngor Iechyd Cymuned
    Head of Partnerships or equivalent: Pennaeth Partneriaethau, neu swydd gyfatebol
    Head of Strategic Joint Commissioning: Pennaeth Cyd-gomisiynu Strategol
    Head of Adult Care: Pennaeth Gofal Oedolion
    Head of Children's Services: Pennaeth Gwasanaethau Plant
    Senior Strategic Commissioning Manager: Uwch Reolwr Comisiynu Strategol
    Housing Representative: Cynrychiolydd Tai
    Education Representative: Cynrychiolydd Addysg
    General Manager – DGH: Rheolwr Cyffredinol – Ysbyty Cyffredinol Dosbarth
    General Manager – Community: Rheolwr Cyffredinol – Gwasanaethau Cymunedol
    Mental Health / Learning Disability: Iechyd Meddwl / Anabledd Dysgu
    Children's Services: Gwasanaethau Plant
    Head of Primary Care: Pennaeth Gofal Sylfaenol
    Local Authority: Awdurdod Lleol
    Health Board: Bwrdd Iechyd
    Clusters: Clystyrau
    Public Health Wales: Iechyd Cyhoeddus Cymru
    Third Sector: Trydydd Sector
    Community Health Council: Cyngor Iechyd Cymuned
    RPB Partnership Organisation: Sefydliad y Bwrdd Partneriaeth Rhanbarthol
    Ordinary: Cyffredin
    Meeting report for the Health Board sub-group: Adroddiad y cyfarfod i is-grŵp y Bwrdd Iechyd
    Review the terms of reference, needs, plans, integration, quality, risks, resources, agreements, engagement and Wellbeing Plan: Adolygu’r cylch gorchwyl, anghenion, cynlluniau, integreiddio, ansawdd, risgiau, adnoddau, cytundebau, ymgysylltu a’r Cynllun Llesiant
    Review the membership, Chair and Vice-Chair: Adolygu’r aelodaeth, y Cadeirydd a’r Is-gadeirydd
    The votes cast: Y pleidleisiau a fwriwyd
    All organisations, whether or not they vote: Yr holl sefydliadau, p’un a ydynt yn pleidleisio ai peidio
    No, they only count towards the quorum: Nac ydynt, dim ond tuag at y cworwm y maent yn cyfrif
    Yes, the Health Board's: Ydynt, pleidlais y Bwrdd Iechyd
    Yes, the Local Authority's: Ydynt, pleidlais yr Awdurdod Lleol
    Individual members: Aelodau unigol
    Organisations, counted once each: Sefydliadau, pob un unwaith
    Before or during the meeting, if the member confirms: Cyn neu yn ystod y cyfarfod, os yw’r aelod yn cadarnhau
    "Only before the meeting starts": Dim ond cyn i’r cyfarfod ddechrau
