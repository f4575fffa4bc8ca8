"""Prints seeded calls and their results according to zoneinfo and decimal, as JSON lines."""
import calendar
import decimal
import json
import random
import sys
import zoneinfo
from datetime import datetime, timedelta, timezone

RANDOM = random.Random(1)
UNUSUAL = ["Europe/Berlin", "Europe/Dublin", "Australia/Lord_Howe", "Pacific/Apia",
           "America/Nuuk", "America/Santiago", "Africa/Casablanca"]


def case(result: object, *call: object) -> None:
    print(json.dumps([result, *call]))


def utc(time: datetime) -> str:
    return time.astimezone(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def around(time: datetime, name: str) -> None:
    t = time.astimezone(zoneinfo.ZoneInfo(name))
    case(str(t.date()), "of", utc(t), name)
    case({"year": t.year, "month": t.month, "day": t.day, "hour": t.hour, "minute": t.minute,
          "second": t.second, "microsecond": t.microsecond, "weekday": t.isoweekday(),
          "offset": (t.utcoffset() or timedelta()).total_seconds()}, "parts", utc(t), name)
    case(utc(time.replace(tzinfo=t.tzinfo)), "at", str(time.date()), str(time.time()), name)
    count = RANDOM.choice([-13, -1, 1, 2, 48])
    case(utc(time + timedelta(hours=count)), "add", utc(t), count, "hours", name)
    case(utc(t + timedelta(days=count)), "add", utc(t), count, "day", name)
    year, month = divmod(t.year * 12 + t.month - 1 + count, 12)
    later = t.replace(year, month + 1, min(t.day, calendar.monthrange(year, month + 1)[1]), fold=0)
    case(utc(later), "add", utc(t), count, "month", name)
    case(str(later.date()), "add", str(t.date()), count, "month")


def dates() -> None:
    for name in sorted(zoneinfo.available_timezones() - {"localtime"}):
        for start in (-3e9, 0, 3e9):
            around(datetime.fromtimestamp(start + RANDOM.random() * 3e9, timezone.utc), name)
    for name in UNUSUAL:
        zone = zoneinfo.ZoneInfo(name)
        for number in [*range(14975, 15340), *range(29220, 29585)]:  # 2011 and 2050
            day = datetime.fromtimestamp(number * 86400, timezone.utc)
            if zone.utcoffset(day) != zone.utcoffset(day + timedelta(days=1)):
                for step in range(-24, 60):
                    around(day + timedelta(minutes=30 * step), name)


def text(value: decimal.Decimal) -> str:
    return format(value or abs(value), "f")


def decimals() -> None:
    decimal.getcontext().prec = 300
    for _ in range(1500):
        limit = 10 ** RANDOM.choice([1, 2, 4, 18, 40])
        x, y = (decimal.Decimal(RANDOM.randint(-limit, limit)).scaleb(-RANDOM.randrange(5))
                for _ in range(2))
        a, b, places = text(x), text(y), RANDOM.randrange(4)
        mode = RANDOM.choice("half_up half_even half_down up down ceiling floor".split())
        rounding = decimal.Decimal(1).scaleb(-places), "ROUND_" + mode.upper()
        for name, result in (("add", x + y), ("sub", x - y), ("mul", x * y)):
            case(text(result), name, a, b)
        case(int(x.compare(y)), "compare", a, b)
        case(text(-x), "neg", a)
        case(text(abs(x)), "abs", a)
        case(text(x.quantize(*rounding)), "round", a, places, mode)
        case(text((x * y).quantize(*rounding)), "mul", a, b, places, mode)
        if y:
            case(text((x / y).quantize(*rounding)), "div", a, b, places, mode)


if __name__ == "__main__":
    {"date": dates, "decimal": decimals}[sys.argv[1]]()
