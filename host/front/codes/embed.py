"""Writes the tables of codes.h, and the same for the web console: embed.py OUTPUT.c OUTPUT.json"""

import json
import pathlib
import sys

import code_source


def members(code: code_source.Code) -> dict[str, str | None]:
    return {"subject": code.subject, "start": code.verdict, "reload": code.verdict, **code.fields}


def literal(text: str | None) -> str:
    # A question mark is escaped, so that two of them form no trigraph.
    return "NULL" if text is None else json.dumps(text, ensure_ascii=False).replace("?", r"\?")


def row(code: code_source.Code) -> str:
    values = "".join(f", .{key} = {literal(text)}" for key, text in members(code).items())
    return f"{{.name = {literal(code.name)}{values}}},\n"


def main(c_file: str, json_file: str) -> None:
    codes = code_source.read()
    rows = "".join(map(row, codes))
    names = "".join(f"{literal(code.name)},\n" for code in codes)
    pathlib.Path(c_file).write_text(
        '#include "front/codes/codes.h"\n'
        f"const struct code codes_all[] = {{\n{rows}{{.name = NULL}}}};\n"
        f"const char *const codes_names[] = {{\n{names}NULL}};\n", encoding="utf-8")
    items = [dict(members(code), code=code.name) for code in codes]
    pathlib.Path(json_file).write_text(json.dumps(items), encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
