"""Reads facts from the tables that docs/reference/schema.md describes."""

import json

from application import Application
from associations import AssociatingSaga
from consumers import reason_of
from facts import Facts, Tables, add, case_of
from side_by_side import SHADOW
from wording import ALIAS_PREFIX

QUERIES = {
    "events": "SELECT global_position, aggregate_type, aggregate_id, payload FROM EVENT_STORE"
              " ORDER BY global_position",
    "captured": "SELECT global_position, event_type, message_key, payload, metadata"
                " FROM EVENT_CAPTURE_RECORDS ORDER BY global_position",
    "outbox": "SELECT outbox_route, ordering_key, event_type, payload FROM OUTBOX"
              " ORDER BY created_at, id",
    "stopped": "SELECT consumer_name, state FROM CONSUMERS WHERE state IS NOT NULL",
    "undelivered": "SELECT c.consumer_name, u.source_name, u.resolved_key, u.message_position,"
                   " u.status, u.failure_count, u.failure_reason"
                   " FROM CONSUMER_UNDELIVERED_MESSAGES u JOIN CONSUMERS c ON c.id = u.consumer_id"
                   " ORDER BY u.message_position",
    "rebuilds": "SELECT projection, phase FROM MOONTIDE_REBUILDS",
    "sagas": "SELECT saga_type, saga_id, state_json, completed_at FROM SAGA_INSTANCES",
    "deadlines": "SELECT saga_type, saga_id, name, status, attempts, failure_reason"
                 " FROM SAGA_DEADLINES ORDER BY name",
}
OWNERS = ("SELECT a.saga_type, a.name, a.value, a.saga_id FROM MOONTIDE_SAGA_ASSOCIATIONS a"
          " JOIN SAGA_INSTANCES s ON s.id = a.instance_id"
          " WHERE a.released = 0 AND s.completed_at IS NULL")


def queries(application: Application, version: int) -> dict[str, str]:
    consumers = application.consumers()
    found = QUERIES | dict(query for item in consumers for query in item.queries(version))
    if any(isinstance(item, AssociatingSaga) for item in consumers):
        found["owners"] = OWNERS
    return found


def consumer_of(name: str) -> str:
    """Removes the suffix of a new name, or of a declaration that belongs to a consumer."""
    stem, shadow, _ = name.partition(SHADOW)
    return "_".join(stem.split("_")[:2]) + shadow


def read_effects(tables: Tables, facts: Facts) -> None:
    for row in tables["events"]:
        subject = row["aggregate_type"].split("_")[2:]
        if subject:
            payload = json.loads(row["payload"])
            add(facts, (consumer_of(row["aggregate_type"]), subject[0], row["aggregate_id"]),
                [payload["total"], payload["reason"]])
    for row in tables["captured"]:
        name, kind = row["event_type"].split(".")
        payload, metadata = json.loads(row["payload"]), json.loads(row["metadata"])
        add(facts, (name, "emitted", row["message_key"]),
            [int(kind), payload["number"], payload["value"], payload["text"], payload["data"],
             {member: metadata.get(member) for member in payload["data"]}])
    for row in tables["outbox"]:
        payload = json.loads(row["payload"])
        add(facts, (consumer_of(row["outbox_route"]), "published", row["ordering_key"]),
            [row["event_type"], payload["number"], payload["text"], payload["data"]])


def read_failures(application: Application, tables: Tables, facts: Facts) -> None:
    payloads = {(topic, row["global_position"]): row["payload"]
                for topic, name in (("event-store", "events"), ("event-capture", "captured"))
                for row in tables[name]}
    halting = {item.name for item in application.consumers()
               if getattr(item, "on_error", None) == "halt"}
    associating = {item.name for item in application.consumers()
                   if isinstance(item, AssociatingSaga)}
    for row in tables["stopped"]:
        facts[consumer_of(row["consumer_name"]), "stopped", ""] = row["state"]
    for row in tables["undelivered"]:
        name, key = consumer_of(row["consumer_name"]), row["resolved_key"]
        payload = payloads.get((row["source_name"], row["message_position"]), "{}")
        number = json.loads(payload).get("number")
        if name in associating and key.startswith(ALIAS_PREFIX):
            add(facts, (name, "parked", key), number)
        elif "failure_reason" in row:
            add(facts, (name, "failed", key), [number, row["status"], row["failure_count"],
                                               reason_of(row["failure_reason"])])
        elif name.removesuffix(SHADOW) not in halting:
            add(facts, (name, "waiting", key), number)


def read_rebuilds(tables: Tables, facts: Facts) -> None:
    """The failures of a kept version depend on the moment of the switch, so they are left out."""
    kept = set()
    for row in tables["rebuilds"]:
        facts[consumer_of(row["projection"]), "phase", ""] = row["phase"]
        if row["phase"] == "KEPT":
            kept.add(consumer_of(row["projection"]) + SHADOW)
    for name in [name for name in facts if name[0] in kept]:
        del facts[name]


def read_sagas(tables: Tables, facts: Facts) -> None:
    for row in tables["sagas"]:
        facts[row["saga_type"], "saga", row["saga_id"]] = [
            "completed_at" in row, list(json.loads(row["state_json"])["notes"])]
    for row in tables["deadlines"]:
        add(facts, (row["saga_type"], "deadlines", row["saga_id"]),
            [row["name"], row["status"], row["attempts"]]
            + ([reason_of(row["failure_reason"])] if row["attempts"] else []))
    for row in tables.get("owners", []):
        facts[row["saga_type"], "owner", f"{row['name']}={row['value']}"] = row["saga_id"]


def read(application: Application, tables: Tables) -> dict[str, Facts]:
    """Returns the facts of each case. A NULL is a missing member of its row."""
    facts: Facts = {}
    for row in tables.get("errors", []):
        add(facts, (row["consumer"], "errors", ""), row["reason"])
    for row in tables.get("tools", []):
        facts[row["consumer"], row["subject"], row["key"]] = row["value"]
    read_effects(tables, facts)
    read_failures(application, tables, facts)
    read_rebuilds(tables, facts)
    read_sagas(tables, facts)
    for consumer in application.consumers():
        consumer.observed(tables, facts)
    cases: dict[str, Facts] = {case.name: {} for case in application.cases}
    for name, value in facts.items():
        cases[case_of(name[0])][name] = value
    return cases
