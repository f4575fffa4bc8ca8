"""Runs one part of the default run of the model or the simulator."""

import dataclasses
import os
import pathlib
import subprocess

from variants import ROOT, output

# Only CPU time shows that a program loops, because a busy machine can stretch any real time.
CPU_SECONDS = 30
MEMORY_BYTES = 4 << 30
REAL_SECONDS = 3600


@dataclasses.dataclass(frozen=True)
class Result:
    failure: str  # empty if the part passed
    timed_out: bool
    cpu_seconds: float


def listed() -> list[str]:
    return [f"{tool} {options}" for tool in ("scripts/model", "scripts/simulate")
            for options in output(tool, "--list").splitlines()]


def execute(command: list[str], **variables: str) -> Result:
    limits = ["timeout", str(REAL_SECONDS),
              "prlimit", f"--cpu={CPU_SECONDS}", f"--data={MEMORY_BYTES}", "--core=0"]
    env = {**os.environ, "MODEL_TIME_LIMIT": str(2 * REAL_SECONDS), **variables}
    with subprocess.Popen([*limits, *command], cwd=ROOT, env=env, text=True, errors="replace",
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        assert process.stdout
        printed = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
    code = os.waitstatus_to_exitcode(status)
    reason = printed.partition("FAIL ")[2].partition("repeat:")[0] or printed[-200:]
    failure = " ".join(reason.split()) or f"exit status {code}"
    timed_out = code == 124
    return Result(failure if code and not timed_out else "", timed_out,
                  usage.ru_utime + usage.ru_stime)


def run(part: str, programs: pathlib.Path, **variables: str) -> Result:
    options = (["--shrink", "0", "--program", str(programs / "moontide")]
               if part.startswith("scripts/model")
               else ["--first-failure", "--program", str(programs / "simulator")])
    return execute([*part.split(), *options], **variables)
