def ask_engine(trial, state):
    outcome = trial.outcome(state)
    return outcome.result, outcome.quorate, outcome.votes_for > outcome.votes_against
