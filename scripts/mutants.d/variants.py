"""Builds variants of the model's program and of the simulator, without changing the tree.

The linker prefers an object on its command line to the same file in a library of build/release.
"""

import json
import pathlib
import shlex
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
RELEASE = ROOT / "build/release"
PROGRAMS = ("moontide-model", "simulator")
# A program with one of these warnings has undefined behaviour.
ERRORS = ("-Werror=return-type", "-Werror=uninitialized")


def output(*command: str | pathlib.Path, cwd: pathlib.Path = ROOT) -> str:
    done = subprocess.run(command, cwd=cwd, check=False, text=True, capture_output=True)
    if done.returncode != 0:
        sys.exit(f"{command[0]} failed:\n{done.stdout[-2000:]}{done.stderr[-2000:]}")
    return done.stdout


class Builder:
    def __init__(self) -> None:
        output("cmake", "--preset", "release")
        output("cmake", "--build", RELEASE, "--target", *PROGRAMS)
        entries = json.loads((RELEASE / "compile_commands.json").read_text(encoding="utf-8"))
        self.commands = {entry["file"]: entry["command"] for entry in entries}

    def compiler(self, file: str) -> list[str]:
        words = shlex.split(self.commands[str(ROOT / file)])
        return [*words[:words.index("-o")], "-g0", "-Wno-error", "-c"]

    def compile(self, file: str, source: str, target: pathlib.Path) -> bytes | None:
        """Compiles another source for the file. Returns the object code, or None after an error."""
        done = subprocess.run([*self.compiler(file), *ERRORS, "-o", str(target), "-xc", "-"],
                              input=source.encode(), cwd=RELEASE, check=False, capture_output=True)
        return target.read_bytes() if done.returncode == 0 else None

    def link(self, folder: pathlib.Path, *objects_and_options: str | pathlib.Path) -> None:
        for program in PROGRAMS:
            command = output("ninja", "-t", "commands", "-s", program, cwd=RELEASE)
            words = shlex.split(command.split("&&")[1])
            at = words.index("-o")
            output(*words[:at], *objects_and_options, "-s", "-o", folder / program,
                   *words[at + 2:], cwd=RELEASE)
