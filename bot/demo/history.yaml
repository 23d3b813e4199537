# The past of the demo's committees. All of it is sample data. Days are counted from the day on which the demo starts.
# `dates` replaces blanks in demo.yaml, and `meetings` its meetings, so that the tours don't take the clock past them.
# Each of the `events` is a cue for `Cast`, in history.py.
bodies:
  cluster:
    set_up: -56
    dates: {agreed_on: -56, review_on: 309}
    events:
      - {do: choose_committee, key: cluster}
      - {do: enter_budget, name: Cluster development fund, source: Health board allocation, amount: "90,000", days: 180}
      - {do: call_meeting, by: U0LEAD, days: 35, time: "14:00", place: Rhydfelin health centre}
      - do: start_vote
        by: U0LEAD
        days: 3
        title: Spirometry training for practice nurses
        text: Spend £6,800 to train eight practice nurses in spirometry, so that every practice can test for lung disease.
        amount: "6,800"
      - do: vote
        choice: for
        by: [U0LEAD, U0GP, U0PHARMACY, U0OPTOMETRY, U0NURSING, U0AHP, U0THIRDSECTOR, U0MEDICINES, U0SENIORMANAGER, U0DEVELOPMENTMANAGER]
      - {do: reach_deadline}
      - {do: sign, by: U0SIGNATORY}
      - day: -47
        do: start_vote
        by: U0LEAD
        days: 3
        title: Check-in screens for waiting rooms
        text: Spend £22,000 on self-service check-in screens for six practices.
        amount: "22,000"
      - {do: vote, choice: for, by: [U0LEAD, U0GP, U0PHARMACY, U0OPTOMETRY, U0MEDICINES, U0SENIORMANAGER, U0DEVELOPMENTMANAGER]}
      - {do: vote, choice: against, by: [U0NURSING, U0THIRDSECTOR, U0MENTALHEALTH]}
      - {do: reach_deadline}
      - day: -39
        do: start_vote
        by: U0LEAD
        days: 3
        title: Counselling for young carers
        text: Spend £9,400 on a weekly counselling session for young carers, for one year.
        amount: "9,400"
      - do: vote
        choice: for
        by: [U0LEAD, U0GP, U0PHARMACY, U0NURSING, U0AHP, U0THIRDSECTOR, U0MENTALHEALTH, U0MEDICINES, U0DEVELOPMENTMANAGER]
      - {do: reach_deadline}
      - {do: sign, by: U0SIGNATORY}
      - {do: add_item, by: U0SECRETARY, title: Falls prevention}
      - {do: agree_agenda, by: [U0LEAD, U0DEVELOPMENTMANAGER]}
      - {do: reach_meeting}
      - {do: start_meeting, apologies: [optometry]}
      - {do: ratify_all}
      - do: put_motion
        title: One referral form for falls
        text: That all practices use one form to refer people at risk of falling to the therapy team.
        consensus: agreed
      - {do: finish_item, note: "Tomos Vaughan said that referrals arrive on four different forms, which delays assessments."}
      - {do: close_meeting}
      - {day: -16, do: send_minutes}
      - {day: -1, do: finish_task, by: U0LEAD, name: spending-plan}
  pcpg:
    set_up: -14
    dates: {}
    meetings: [{kind: ordinary, in_days: 44, at: "10:00"}]
  pmg:
    set_up: -1
    dates: {approved_on: -1}
    meetings: [{kind: ordinary, in_days: 142, at: "09:30"}]
