"""The random changes of `scripts/mutants --sample`, and their verdicts."""

import pathlib
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "scripts/mutants.d"))
import mutations  # noqa: E402
import parts  # noqa: E402
import sample  # noqa: E402
import variants  # noqa: E402
from line_counts import promising  # noqa: E402


def found(*lines):
    body = "".join(f"    {line}\n" for line in lines)
    return list(mutations.find("a.c", f"int f(int *p, int n)\n{{\n{body}}}\n"))


def changes(*lines):
    return [mutation.change for mutation in found(*lines)]


class Finding(unittest.TestCase):
    def test_negates_a_whole_condition(self):
        mutation, = found("if (g(n) ||", "    n == ')') {", "}")
        self.assertIn("if (!(g(n) ||\n        n == ')')) {", mutation.applied())
        self.assertEqual(("a.c:3:9", range(3, 5)), (mutation.place, mutation.lines))

    def test_drops_a_whole_statement_and_keeps_the_line_numbers(self):
        mutation, = found("*p = (struct s){", '    g(";"), n};')
        self.assertIn("{\n    (void)0\n;\n}", mutation.applied())

    def test_finds_the_statements_of_branches_and_loops(self):
        self.assertEqual(
            ["negate `n`", "drop `n--`", "drop `continue`", "drop `return n`"],
            changes("for (n = 0;", "     n < 2;", "     n++)", "    if (n)", "        n--;",
                    "    else", "        continue;", "switch (n) {", "case 1:", "    return n;",
                    "}"))

    def test_ignores_declarations_comments_and_calls_without_a_result(self):
        self.assertEqual([], changes("struct s a = {", "    g(n)};", "char *b = \"if (n)\";",
                                     "/* if (n)", "   g(); */", "assert(n);", "mem_free(p);"))

    def test_replaces_changes_that_do_not_compile_or_keep_the_object_code(self):
        builder = variants.Builder.__new__(variants.Builder)
        builder.commands = {str(variants.ROOT / "a.c"): "cc -O2 -g -o a.o -c a.c"}
        with tempfile.TemporaryDirectory() as name, mock.patch("variants.RELEASE", name):
            kept = sample.compiled(builder, found("*p = 1;", "*p = n;", "return n;"),
                                   pathlib.Path(name))
            self.assertEqual(["drop `*p = n`"], [mutation.change for mutation, _ in kept])


class Ordering(unittest.TestCase):
    SECONDS = {"a 1": 1.0, "a 2": 1.0, "a 3": 1.0, "b 1": 1.5}

    def test_alternates_between_the_kinds_of_parts_that_execute_the_line(self):
        counts = {7: {"a 1": 50, "a 2": 90, "b 1": 1}, 8: {"a 3": 1}}
        self.assertEqual(["a 2", "b 1", "a 1"], promising(counts, range(7, 8), self.SECONDS))

    def test_runs_nothing_for_a_line_that_is_not_executed(self):
        order = promising({7: {}}, range(7, 8), self.SECONDS)
        self.assertEqual("not executed", sample.Trial(None, order, self.fail).advance()[0])

    def test_runs_everything_for_a_line_without_a_counter(self):
        self.assertCountEqual(self.SECONDS, promising({}, range(7, 8), self.SECONDS))


class Judging(unittest.TestCase):
    def judge(self, *scripts):
        trial = sample.Trial(None, scripts, lambda script: parts.execute(["sh", "-c", script]))
        with sample.new_pool() as pool:
            return next(sample.judge([trial], pool))[1:]

    def test_reports_the_first_failure(self):
        self.assertEqual(("caught", "by `echo FAIL one; exit 1`: one"),
                         self.judge("true", "echo FAIL one; exit 1", "false"))

    def test_a_change_survives_if_all_parts_pass(self):
        self.assertEqual("survived", self.judge("true", "true")[0])

    @mock.patch("parts.CPU_SECONDS", 1)
    def test_an_endless_loop_is_caught(self):
        self.assertEqual("caught", self.judge("while :; do :; done")[0])

    @mock.patch("parts.REAL_SECONDS", 0.1)
    def test_the_limit_of_real_time_catches_nothing(self):
        self.assertEqual("undecided", self.judge("sleep 600")[0])
