from tests.support.services.secrecy.months import Secrets

ZEBRA = Secrets(word="Zebra", pounds=17_350, optional_cost="17,351", actions=3)
