/*
 * The results of the HTTP operations that have no `result` of their own, in the
 * notation of front/http/shape.h. They can use the names of those results too.
 * spec/http/openapi_spec.lua compares them with real responses.
 */
#include "front/http/shape.h"

/* clang-format off */
#define SHAPE(name, ...) {name, #__VA_ARGS__}

const struct admin_shape admin_named_shapes[] = {
    /* The members after `detail` belong to a rejected command. */
    SHAPE("Problem", {
        "type": "ProblemType", "title": "string", "status": "integer",
        "detail": "string", "reason?": "string", "details?": "any",
        "outcome?": "=rejected", "command_id?": "string",
        "repeated?": "boolean", "loaded?": "integer",
        "snapshot?": "integer|null"}),
    SHAPE("Event", {
        "position": "integer", "id": "string", "type": "string",
        "revision": "integer", "key": "string|null", "partition": "integer",
        "aggregate_type?": "string", "aggregate_id?": "string",
        "sequence?": "integer", "payload": "any", "metadata": "any",
        "occurred_at": "time", "error?": "string"}),
    SHAPE("EventPage", {
        "events": ["Event"], "next": "integer", "more": "boolean"}),
    SHAPE("TagRules", {
        "rules": [{
            "tag": "string", "type": "string", "state": "string",
            "indexed_to": "integer", "backfill_to": "integer",
            "first_pending": "integer|null"}],
        "changed": "integer"}),
    SHAPE("CommandResult", {
        "outcome": "=accepted", "command_id": "string", "repeated": "boolean",
        "events": [{
            "position": "integer", "id": "string", "type": "string",
            "revision": "integer", "aggregate_type": "string",
            "aggregate_id": "string", "sequence": "integer", "payload": "any",
            "metadata": "any", "occurred_at": "time"}],
        "version": "integer|null", "loaded?": "integer",
        "snapshot?": "integer|null"}),
    SHAPE("ErasureEntry", {
        "place": "string", "table": "string|null", "name": "string|null",
        "count": "integer|null", "reason": "string|null", "ids": ["string"],
        "advisory": "boolean", "unclear": "boolean"}),
    SHAPE("ReadModel", {
        "key": "string", "state": "any", "position": "integer"}),
    SHAPE("Waited", {"projection": "string", "position": "integer"}),
    SHAPE("Health", {"status": "=ok", "warning?": "string"}),

    SHAPE("ConsumerChange", {
        "consumer": "string", "type": "string", "changed": "boolean",
        "state_before": "string", "halt_reason_before?": "string",
        "state?": "string", "halt_reason?": "string", "gone": "boolean",
        "retried": "integer", "undelivered_removed": "integer",
        "skips": "integer", "checkpoints_removed": "integer",
        "unread_topic?": "string", "declaration_accepted?": "boolean",
        "incomplete_through?": "integer"}),
    SHAPE("Declaration", {
        "name": "string", "kind": "string", "file": "string", "line": "integer",
        "types?": ["string"], "commands?": ["string"], "target?": "string",
        "source?": "string", "sources?": ["string"], "publisher?": "string",
        "transport?": "string", "topic?": "boolean",
        "fields?": [{"name": "string", "type": "string"}],
        "steps?": [{
            "name": "string", "aggregate?": "string", "publisher?": "string",
            "command": "string", "pivot": "boolean", "compensation?": "string",
            "compensation_aggregate?": "string",
            "compensation_publisher?": "string"}]}),

    {NULL, NULL},
};

const struct admin_shape admin_result_shapes[] = {
    SHAPE("events.append", {
        "events": [{
            "id": "string", "position": "integer", "sequence": "integer",
            "repeated": "boolean"}],
        "appended": "integer", "repeated": "integer",
        "first_position": "integer|null", "last_position": "integer|null"}),
    SHAPE("events.emit", {
        "events": [{
            "id": "string", "position": "integer|null", "repeated": "boolean"}],
        "emitted": "integer", "repeated": "integer",
        "first_position": "integer|null", "last_position": "integer|null"}),
    SHAPE("events.list", "EventPage"),
    SHAPE("events.search", "EventPage"),
    SHAPE("events.ticket", {
        "url": "string", "ticket": "string", "expires_at": "time"}),
    SHAPE("commands.run", "CommandResult"),
    SHAPE("decisions.run", "CommandResult"),
    SHAPE("tags.list", "TagRules"),
    SHAPE("tags.index", "TagRules"),
    SHAPE("tags.prune", "TagRules"),
    SHAPE("read-models.show", "ReadModel"),
    SHAPE("read-models.list", {
        "read_models": ["ReadModel"], "cursor": "string|null",
        "total?": "integer"}),
    SHAPE("read-models.at", {
        "key": "string", "state": "any", "position": "integer",
        "topic": "string", "notes": ["string"]}),
    SHAPE("read-models.history", {
        "entries": [{
            "event": "Event", "outcome": "string", "pending": "boolean",
            "status": "string|null", "reason": "string|null",
            "changes": [{"path": "string", "before?": "any", "after?": "any"}]}],
        "earlier": "boolean", "more": "boolean", "key": "string",
        "state": "any", "position": "integer", "topic": "string",
        "notes": ["string"]}),
    SHAPE("aggregates.show", {
        "aggregate": "string", "id": "string", "state": "any",
        "version": "integer", "loaded": "integer", "snapshot": "integer|null",
        "closed?": "boolean"}),
    SHAPE("projections.wait", "Waited"),
    SHAPE("inbox.receive", {"outcome": "string", "event_id": "string|null"}),
    SHAPE("session", {"caller": "string", "scopes": ["string"]}),
    SHAPE("openapi", "object"),
    SHAPE("livez", "Health"),
    SHAPE("readyz", "Health"),

    SHAPE("history", {
        "now": "time",
        "samples": [{
            "at": "time", "topics": {"*": "integer"},
            "positions": {"*": "integer"}, "lag": {"*": "integer"},
            "failed_messages": {"*": "integer"}}]}),
    SHAPE("consumers.checkpoints", {"checkpoints": ["integer"]}),
    SHAPE("consumers.pause", "ConsumerChange"),
    SHAPE("consumers.resume", "ConsumerChange"),
    SHAPE("consumers.unsubscribe", "ConsumerChange"),
    SHAPE("consumers.rebuild", {
        "consumer": "string", "changed": "boolean", "phase?": "string",
        "key?": "string", "messages?": "integer", "state_before?": "string",
        "state?": "string", "epoch?": "integer", "replay_through?": "integer",
        "table?": "string", "keys?": "integer", "absent?": "integer",
        "skipped?": "integer"}),
    SHAPE("declarations.list", {
        "declarations": ["Declaration"],
        "personal": [{"type": "string", "tag": "string",
                      "member": "string|null"}]}),
    SHAPE("connections.list", {
        "connections": [{
            "consumer": "string", "kind": "string", "target": "string",
            "count": "integer"}]}),

    SHAPE("dead-letters.groups", {
        "groups": [{
            "consumer": "string", "cause": "string", "count": "integer",
            "reason": "string|null", "recorded_at": "time"}],
        "grouped": "integer", "total": "integer"}),


    SHAPE("subjects.forget", {
        "dry_run": "boolean", "refused": "boolean", "complete": "boolean",
        "events": "integer", "erased": ["ErasureEntry"],
        "notified": ["ErasureEntry"], "remaining": ["ErasureEntry"],
        "obstacles": ["ErasureEntry"], "warnings": ["ErasureEntry"]}),


    SHAPE("scripts.list", {
        "version": "string",
        "files": [{"name": "string", "digest": "string"}]}),
    SHAPE("scripts.source", {"source": "string"}),
    SHAPE("scripts.reload", [{
        "status": "string", "changed": "boolean", "version": "string|null",
        "changes": "string|null", "message": "string|null",
        "plan": [{"change": "string", "name": "string|null", "start": "string",
            "reload": "string", "message": "string"}]}]),

    SHAPE("topics.list", [{
        "topic": "string", "on_since": "time|null", "filled": "boolean",
        "off_since": "time|null"}]),
    SHAPE("topics.off", {
        "topic": "string", "changed": "boolean", "deleted": "integer"}),
    {NULL, NULL},
};
/* clang-format on */
