"""The codes with their explanations, from the source that the program embeds."""

import itertools
import re
import textwrap
from collections.abc import Iterator

import code_source
from markup import anchor

SOURCE = "host/front/codes"
WIDTH = 135
VERDICT = " Verdict: `{}`."


def wrapped(line: str) -> str:
    """Keeps each code span on one line, and links the names of other codes."""
    line = re.sub(r"`((?:plan|status|failure)/[a-z_-]+)`",
                  lambda code: f"[{code[0]}](#{anchor(code[1])})", line)
    line = re.sub(r"`[^`]*`", lambda span: span[0].replace(" ", "\0"), line)
    return textwrap.fill(line, WIDTH, subsequent_indent="  " if line.startswith("* ") else "",
                         break_long_words=False, break_on_hyphens=False).replace("\0", " ")


def blocks(text: str) -> Iterator[str]:
    for is_list, lines in itertools.groupby(text.split("\n"), lambda line: line.startswith("* ")):
        yield ("\n" if is_list else "\n\n").join(map(wrapped, lines))


def explanation(code: code_source.Code) -> Iterator[str]:
    page = code.fields["see"]
    link = page.removeprefix("reference/") if page.startswith("reference/") else f"../{page}"
    yield f"### {code.name}"
    verdict = VERDICT.format(code.verdict) if code.verdict else ""
    yield wrapped(code.fields["summary"] + verdict)
    yield from blocks(f"**Cause.** {code.fields['cause']}")
    yield from blocks(f"**Risk.** {code.fields['risk']}")
    yield from blocks(f"**Remedy.** {code.fields['remedy']}")
    yield f"See [{page.removesuffix('.md')}]({link})."


def paragraphs() -> Iterator[str]:
    for subject, codes in itertools.groupby(code_source.read(), lambda code: str(code.subject)):
        yield f"## {subject}"
        for code in codes:
            yield from explanation(code)
