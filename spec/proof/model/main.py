"""The command line of scripts/model."""

import argparse
import collections
import concurrent.futures
import dataclasses
import itertools
import os
import pathlib
import shlex
import sys
from collections.abc import Iterator

import erasures_check
import features_check
import generate
import product
import shrink
import streams_check
from application import Application

PROGRAM = pathlib.Path(__file__).resolve().parents[3] / "build/release/moontide"
CONSUMERS = 600
STREAMS = 6
BACKLOGS = 7
ERASURES = 8
HISTORIES = 4
SERVERS = {"sqlite": "", "postgres": "POSTGRES_URL", "mysql": "MARIADB_URL", "h2": "H2_URL",
           "hsqldb": "HSQLDB_URL"}


def parse(description: str | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=description)
    option = parser.add_argument
    option("--seed", type=int, default=1, help="default 1")
    option("--consumers", type=int, default=CONSUMERS,
           help=f"check at least this many; default {CONSUMERS}")
    option("--database", choices=SERVERS, default="sqlite",
           help="the servers need POSTGRES_URL, MARIADB_URL, H2_URL or HSQLDB_URL")
    option("--areas", nargs="+", choices=generate.AREAS, default=generate.AREAS,
           help="the kinds of consumers; default all")
    option("--streams", type=int, nargs="+", metavar="N",
           help="check only these histories of closed streams: N, or FIRST LAST")
    option("--backlogs", type=int, nargs="+", metavar="N",
           help="check only these histories with many rows: N, or FIRST LAST")
    option("--erasures", type=int, nargs="+", metavar="N",
           help="check only these histories with erasures: N, or FIRST LAST")
    option("--features", nargs="+", choices=features_check.NAMES,
           help="check only these models of single features")
    option("--histories", type=int, nargs="+", metavar="N", default=[1, HISTORIES],
           help=f"the histories of each feature: N, or FIRST LAST; default 1 {HISTORIES}")
    option("--list", action="store_true", help="print the options of each part of the default run")
    option("--jobs", type=int, default=1, metavar="N",
           help="check N applications at once; default 1")
    option("--program", metavar="FILE", help="default build/release/moontide; runs FILE-model")
    option("--plain", action="store_true",
           help="run FILE itself, with its default sizes and the real clock")
    option("--tame", action="store_true", help="use neither awkward text nor other spellings")
    option("--shrink", type=int, default=1, metavar="N",
           help="shrink the first N failures; default 1")
    option("--application", type=int, metavar="N", help="check only this application")
    option("--short", action="store_true",
           help="check only the first application that has every kind of consumer")
    option("--cases", metavar="NAMES", help="only these of its cases, separated by commas")
    option("--parts", metavar="MASK", help="only these parts of the cases, as printed by a failure")
    option("--write", type=pathlib.Path, metavar="FOLDER",
           help="also write the application and its history to this folder")
    arguments = parser.parse_args()
    variable = SERVERS[arguments.database]
    if variable and not os.environ.get(variable):
        parser.error(f"{variable} is not set; see scripts/servers")
    if variable and set(arguments.features or ()) - set(features_check.ON_SERVERS):
        parser.error(f"on a server, --features takes only {', '.join(features_check.ON_SERVERS)}")
    if arguments.short:
        if arguments.application is not None or arguments.areas != generate.AREAS:
            parser.error("--short excludes --application and --areas")
        arguments.application = generate.first_complete(arguments.seed)
    if arguments.application is None and (arguments.cases or arguments.parts or arguments.write):
        parser.error("--cases, --parts and --write need --application")
    if not os.access(program_of(arguments), os.X_OK):
        parser.error(f"{program_of(arguments)} is missing; build the CMake target `moontide-model`,"
                     " or use --plain for a release")
    return arguments


def program_of(arguments: argparse.Namespace) -> str:
    return os.path.abspath(arguments.program or PROGRAM) + ("" if arguments.plain else "-model")


def only(application: Application, names: list[str]) -> Application:
    cases = tuple(case for case in application.cases if case.name in names)
    return dataclasses.replace(application, cases=cases)


class Session:
    def __init__(self, arguments: argparse.Namespace) -> None:
        self.arguments = arguments
        self.target = product.Target(program_of(arguments), arguments.database,
                                     os.environ.get(SERVERS[arguments.database], ""),
                                     tame=arguments.tame)
        self.passed = self.failed = self.consumers = self.undefined = self.shrunk = 0
        self.counts: collections.Counter[str] = collections.Counter()

    def check(self, application: Application) -> product.Verdict:
        return product.check(application,
                             self.target.sized(self.arguments.seed, application.number))

    def differences(self, application: Application, case: str) -> list[str]:
        return self.check(application).differences.get(case, [])

    def command(self, *options: str) -> str:
        words = ["scripts/model", "--seed", str(self.arguments.seed)]
        if self.arguments.database != "sqlite":
            words += ["--database", self.arguments.database]
        if self.arguments.areas != generate.AREAS:
            words += ["--areas", *self.arguments.areas]
        if self.arguments.program:
            words += ["--program", self.arguments.program]
        return shlex.join([*words, *["--plain"] * self.arguments.plain,
                           *["--tame"] * self.arguments.tame, *options])

    def reduce(self, application: Application, case: str) -> tuple[Application, list[str]]:
        """Returns a small application in which the case still fails, and its options."""
        names = [item.name for item in application.cases]
        if case and self.differences(only(application, [case]), case):
            names = [case]
        else:
            def chosen(mask: int) -> list[str]:
                return [name for bit, name in enumerate(names) if mask >> bit & 1]

            names = chosen(shrink.smallest(len(names), lambda mask: mask > 0 and bool(
                self.differences(only(application, chosen(mask)), case))))
        application = only(application, names)
        mask = shrink.shrink(application, lambda small: bool(self.differences(small, case)))
        options = ["--cases", ",".join(names), "--parts", f"{mask:x}"]
        return shrink.masked(application, mask), options

    def report(self, number: int, application: Application, case: str, lines: list[str]) -> None:
        options = ["--cases", self.arguments.cases] if self.arguments.cases else []
        if self.arguments.parts:
            options += ["--parts", self.arguments.parts]
        elif self.shrunk < self.arguments.shrink:
            self.shrunk += 1
            application, options = self.reduce(application, case)
            lines = self.differences(application, case) or lines
        print(f"FAIL application {number} {case}".rstrip(), *lines, sep="\n  ")
        print("  repeat:", self.command("--application", str(number), *options), flush=True)

    def application(self, number: int) -> Application:
        application = generate.application(self.arguments.seed, number, self.arguments.areas,
                                           swaps=not self.target.server.startswith("jdbc:"),
                                           tame=self.target.tame)
        if self.arguments.cases:
            application = only(application, self.arguments.cases.split(","))
        if self.arguments.parts:
            application = shrink.masked(application, int(self.arguments.parts, 16))
        if self.arguments.write:
            product.write(application, self.target.dialect, self.arguments.write)
        return application

    def verdicts(self) -> Iterator[tuple[int, Application, product.Verdict]]:
        """Threads suffice, because most of the time is spent in the product."""
        jobs, chosen = self.arguments.jobs, self.arguments.application
        with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
            started = []
            for number in itertools.count(chosen or 0):
                application = self.application(number)
                self.consumers += len(application.consumers())
                started.append((number, application, pool.submit(self.check, application)))
                last = chosen is not None or self.consumers >= self.arguments.consumers
                while len(started) > (0 if last else 2 * jobs):
                    number, application, future = started.pop(0)
                    yield number, application, future.result()
                if last:
                    return

    def record(self, number: int, application: Application, verdict: product.Verdict) -> None:
        count = len(application.consumers())
        self.counts.update(verdict.counts)
        self.undefined += len(verdict.undefined)
        for case, lines in verdict.differences.items():
            self.failed += 1
            self.report(number, application, case, lines)
        if not verdict.differences:
            self.passed += 1
            print(f"pass application {number}: {count} consumers, batch {application.batch}, "
                  f"{application.partitions} partitions{', live' * application.live}", flush=True)

    def record_history(self, name: str, lines: list[str], *options: str) -> None:
        self.passed += not lines
        self.failed += bool(lines)
        if lines:
            print(f"FAIL {name}", *lines, "repeat: " + self.command(*options), sep="\n  ",
                  flush=True)
        else:
            print(f"pass {name}", flush=True)

    def check_steps(self, model: str, first: int, last: int) -> None:
        for number in range(first, last + 1):
            lines = streams_check.check(self.target, model, self.arguments.seed, number)
            self.record_history(f"{model} {number}", lines, f"--{model}", str(number))

    def check_features(self, features: list[str]) -> None:
        numbers = self.arguments.histories
        for feature, number in itertools.product(features, range(numbers[0], numbers[-1] + 1)):
            lines = features_check.check(self.target, feature, self.arguments.seed, number)
            self.record_history(f"{feature} {number}", lines,
                                "--features", feature, "--histories", str(number))

    def check_erasures(self, first: int, last: int) -> None:
        seed, numbers = self.arguments.seed, range(first, last + 1)

        def check(number: int) -> list[str]:
            return erasures_check.check(self.target, seed, number,
                                        self.failed < self.arguments.shrink)

        with concurrent.futures.ThreadPoolExecutor(self.arguments.jobs) as pool:
            for number, lines in zip(numbers, pool.map(check, numbers)):
                self.record_history(f"erasures {number}", lines, "--erasures", str(number))

    def check_paths(self) -> None:
        """A change of the product or the kit must not take an optimization out of the check."""
        if self.consumers < CONSUMERS or "keyed_projection" not in self.arguments.areas:
            return
        for path, count in self.counts.items():
            if path in ("given", "exported") and self.arguments.areas != generate.AREAS:
                continue
            if count == 0 and (path != "pipelined" or self.target.dialect == "postgres"):
                self.failed += 1
                print(f"FAIL no application reached the {path} path")


def check_consumers(session: Session) -> None:
    for result in session.verdicts():
        session.record(*result)
    session.check_paths()
    counts = session.counts
    print(f"{counts['shared']} shared and {counts['pipelined']} pipelined commits; "
          f"{counts['cached']} runs kept cached states")
    print(f"{counts['given']} commands and {counts['exported']} exported letters ran in the kit")
    print(f"checked {session.consumers} consumers on {session.target.dialect}; "
          f"the manual leaves the end of {session.undefined} cases open")


def list_parts(session: Session) -> None:
    number = consumers = 0
    while consumers < session.arguments.consumers:
        consumers += len(session.application(number).consumers())
        print("--application", number)
        number += 1
    for model, count in {"streams": STREAMS, "backlogs": BACKLOGS, "erasures": ERASURES}.items():
        for number in range(1, count + 1):
            print(f"--{model}", number)
    for feature in features_check.DEFAULT:
        print("--features", feature)


def main(description: str | None) -> None:
    arguments = parse(description)
    session = Session(arguments)
    if arguments.list:
        list_parts(session)
        return
    if arguments.streams:
        session.check_steps("streams", arguments.streams[0], arguments.streams[-1])
    elif arguments.backlogs:
        session.check_steps("backlogs", arguments.backlogs[0], arguments.backlogs[-1])
    elif arguments.erasures:
        session.check_erasures(arguments.erasures[0], arguments.erasures[-1])
    elif arguments.features:
        session.check_features(arguments.features)
    else:
        check_consumers(session)
        if arguments.areas == generate.AREAS and arguments.application is None:
            session.check_steps("streams", 1, STREAMS)
            session.check_steps("backlogs", 1, BACKLOGS)
            session.check_erasures(1, ERASURES)
            session.check_features(features_check.of(session.target))
    print(f"{session.passed} passed, {session.failed} failed")
    sys.exit(1 if session.failed else 0)
