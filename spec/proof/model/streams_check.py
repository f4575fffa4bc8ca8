"""Runs a history of streams.py or backlogs.py on the product, and finds the first difference."""

import json
import pathlib
import re
import subprocess
import tempfile

import awkward
import product
from archive_readers import ArchiveReaders
from backlogs import Backlogs
from streams import Check
from wording import ALIAS_PREFIX

LENGTH = 200
# The ids of the streams, sagas and families, which get awkward text.
TOKEN = re.compile(r'"([sfetp]\d+)"')


def drive(target: product.Target, model: str, checks: list[Check], batch: int,
          seed: str) -> tuple[list[object], str]:
    with tempfile.TemporaryDirectory(prefix="moontide-model-") as name:
        folder = pathlib.Path(name)
        environment = product.variables(target, folder) | target.spelling(seed)
        (folder / "handlers").mkdir()
        (folder / "handlers/app.lua").write_text((product.HERE / f"{model}_app.lua").read_text())
        (folder / "plan.json").write_text(json.dumps([step for step, _ in checks]))
        (folder / "moontide.conf.lua").write_text(
            f"return {{ batch = {batch}, partitions = 3, {product.SETTINGS}, schema = {{ "
            'aggregates = { cart = { events = "cart_events", snapshots = "cart_states" } } } }')
        done = subprocess.run(
            [target.program, "lua", str(product.HERE / f"{model}_driver.lua"), name], cwd=folder,
            capture_output=True, text=True, env=environment, timeout=product.TIME_LIMIT)
    return [json.loads(line)[0] for line in done.stdout.split("\n")[:-1]], done.stderr[-1500:]


def check(target: product.Target, model: str, seed: int, number: int) -> list[str]:
    """Returns the lines that describe the first difference."""
    swaps = not target.server.startswith("jdbc:")
    checks = (Backlogs(f"{seed}/{number}", swaps).history() if model == "backlogs"
              else ArchiveReaders(f"{seed}/{number}", swaps).history(LENGTH))
    own = f"{seed}/{model}/{number}"
    tokens = sorted(set(TOKEN.findall(json.dumps([step for step, _ in checks]))))
    # The ids `p1`, `p2` and so on belong to a saga with associations, which reserves a prefix.
    texts = {token: text for token, text in target.draw(own, "key", tokens).items()
             if not (token.startswith("p") and text.startswith(ALIAS_PREFIX))}
    checks = awkward.substituted([*checks, (["changes"], [])], texts)
    seen, log = drive(target.sized(f"{seed}/{model}", number), model, checks,
                      (1, 3, 5000)[number % 3], own)
    for index, ((step, expected), result) in enumerate(zip(checks, seen)):
        if result == expected:
            continue
        if isinstance(result, dict) and isinstance(expected, dict):
            same = [key for key in expected if result.get(key) == expected[key]]
            expected, result = ({key: value for key, value in side.items() if key not in same}
                                for side in (expected, result))
        return [*(f"step {at}: {checks[at][0]}" for at in range(max(0, index - 5), index)),
                f"step {index}: {step}", f"  model:   {expected}", f"  product: {result}"]
    return [] if len(seen) == len(checks) else [f"the driver stopped at step {len(seen)}: {log}"]
