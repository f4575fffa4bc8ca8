"""Finds the conditions that can be negated and the statements that can be dropped in C source.

It relies on the project's format, in which each statement begins an indented line.
"""

import dataclasses
import re
from collections.abc import Iterator

NOT_CODE = re.compile(r"""/\*.*?\*/|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|^#(?:\\\n|[^\n])*""",
                      re.DOTALL | re.MULTILINE)
FUNCTION_BODY = re.compile(r"^\{$.*?^\}", re.DOTALL | re.MULTILINE)
CONDITION = re.compile(r"\b(?:if|while) \(")
LINE_START = re.compile(r"(?:[;{}):]|\belse|\bdo)\s*\n +(?=[\w*(+-])")
CONTROL = re.compile(r"(?:if|else|for|while|do|switch|case|default)\b")
DECLARATION = re.compile(r"(?!return\b|goto\b)\w+ \**\w")
# The tools read no log and find no leaks, and an assertion holds in correct code.
WITHOUT_RESULT = re.compile(r"(?:assert|log_\w+|\w+_free)\(")


@dataclasses.dataclass(frozen=True)
class Mutation:
    file: str
    source: str = dataclasses.field(repr=False)
    start: int
    end: int
    negates: bool

    @property
    def lines(self) -> range:
        first, last = (self.source.count("\n", 0, at) + 1 for at in (self.start, self.end))
        return range(first, last + 1)

    @property
    def place(self) -> str:
        column = self.start - self.source.rfind("\n", 0, self.start)
        return f"{self.file}:{self.lines[0]}:{column}"

    @property
    def change(self) -> str:
        words = self.source[self.start:self.end].split()
        return f"{'negate' if self.negates else 'drop'} `{' '.join(words)}`"

    def applied(self) -> str:
        """Lines keep their numbers, because assertions put them into the object code."""
        old = self.source[self.start:self.end]
        new = f"!({old})" if self.negates else "(void)0" + "\n" * old.count("\n")
        return self.source[:self.start] + new + self.source[self.end:]


def expression_end(code: str, start: int) -> int:
    """Returns the place of the first semicolon or unmatched closing bracket."""
    depth, end = 0, start
    while code[end] != ";" and (depth := depth + (code[end] in "({") - (code[end] in ")}")) >= 0:
        end += 1
    return end


def find(file: str, source: str) -> Iterator[Mutation]:
    code = NOT_CODE.sub(lambda match: re.sub(".", " ", match[0]), source)
    for body in FUNCTION_BODY.finditer(code):
        for match in CONDITION.finditer(code, *body.span()):
            yield Mutation(file, source, match.end(), expression_end(code, match.end()), True)
        end = 0
        for match in LINE_START.finditer(code, *body.span()):
            start = match.end()
            enclosed = code.count("(", body.start(), start) > code.count(")", body.start(), start)
            if start < end or enclosed or CONTROL.match(code, start):
                continue
            end = expression_end(code, start)
            if not DECLARATION.match(code, start) and not WITHOUT_RESULT.match(code, start):
                yield Mutation(file, source, start, end, False)
