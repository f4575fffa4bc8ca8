"""Generates histories with erasures, and states what an erasure may do to a database.

Each personal value of a customer holds that customer's marker, except for the city, which all
customers share, and the surname, which is also a product or a town of other customers. The
application is erasures_app.lua.
"""

import json
import random
import re
from collections.abc import Iterator
from typing import Any

Step = list[Any]
Dump = dict[str, list[dict[str, Any]]]
Place = tuple[str, ...]

CUSTOMERS = ("C-1", "C-2", "C-3", "C-4")
VISITORS = ("C-5", "C-6")  # they have only typed events, and are never forgotten
SURNAMES = {"C-1": "Brown", "C-2": "York", "C-3": "Price", "C-4": "Lee"}
ITEMS = ("Brown boots", "York ham", "a ticket to New York", "a PRICE list")
KEYED = ("people", "people", "shops", "shops", "notes", "mirror")
ROLES = (*KEYED, "labels")
CHANGES: tuple[dict[str, Any], ...] = (
    {"rate": 2}, {"rate": 3}, {"copies": False}, {"copies": True}, {"column": False},
    {"column": True}, {"reads": False}, {"reads": True})
# An erasure may change these tables and columns in any row.
BOOKKEEPING = re.compile(
    ".*__[0-9]+/|consumers|moontide_eras|partition_|.*_position|.*/message_id"
    "|.*/event_size")
IDS = ("read_model_id", "id", "event_id", "customer")


def marker(customer: str) -> str:
    return f"zq{customer[-1]}mark"


def traces(customer: str) -> tuple[str, ...]:
    """The marker, and the forms that handlers give it."""
    return marker(customer), marker(customer).upper(), marker(customer)[::-1]


def append(rng: random.Random, customer: str, number: int) -> Step:
    payload: dict[str, Any] = {
        "customer": customer, "shop": rng.choice(("S-1", "S-2")), "fee": rng.randint(1, 9)}
    if rng.random() < 0.2:
        return ["visit", {"customer": rng.choice(VISITORS), "shop": payload["shop"],
                          "city": "Paris"}]
    if rng.random() < 0.3:
        payload["item"] = rng.choice(
            [item for item in ITEMS if SURNAMES[customer].lower() not in item.lower()])
        return ["append", customer, "Paid", payload]
    payload.update(name=f"{marker(customer)}{number}.", city="Paris", surname=SURNAMES[customer])
    return ["append", customer, "Named", payload, {"ip": f"ip-{marker(customer)}"}]


def numbered() -> Iterator[Step]:
    """Each number is the id of one customer's order, and of the next customer's parcel."""
    for number, (customer, other) in enumerate(zip(CUSTOMERS[:2], CUSTOMERS[1:])):
        yield ["pack", "order", str(number), {"customer": customer, "item": "a hat"}]
        yield ["pack", "parcel", str(number), {"customer": other, "item": ITEMS[number]}]


def action(rng: random.Random) -> Step:
    on_change: dict[str, Any] = {"on_change": rng.choice(("rebuild", "side-by-side"))}
    steps: list[Step] = [
        ["run"], ["run"], ["run"], ["run"], ["run"], ["relay"], ["retry"], ["resume"],
        ["advance", rng.choice((70, 130))], ["fail", rng.choice((*ROLES, "greeter"))],
        ["change", rng.choice(KEYED), rng.choice(CHANGES) | on_change],
        ["change", rng.choice(KEYED), rng.choice(CHANGES) | on_change],
        ["change", rng.choice(KEYED), rng.choice(CHANGES) | on_change],
        [rng.choice(("rename", "rename", "retire")), rng.choice(ROLES)],
        ["operate", rng.choice(("pause", "resume")), rng.choice(ROLES)],
        ["operate", "rebuild", rng.choice(ROLES),
         {rng.choice(("restart", "side_by_side", "finish", "cancel")): True}]]
    return rng.choice(steps)


def history(seed: str, length: int) -> list[Step]:
    """A customer gets no event after an erasure, because that would be new data."""
    rng, active = random.Random(seed), list(CUSTOMERS)
    erasures = rng.sample(range(length // 3, length), 2)
    # Only a personal event makes a customer known.
    steps = [*numbered(), ["pack", "order", "O-4", {"customer": "C-4", "item": "a hat"}]]
    for number in range(length):
        if number in erasures:
            steps.append(["forget", active.pop(0), rng.random() < 0.4])
        elif rng.random() < (0.7 if number < length // 4 else 0.2):
            steps.append(append(rng, rng.choice(active), number))
        else:
            steps.append(action(rng))
    return steps


def leaves(place: Place, value: Any) -> Iterator[tuple[Place, Any]]:
    if isinstance(value, str) and value.startswith("{"):
        value = json.loads(value)
    if isinstance(value, list):
        value = {str(index): item for index, item in enumerate(value)}
    if isinstance(value, dict):
        place = (*place, f"C-{value['number']}" if "number" in value else value.get("customer", ""))
        for name, member in value.items():
            yield from leaves((*place, name), member)
    else:
        yield place, value


def owner_of(row: dict[str, Any]) -> str:
    """The key of a row, or the customer of an undelivered message."""
    for column in ("read_model_key", "aggregate_id", "saga_id"):
        if column in row:
            return str(row[column])
    found = re.search(r"C-\d", row.get("message_copy") or "")
    return found[0] if found else ""


def values(dump: Dump) -> dict[Place, Any]:
    """Names each value by its table, its row and the path in that row."""
    found: dict[Place, Any] = {}
    for table, rows in dump.items():
        for row in rows:
            row_id = next((str(row[column]) for column in IDS if column in row), None)
            if row_id is not None:
                found |= leaves((table, owner_of(row), row_id), row)
    return found


def holders(dump: Dump, text: str) -> list[str]:
    return [table for table, rows in dump.items() if text in json.dumps(rows)]


def depends(place: Place, value: Any, customer: str) -> bool:
    if customer in place and place[-1] in ("city", "length", "surname"):
        return True
    return any(text in str(value) for text in (*traces(customer), "***", "(erased)", "(ERASED)"))


def loses(value: Any, now: Any, customers: set[str]) -> bool:
    """Whether a text that mixes several people's values has lost one of these customers."""
    return any(text in str(value) and text not in str(now)
               for customer in customers for text in traces(customer))


def emptied(place: Place, before: Dump, after: Dump, customers: list[str]) -> bool:
    """A sent message or completed saga loses all its data, if it is one subject's alone."""
    column = {"outbox": "payload", "saga_instances": "state_json"}.get(place[0])
    if column is None or column not in place:
        return False
    old, new = (next(row for row in dump[place[0]] if row["id"] == place[2])
                for dump in (before, after))
    named = set(re.findall(r"C-\d", json.dumps(old)))
    return bool(new[column] == "{}" and len(named) == 1 and named <= set(customers))


def strangers(report: dict[str, Any], customer: str, dump: Dump) -> Iterator[str]:
    """Yields the listed rows that stem solely from another customer."""
    rows = {row["id"]: row for table in ("outbox", "event_store", "event_capture_records")
            for row in dump[table]}
    gone = {row["subject_value"] for row in dump["moontide_erasures"]}
    for entry in report["remaining"]:
        for row_id in entry["ids"]:
            found = re.search(r'^C-\d$|(?<="customer":")C-\d',
                              rows[row_id]["payload"] if row_id in rows else row_id)
            if (found and found[0] != customer
                    or entry.get("table") == "routes" and f"C-{row_id}" not in gone):
                yield f"{entry['place']} {row_id}"


def judge(before: Dump, reports: dict[str, Any], after: Dump) -> Iterator[str]:
    """Yields the violations of one run, which has a report for each of its subjects."""
    erased = [customer for customer, report in reports.items() if not report["refused"]]
    # A customer who was forgotten earlier no longer shares the city.
    gone = {row["subject_value"] for row in before.get("moontide_erasures", []) if erased}
    now = values(after)
    for place, value in values(before).items():
        if (now.get(place) != value and not BOOKKEEPING.match(f"{place[0]}/{place[-1]}")
                and place[-1] != "failure_reason" and not (value == "Paris" and gone & set(place))
                and not emptied(place, before, after, erased)
                and (not any(depends(place, value, customer) for customer in erased)
                     or loses(value, now.get(place), set(CUSTOMERS) - gone - set(erased)))):
            yield f"{' '.join(place)} changed from {value!r} to {now.get(place)!r}"
    for request in after.get("moontide_erasures", []):
        customer = request["subject_value"]
        if request["state"] == "done" and (tables := holders(after, marker(customer))):
            yield f"the request of {customer} is done, but {tables} hold its marker"
        if request["state"] == "done" and customer in erased:
            yield from (f"the request of {customer} is done, but reports {entry['place']}"
                        for entry in reports[customer]["remaining"]
                        if not entry["advisory"])
    for customer in erased:
        yield from (f"the report of {customer} lists {row}, which is another customer's"
                    for row in strangers(reports[customer], customer, after))
        for text in traces(customer):
            if reports[customer]["complete"] and (tables := holders(after, text)):
                yield f"the report of {customer} is complete, but {tables} hold {text}"


def judge_end(steps: list[Step], dump: Dump) -> Iterator[str]:
    states = {row["subject_value"]: row["state"] for row in dump.get("moontide_erasures", [])}
    for place, value in values(dump).items():
        if value in ("Paris", *SURNAMES.values()) and states.keys() & set(place):
            yield f"all work has ended, but {' '.join(place)} holds {value}"
    for step in steps:
        if step[0] == "forget" and states.get(step[1]) != "done":
            yield f"all work has ended, but the request of {step[1]} is {states.get(step[1])}"
