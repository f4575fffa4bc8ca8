"""Writes the table of front/http/console.h: embed.py OUTPUT FILE..."""

import hashlib
import pathlib
import sys

TYPES = {".html": "text/html", ".css": "text/css", ".js": "text/javascript",
         ".svg": "image/svg+xml", ".json": "application/json"}


def row(path: pathlib.Path) -> str:
    data = path.read_bytes()
    literal = "".join(f"\\{byte:o}" for byte in data)
    return (f'{{"{path.name}", "{TYPES[path.suffix]}; charset=utf-8", '
            f'"\\"{hashlib.sha256(data).hexdigest()[:32]}\\"", {{"{literal}", {len(data)}}}}},\n')


pathlib.Path(sys.argv[1]).write_text(
    '#include "front/http/console.h"\n#pragma GCC diagnostic ignored "-Woverlength-strings"\n'
    "const struct admin_console_file admin_console_files[] = {\n"
    + "".join(row(pathlib.Path(name)) for name in sys.argv[2:]) + "{.name = NULL}};\n")
