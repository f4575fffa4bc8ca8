"""Counts the results that a test program prints. A program that ran nothing,
crashed, or gave fewer results than it announced has failed."""

import dataclasses
import re

SHOWN = 25  # lines of a failed job's log


@dataclasses.dataclass
class Outcome:
    passed: int = 0
    failed: int = 0
    lines: list[str] = dataclasses.field(default_factory=list)  # what failed

    def __add__(self, other: "Outcome") -> "Outcome":
        return Outcome(self.passed + other.passed, self.failed + other.failed,
                       self.lines + other.lines)


def judge(code: int, passed: int, failed: int, announced: int | None,
          lines: list[str]) -> Outcome:
    """Counts that fit the exit code and the announced number, or a failure."""
    missing = (announced or 0) - passed - failed
    if announced is None:
        failed += 1
        lines.append("the runner did not come to its end")
    elif announced == 0 or passed + failed == 0:
        failed += 1
        lines.append("no test ran")
    elif missing != 0:
        failed += abs(missing)
        lines.append(f"{announced} tests announced, {announced - missing} seen")
    if code != 0 and failed == 0:
        failed += 1
        lines.append(f"exit code {code} with no failed test")
    if code == 0 and failed > 0:
        lines.append("exit code 0 in spite of it")
    return Outcome(passed, failed, lines)


def count_tap(code: int, output: str) -> Outcome:
    passed = failed = 0
    announced, lines, in_failure = None, [], False
    for line in output.splitlines():
        plan = re.fullmatch(r"1\.\.(\d+)", line)
        if plan:
            announced = int(plan.group(1))
        elif line.startswith("ok ") and "# SKIP" not in line:
            passed += 1
            in_failure = False
        elif line.startswith(("ok ", "not ok ")):
            failed += 1
            in_failure = True
            lines.append(line)
        elif in_failure and line.startswith("#"):
            lines.append(line)
    if announced is None:
        lines += output.splitlines()[-SHOWN:]
    return judge(code, passed, failed, announced, lines)


def count_cmocka(code: int, output: str) -> Outcome:
    started = re.findall(r"Running (\d+) test\(s\)", output)
    passed = output.count("[       OK ]")
    failed = output.count("[ RUN      ]") - passed
    lines = [line for line in output.splitlines()
             if not line.startswith(("[       OK ]", "[ RUN      ]"))]
    return judge(code, passed, failed, sum(map(int, started)), lines[-SHOWN:])


def count_summary(code: int, output: str) -> Outcome:
    """Scripts of our own: `pass`/`FAIL` lines and a last line of counts."""
    passed = len(re.findall(r"^pass ", output, re.MULTILINE))
    failed = len(re.findall(r"^FAIL ", output, re.MULTILINE))
    summary = re.search(r"^(\d+) passed, (\d+) failed\s*\Z", output, re.MULTILINE)
    announced = int(summary.group(1)) + int(summary.group(2)) if summary else None
    lines = [line for line in output.splitlines()
             if not line.startswith("pass ")] if failed or code else []
    return judge(code, passed, failed, announced, lines)
