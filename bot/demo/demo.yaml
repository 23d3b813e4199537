# The bodies of the opening story: who sits where. The people are those of the rehearsal workspace.
# A body of your own is adopted from a file of the same form: `quorate adopt FILE`. Its meetings have a day of their own:
# {kind: ordinary, held: "2027-01-14T14:00"}; those of a rehearsal lie so many days ahead of whenever it is played.
bodies:
  - key: cluster
    name: Rhydfelin Cluster
    channel: C0CLUSTER
    terms: cluster
    fill:
      cluster_name: Rhydfelin
      members: 12
      quorum: 4
      majority: 7
      three_quarters: 9
      agreed_on: "2026-04-14"
      review_on: "2027-04-14"
    seats:
      lead: U0LEAD
      gp: U0GP
      pharmacy: U0PHARMACY
      dental: U0DENTAL
      optometry: U0OPTOMETRY
      nursing: U0NURSING
      ahp: U0AHP
      third-sector: U0THIRDSECTOR
      mental-health: U0MENTALHEALTH
      medicines: U0MEDICINES
      senior-manager: U0SENIORMANAGER
      development-manager: U0DEVELOPMENTMANAGER
    attendees:
      head-of-primary-care: U0HEADOFPRIMARYCARE
      finance: U0FINANCE
      workforce-and-od: U0WORKFORCE
      cluster-support-manager: U0SUPPORTMANAGER
      public-health-wales: U0PUBLICHEALTH
    officers:
      signatory: [U0SIGNATORY]
      secretariat: [U0SECRETARY]
    meetings: [{kind: ordinary, in_days: 23, at: "14:00"}, {kind: ordinary, in_days: 79, at: "14:00"}]
  - key: pcpg
    name: Rhydfelin Pan Cluster Planning Group
    channel: C0PCPG
    terms: pcpg
    fill:
      county: Rhydfelin
      health_board: Cwm Rhydfelin University Health Board
      regional_partnership_board: Cwm Rhydfelin Regional Partnership Board
      local_authority_departments: Social Services; Housing; Education
      clusters: Rhydfelin; Blaenau; Glan-y-môr
      delegated_budgets: Appendix 4, delegated budgets
      executive_sponsor_organisation: none
      chair: director-of-public-health
      vice_chair: county-director
      meeting_day: Thursday
      secretariat: Planning Directorate
      quorum: 7
      reports_to: Planning and Performance Committee
    seats:
      executive-sponsor: U0EXECUTIVESPONSOR
      director-of-social-services: U0DIRECTOROFSOCIALSERVICES
      county-director: U0COUNTYDIRECTOR
      director-of-planning: U0DIRECTOROFPLANNING
      director-of-primary-care: U0DIRECTOROFPRIMARYCARE
      cluster-lead: U0LEAD
      director-of-public-health: U0DIRECTOROFPUBLICHEALTH
      senior-nurse: U0SENIORNURSE
      senior-ahp: U0SENIORAHP
      team-leader: U0TEAMLEADER
      cvc-chief-officer: U0CVCCHIEFOFFICER
      chc-representative: U0CHCREPRESENTATIVE
      head-of-partnerships: U0HEADOFPARTNERSHIPS
    officers:
      secretariat: [U0SECRETARY]
    outside:
      integrated-executive-group:
        - {name: Integrated Executive Group, email: executive-group@board.example}
    meetings: [{kind: ordinary, in_days: 18, at: "10:00"}]
  - key: pmg
    name: Partnership Management Group
    channel: C0PMG
    terms: pmg
    fill:
      approved_on: "2017-04-26"
      authorised_officers: Director of Finance; Director of Corporate Resources
      monitoring: Schedule 4 of the agreement
    seats:
      chief-operating-officer: U0CHIEFOPERATINGOFFICER
      ccg-chief-finance-officer: U0CCGCHIEFFINANCEOFFICER
      council-chief-executive: U0COUNCILCHIEFEXECUTIVE
      council-s151-officer: U0COUNCILS151OFFICER
      director-of-better-care: U0DIRECTOROFBETTERCARE
      director-of-quality: U0DIRECTOROFQUALITY
      deputy-director-of-social-care: U0DEPUTYDIRECTOROFSOCIALCARE
    officers:
      secretariat: [U0SECRETARY]
    outside:
      authorised-officers:
        - {name: Director of Finance, email: finance@council.example}
        - {name: Director of Corporate Resources, email: resources@health.example}
    meetings: [{kind: ordinary, in_days: 30, at: "09:30"}]

decision:
  body: cluster
  by: U0LEAD
  title: Wound-care clinic at Rhydfelin health centre
  text: >-
    Spend up to £12,500 from the cluster's delegated budget to run a nurse-led wound-care clinic two mornings a week,
    for six months. Priority 2 of the cluster plan; the district nurses have agreed the rota.
    An evaluation follows.
  class: financial
  amount: "12,500"
  in_days: 5
  at: "17:00"
  votes:
    - {by: U0LEAD, choice: for}
    - {by: U0GP, choice: for}
    - {by: U0NURSING, choice: for}
    - {by: U0MEDICINES, choice: for}
    - {by: U0SENIORMANAGER, choice: against}
