"""Runs programs on the clock of spec/support/fixed_clock.c, which load cannot affect."""

import functools
import pathlib
import struct
import subprocess
import tempfile

import prepare
from case import Trial


@functools.cache
def library() -> bytes:
    with tempfile.TemporaryDirectory(prefix="moontide-compare-") as folder:
        path = pathlib.Path(folder) / "clock.so"
        subprocess.run(["cc", "-D_GNU_SOURCE", "-O1", "-shared", "-fPIC", "-o", path,
                        prepare.ROOT / "spec/support/fixed_clock.c", "-ldl"], check=True)
        return path.read_bytes()


def install(trial: Trial) -> None:
    """A server cannot follow the clock, so only trials on SQLite get it."""
    if trial.dialect != "sqlite":
        return
    # The sides get different times and random numbers, as any two programs would. Comparing a
    # program with itself then reveals an observation that depends on them.
    side = 2 if trial.baseline else 1
    (trial.folder / "clock").write_bytes(struct.pack("qQ", side * 1_234_567_000, side << 32))
    (trial.folder / "clock.so").write_bytes(library())
    trial.variables.update(LD_PRELOAD=str(trial.folder / "clock.so"),
                           SPEC_CLOCK=str(trial.folder / "clock"))
