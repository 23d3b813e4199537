import io

from bot.evidence.bundle import Export, export
from bot.evidence.verifier import main as auditor
from bot.services.briefs.explanation import VerifyQuery, verify
from tests.support.evidence import tampering


async def assert_verifies(world, folder):
    assert (await world.ask(verify, VerifyQuery)).problems == ()
    log, files = tampering.read(await world.ask(export, Export, body=world.body, folder=folder))
    assert auditor.verify(tampering.packed(*tampering.covered(log, files)), (), None, (), io.StringIO()) == 0
