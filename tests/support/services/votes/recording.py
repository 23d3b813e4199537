from bot.rules.facts.record import Choice
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from bot.services.votes.recorded_votes import RecordVote, record_vote
from storage.facts import ReceivedBy
from tests.support.services.world import PEOPLE, SECRETARY

EVIDENCE = "Phoned the secretary on 25 November at 10:15."


async def takes_down(world, decision, seat="dental", choice=Choice.FOR, *, by=SECRETARY, evidence=EVIDENCE):
    facts = {"decision": decision, "seat": seat, "choice": choice, "received": ReceivedBy.PHONE, "evidence": evidence}
    return await world.do(record_vote, RecordVote, PEOPLE.get(by, by), **facts)


async def objects(world, decision, by="dental", words=""):
    return await world.do(object_to_vote, ObjectToVote, PEOPLE.get(by, by), decision=decision, words=words)


async def counted(world, decision):
    return {b.seat: b.choice for b in await world.look(lambda tx: tx.ballots(decision))}
