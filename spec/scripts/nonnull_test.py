"""What NONNULL of host/base/attribute.h does under the flags of the release build."""

import json
import pathlib
import shlex
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
HEAD = """#include "base/json.h"
void use(const char *text) NONNULL(1);
void checked(void);
void subject(const char *text);
static inline void check(const char *text) { if (text == NULL) checked(); }
"""


def compiled(code, like):
    """The assembly and the messages for `code`, with the flags of the file `like`."""
    entries = json.loads((ROOT / "build/release/compile_commands.json").read_text())
    words = shlex.split(next(entry["command"] for entry in entries
                             if entry["file"].endswith(like)))
    done = subprocess.run([*words[:words.index("-o")], "-g0", "-S", "-o", "-", "-x", "c", "-"],
                          input=HEAD + code, text=True, capture_output=True, check=False)
    return done.stdout, done.stderr


class Nonnull(unittest.TestCase):
    def test_the_compiler_reports_a_missing_scratch_buffer(self):
        _, messages = compiled("""void subject(const char *text) {
            struct json_value value = json_first(text_of(text));
            struct json_members members = json_members_of(value);
            struct text name;
            json_members_next(&members, NULL, &name, &value); }""", "host/model/effect/guess.c")
        self.assertRegex(messages, r"\[-W.*nonnull\]")

    def test_a_caller_keeps_its_check_after_the_call(self):
        assembly, _ = compiled("void subject(const char *text) { use(text); check(text); }",
                               "host/model/effect/guess.c")
        self.assertIn("checked", assembly)

    def test_the_function_keeps_the_check_of_a_function_that_it_inlines(self):
        assembly, _ = compiled("void use(const char *text) { check(text); }", "host/base/json.c")
        self.assertIn("checked", assembly)
