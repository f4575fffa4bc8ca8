"""What scripts/compare counts as a difference."""

import argparse
import contextlib
import io
import pathlib
import random
import re
import sys
import unittest
import uuid
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "scripts/compare.d"))
import driver  # noqa: E402
import intended  # noqa: E402
import results_specs  # noqa: E402
import rows  # noqa: E402
import verdicts_app  # noqa: E402
from case import CannotRun, Case, Difference, Killed  # noqa: E402
from verdicts_edits import Editor  # noqa: E402
from verdicts_judge import Stage, worse  # noqa: E402

A, B, C = (str(uuid.UUID(int=number)) for number in (1, 2, 3))


def printed(function, *arguments):
    with contextlib.redirect_stdout(io.StringIO()) as output:
        return function(*arguments), output.getvalue()


def subjects(differences):
    return sorted({item.subject for item in differences})


class Rows(unittest.TestCase):
    def differ(self, former, new):
        return subjects(rows.differences(rows.observe({"t": former}), rows.observe({"t": new})))

    def test_order_ids_and_the_current_time_are_free(self):
        self.assertEqual([], self.differ(
            [{"id": A, "at": "2027-01-01T23:59:59.5Z"}, {"json": '{"a":1,"b":2}'}],
            [{"json": '{"b": 2, "a": 1}'}, {"id": B, "at": "2027-01-02T00:00:00Z"}]))

    def test_fractions_of_a_second_are_free(self):
        self.assertEqual([], self.differ([{"at": "2025-03-01T08:00:00.000001Z"}],
                                         [{"at": "2025-03-01T08:00:00.000002Z"}]))

    def test_values_types_and_frozen_times_are_compared(self):
        for former, new in (1, 2), (1, "1"), ("{}", "[]"), ([1, 2], [2, 1]), \
                ("2025-03-01", "2025-03-02"):
            self.assertEqual(["rows of t"], self.differ([{"v": former}], [{"v": new}]))

    def test_a_lost_or_repeated_row_differs(self):
        for count in 0, 2:
            self.assertEqual(["rows of t"], self.differ([{"v": 1}], [{"v": 1}] * count))

    def test_the_same_rows_must_share_an_id(self):
        def calls(*keys):
            return [{"call": number, "key": key} for number, key in enumerate(keys)]

        self.assertEqual([], self.differ(calls(A, A, B), calls(C, C, A)))
        for new in calls(A, B, C), calls(A, A, A), calls(A, B, B):
            self.assertEqual(["equal ids in t.key and t.key"], self.differ(calls(A, A, B), new))

    def test_a_spec_that_fails_with_both_programs_is_reported(self):
        seen = {"rows": {}, "failed": {"a spec": "error"}}
        self.assertEqual(["a spec"], subjects(results_specs.worse(seen, seen)))


def stage(*verdicts, decisive=False, message=""):
    found = Stage(decisive=decisive)
    for verdict in verdicts:
        found.add("mails", verdict, message)
    return found


class Verdicts(unittest.TestCase):
    def test_only_a_stricter_or_additional_verdict_is_worse(self):
        for mild, strict in (stage("allow"), stage("warn")), (stage("halt"), stage("refuse")), \
                (stage("warn"), stage("warn", "warn")), (stage("warn", "warn"), stage("halt")):
            self.assertEqual(["plan, mails"], subjects(worse({"plan": mild}, {"plan": strict})))
            self.assertEqual([], worse({"plan": strict}, {"plan": mild}))

    def test_wording_is_free(self):
        self.assertEqual([], worse({"plan": stage("warn", message="old")},
                                   {"plan": stage("warn", message="new")}))

    def test_only_another_outcome_ends_the_comparison(self):
        for decisive, expected in (True, []), (False, ["2, mails"]):
            self.assertEqual(expected, subjects(worse(
                {"1": stage("refuse", decisive=decisive), "2": stage()},
                {"1": stage(decisive=decisive), "2": stage("warn")})))

    def test_other_rows_are_reported_once(self):
        former, new = ({name: Stage(rows={"mails": ["a"] * count}) for name in "12"}
                       for count in (1, 2))
        self.assertEqual(["1, mails"], subjects(worse(former, new)))

    def test_a_history_must_not_end_early(self):
        self.assertEqual(["2"], subjects(worse({"1": stage(), "2": stage()}, {"1": stage()})))

    def test_an_edit_keeps_the_release_to_which_a_rollback_returns(self):
        editor = Editor(random.Random(1))
        app = editor.first_release()
        for _ in range(100):
            files = verdicts_app.files(app)
            edited, _ = editor.next_release(app)
            self.assertEqual(files, verdicts_app.files(app))
            app = edited


class Intended(unittest.TestCase):
    def test_a_line_allows_only_its_cases_and_its_difference(self):
        lines = intended.parse("# comment\n\na/* | n[0]: 1 -> 2 | why\nb | m: * | why\n")
        self.assertFalse(intended.allow(lines, "b", Difference("n[0]", 1, 2)))
        self.assertFalse(intended.allow(lines, "a/1", Difference("n[0]", 1, 20)))
        self.assertTrue(intended.allow(lines, "a/1", Difference("n[0]", 1, 2)))
        self.assertEqual([4], [item.line for item in lines if not item.used])

    def test_an_unused_line_fails_once_all_of_its_cases_are_compared(self):
        cases = [Case("a/1", "sqlite", dict), Case("a/2", "sqlite", dict),
                 Case("b/1", "sqlite", dict, seeded=True)]
        lines = intended.parse("\n".join(f"{case} | n: * | why"
                                         for case in ("a/1", "a/*", "b/*", "*/1", "gone", "a/1")))
        lines[-1].used = True
        for compared, seed, expected in (({"a/1", "a/2", "b/1"}, 1, [1, 2, 3, 4, 5]),
                                         ({"a/1", "a/2", "b/1"}, 7, [1, 2, 5]),
                                         ({"a/1"}, 1, [1, 5]), ({"b/1"}, 1, [3, 5])):
            passes, text = printed(driver.report_unused, lines, cases, compared, seed)
            self.assertEqual(expected, list(map(int, re.findall(r"txt:(\d+)", text))))
            self.assertEqual([False] * len(expected), passes)

    def test_an_intended_row_hides_no_other_row_of_its_table(self):
        lines = intended.parse("a | t: (x*) 1 -> 0 | why")
        found = rows.differences({"t": ["x1", "y"]}, {"t": ["x2"]})
        self.assertEqual(["t: (x2) 0 -> 1", "t: (y) 1 -> 0"],
                         [str(item) for item in found if not intended.allow(lines, "a", item)])

    def test_a_line_needs_a_reason_and_a_subject(self):
        for line in "a | n: *", "a | n: * | ", "a | *: * -> * | why":
            self.assertRaisesRegex(ValueError, "line 1", intended.parse, line)


class Driver(unittest.TestCase):
    def run_case(self, *observations, real_time=False):
        case = Case("a", "sqlite", mock.Mock(side_effect=observations), real_time=real_time)
        return driver.Comparison("old", "new", []).run(case)

    def test_each_program_gets_a_turn(self):
        case = Case("a", "sqlite", lambda trial: {"program": trial.program})
        self.assertEqual([Difference("program", "old", "new")],
                         driver.Comparison("old", "new", []).run(case).differences)

    def test_a_case_fails_if_it_observes_nothing_or_raises(self):
        self.assertRegex(self.run_case({}, {}).error, "former program.*observed nothing")
        self.assertRegex(self.run_case({"n": 1}, IndexError()).error, "(?s)new program.*IndexError")

    def test_only_a_difference_in_real_time_must_recur(self):
        differing, equal = [{"n": 1}, {"n": 2}], [{"n": 1}, {"n": 1}]
        self.assertTrue(self.run_case(*differing, *equal).differences)
        self.assertTrue(self.run_case(*differing * driver.RUNS, real_time=True).differences)
        result = self.run_case(*differing, *equal, real_time=True)
        self.assertEqual(([], ["n"]), (result.differences, subjects(result.unconfirmed)))

    def test_a_turn_that_the_harness_has_killed_is_repeated_and_reported(self):
        kills = [Killed("idle")] * (driver.TURNS - 1)
        result = self.run_case(*kills, {"n": 1}, Killed("asleep\nlog"), {"n": 1})
        passed, text = printed(driver.report, argparse.Namespace(keep=None),
                               Case("a", "sqlite", dict), result)
        self.assertTrue(passed)
        self.assertEqual(["  repeated after the harness killed the former program: idle"] * 2
                         + ["  repeated after the harness killed the new program: asleep"],
                         text.splitlines()[1:])

    def test_a_program_that_hangs_in_each_turn_fails(self):
        result = self.run_case({"n": 1}, *[Killed("idle")] * driver.TURNS, {"n": 1})
        self.assertEqual("with the new program: idle", result.error)

    def test_another_failure_is_not_repeated(self):
        result = self.run_case({"n": 1}, CannotRun("crashed"), {"n": 1}, real_time=True)
        self.assertEqual("with the new program: crashed", result.error)

    def test_a_pattern_selects_whole_segments_and_must_match(self):
        cases = [Case(name, "sqlite", dict) for name in ("a/1/x", "a/10/x", "b/1/y")]
        self.assertEqual(cases[:1], driver.select(cases, ["a/1"]))
        self.assertEqual(cases[:2], driver.select(cases, ["*/x"]))
        self.assertRaises(SystemExit, driver.select, cases, ["a", "c"])
