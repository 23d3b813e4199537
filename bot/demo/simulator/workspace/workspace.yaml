# The people and channels of the opening story. Invented: no such cluster, and nobody of these names is meant.
# A person's id is U0 and the seat's name in capitals without hyphens, so that seat and person find each other at a glance.
team: {id: T0QUORATE, name: Rhydfelin Health and Care, domain: rhydfelin-rehearsal}

app:
  id: A0QUORATE
  name: Quorate
  bot_user: U0QUORATE
  bot_id: B0QUORATE
  bot_token: xoxb-rehearsal
  app_token: xapp-rehearsal
  command: /quorate

people:
  # --- the cluster: twelve core seats (terms of reference, 2.2) ---
  - {id: U0LEAD, name: carys.llewellyn, real_name: Carys Llewellyn, title: Cluster Lead (Chair), group: Cluster members}
  - {id: U0GP, name: rhodri.pugh, real_name: Dr Rhodri Pugh, title: General Practice Collaborative Lead, group: Cluster members}
  - {id: U0PHARMACY, name: anita.desai, real_name: Anita Desai, title: Community Pharmacy Collaborative Lead, group: Cluster members}
  - {id: U0DENTAL, name: huw.bevan, real_name: Huw Bevan, title: Dental Collaborative Lead, group: Cluster members}
  - {id: U0OPTOMETRY, name: sian.maddocks, real_name: Siân Maddocks, title: Optometry Collaborative Lead, group: Cluster members}
  - {id: U0NURSING, name: margaret.osei, real_name: Margaret Osei, title: Community Nursing Collaborative Lead, group: Cluster members}
  - {id: U0AHP, name: tomos.vaughan, real_name: Tomos Vaughan, title: Allied Health Professional Collaborative Lead, group: Cluster members}
  - {id: U0THIRDSECTOR, name: eluned.prosser, real_name: Eluned Prosser, title: Third Sector representative, group: Cluster members}
  - {id: U0MENTALHEALTH, name: daniel.hargreaves, real_name: Daniel Hargreaves, title: Mental Health Services representative, group: Cluster members}
  - {id: U0MEDICINES, name: nia.cadwaladr, real_name: Nia Cadwaladr, title: Medicines Management representative, group: Cluster members}
  - {id: U0SENIORMANAGER, name: peter.whitcombe, real_name: Peter Whitcombe, title: "Primary, Community and Therapies Senior Manager", group: Cluster members}
  - {id: U0DEVELOPMENTMANAGER, name: bethan.rowlands, real_name: Bethan Rowlands, title: Cluster Development Manager, group: Cluster members}
  # --- in attendance at the cluster ---
  - {id: U0HEADOFPRIMARYCARE, name: gareth.lloyd, real_name: Gareth Lloyd, title: Head of Primary Care, group: In attendance}
  - {id: U0FINANCE, name: priya.raman, real_name: Priya Raman, title: Finance, group: In attendance}
  - {id: U0WORKFORCE, name: owen.tudor, real_name: Owen Tudor, title: Workforce and OD, group: In attendance}
  - {id: U0SUPPORTMANAGER, name: lowri.ellis, real_name: Lowri Ellis, title: Cluster Support Manager, group: In attendance}
  - {id: U0PUBLICHEALTH, name: hannah.whitfield, real_name: Dr Hannah Whitfield, title: Public Health Wales, group: In attendance}
  # --- around the cluster ---
  - {id: U0SIGNATORY, name: alun.griffiths, real_name: Alun Griffiths, title: Authorised signatory at the PCPG, group: Officers}
  - {id: U0SECRETARY, name: mair.hopkin, real_name: Mair Hopkin, title: Secretariat, group: Officers}
  - {id: U0ALTERNATE1, name: ffion.morris, real_name: Dr Ffion Morris, title: GP partner (can stand in for a member), group: Colleagues who can stand in}
  - {id: U0ALTERNATE2, name: callum.reid, real_name: Callum Reid, title: Deputy pharmacy lead (can stand in for a member), group: Colleagues who can stand in}
  - {id: U0GUEST, name: jo.fenwick, real_name: Jo Fenwick, title: Patient participation forum, group: Guests and strangers, kind: guest}
  - {id: U0STRANGER, name: victor.lane, real_name: Victor Lane, title: From another organisation's Slack, group: Guests and strangers, kind: stranger, team: T0ELSEWHERE}
  - {id: U0LEAVER, name: ken.barlow-price, real_name: Ken Barlow-Price, title: Retired dental lead (account closed), group: Guests and strangers, kind: deactivated}
  - {id: USLACKBOT, name: slackbot, real_name: Slackbot, group: Apps, kind: bot}
  # --- the Pan Cluster Planning Group: the other twelve of its thirteen seats; the cluster lead is U0LEAD ---
  - {id: U0EXECUTIVESPONSOR, name: delyth.amos, real_name: Delyth Amos, title: Executive Sponsor, group: Pan Cluster Planning Group}
  - {id: U0DIRECTOROFSOCIALSERVICES, name: robert.ashdown, real_name: Robert Ashdown, title: Director of Social Services, group: Pan Cluster Planning Group}
  - {id: U0COUNTYDIRECTOR, name: gwenllian.parry, real_name: Gwenllian Parry, title: County Director, group: Pan Cluster Planning Group}
  - {id: U0DIRECTOROFPLANNING, name: simon.castell, real_name: Simon Castell, title: Director of Planning, group: Pan Cluster Planning Group}
  - {id: U0DIRECTOROFPRIMARYCARE, name: angharad.beynon, real_name: Angharad Beynon, title: Director of Primary and Community Care, group: Pan Cluster Planning Group}
  - {id: U0DIRECTOROFPUBLICHEALTH, name: kwame.boateng, real_name: Dr Kwame Boateng, title: Director of Public Health, group: Pan Cluster Planning Group}
  - {id: U0SENIORNURSE, name: helen.sweeting, real_name: Helen Sweeting, title: Senior Community Nurse, group: Pan Cluster Planning Group}
  - {id: U0SENIORAHP, name: ieuan.mostyn, real_name: Ieuan Mostyn, title: Senior AHP Lead, group: Pan Cluster Planning Group}
  - {id: U0TEAMLEADER, name: rachel.thorne, real_name: Rachel Thorne, title: Integrated Team Leader, group: Pan Cluster Planning Group}
  - {id: U0CVCCHIEFOFFICER, name: dewi.samuel, real_name: Dewi Samuel, title: Chief Officer (CVC), group: Pan Cluster Planning Group}
  - {id: U0CHCREPRESENTATIVE, name: joan.pritchard, real_name: Joan Pritchard, title: Community Health Council representative, group: Pan Cluster Planning Group}
  - {id: U0HEADOFPARTNERSHIPS, name: marcus.eady, real_name: Marcus Eady, title: Head of Partnerships (RPB), group: Pan Cluster Planning Group}
  # --- the Partnership Management Group ---
  - {id: U0CHIEFOPERATINGOFFICER, name: linda.marsh, real_name: Linda Marsh, title: Chief Operating Officer and Director of Adult Social Care, group: Partnership Management Group}
  - {id: U0CCGCHIEFFINANCEOFFICER, name: imran.sheikh, real_name: Imran Sheikh, title: CCG Chief Finance Officer, group: Partnership Management Group}
  - {id: U0COUNCILCHIEFEXECUTIVE, name: frances.oakley, real_name: Frances Oakley, title: Council Chief Executive, group: Partnership Management Group}
  - {id: U0COUNCILS151OFFICER, name: graham.tully, real_name: Graham Tully, title: Council s151 Officer, group: Partnership Management Group}
  - {id: U0DIRECTOROFBETTERCARE, name: nicola.brandreth, real_name: Nicola Brandreth, title: Director of the Better Care Programme, group: Partnership Management Group}
  - {id: U0DIRECTOROFQUALITY, name: steven.agyeman, real_name: Steven Agyeman, title: Director of Quality and Commissioning, group: Partnership Management Group}
  - {id: U0DEPUTYDIRECTOROFSOCIALCARE, name: judith.penrose, real_name: Judith Penrose, title: Deputy Director of Adult Social Care, group: Partnership Management Group}

channels:
  - id: C0GENERAL
    name: general
    topic: For everyone in Rhydfelin
    members: everyone
  - id: C0CLUSTER
    name: cluster
    topic: The cluster meeting, between meetings
    members:
      - group: Cluster members
      - group: In attendance
      - group: Colleagues who can stand in
      - {people: [U0SIGNATORY, U0SECRETARY, U0GUEST, U0STRANGER]}
      - bot
  - id: C0PCPG
    name: pcpg
    topic: Pan Cluster Planning Group
    members:
      - group: Pan Cluster Planning Group
      - {people: [U0LEAD, U0SIGNATORY, U0SECRETARY]}
      - bot
  - id: C0PMG
    name: pmg
    topic: Partnership Management Group
    private: true
    members:
      - group: Partnership Management Group
      - {people: [U0SECRETARY]}
      - bot
  - id: C0BOARD
    name: board
    topic: A spare channel, for trying the set-up of another committee
    members: everyone

messages:
  - {channel: C0GENERAL, from: U0SECRETARY, text: "Bore da, good morning all. This is a demo, and everyone in it is sample data."}
  - {channel: C0CLUSTER, from: U0DEVELOPMENTMANAGER, text: "Morning everyone. Carys has started a vote on the wound-care clinic, so that we can decide before the next meeting."}
  - {channel: C0CLUSTER, from: U0NURSING, text: "Thank you. The district nurses have been asking for this since the summer."}
  - {channel: C0CLUSTER, from: U0OPTOMETRY, text: "Happy to vote here, as long as it comes back to the next meeting for ratification."}
  - {channel: C0PCPG, from: U0DIRECTOROFPUBLICHEALTH, text: "Draft integrated plan is with secretariat. Comments by Friday please."}
  - {channel: C0PMG, from: U0COUNCILS151OFFICER, text: "Month 7 pooled fund figures are in the usual folder."}
