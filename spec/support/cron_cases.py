"""Prints seeded cron expressions with the due times that croniter computes, as JSON lines."""

import datetime
import json
import random
import zoneinfo

from croniter import CroniterBadDateError, croniter

ZONES = ("UTC", "Europe/Oslo", "America/New_York", "Asia/Kolkata", "Australia/Sydney")
RANGES = ((0, 59), (0, 23), (1, 31), (1, 12), (0, 6))
NAMED = ("@hourly", "@daily", "@weekly", "@monthly", "@yearly", "0 0 L * *", "0 12 * * fri#2",
         "0 12 * * L5", "0 0 29 feb *", "15 8 * JAN-mar mon-FRI", "0 0 * * 7", "0 9 1,15 * sat")
CASES, TIMES = 3000, 12


def make_item(chance: random.Random, least: int, most: int) -> str:
    first, last = sorted(chance.sample(range(least, most), 2))
    step = chance.randint(2, most)
    return chance.choice([f"{last + 1}", f"{first}-{last}", f"{first}-{last}/{step}", f"*/{step}",
                          f"{first}/{step}"])


def make_expression(chance: random.Random) -> str:
    if chance.random() < 0.1:
        return chance.choice(NAMED)
    return " ".join(
        "*" if chance.random() < 0.4
        else ",".join(make_item(chance, *limits) for _ in range(chance.randint(1, 2)))
        for limits in RANGES)


def main() -> None:
    chance = random.Random(1)
    for _ in range(CASES):
        expression, zone = make_expression(chance), chance.choice(ZONES)
        start = chance.randint(1_700_000_000, 2_300_000_000)
        series = croniter(expression,
                          datetime.datetime.fromtimestamp(start, zoneinfo.ZoneInfo(zone)))
        try:
            times = [int(series.get_next(float)) for _ in range(TIMES)]
        except CroniterBadDateError:
            continue
        print(json.dumps({"cron": expression, "zone": zone, "start": start, "times": times}))


main()
