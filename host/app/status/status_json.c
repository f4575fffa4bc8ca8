#include "app/status/status_json.h"

#include "app/status/status_activity.h"
#include "app/status/status_part.h"
#include "base/memory.h"

static double seconds(int64_t us)
{
    return (double)us / (double)CLOCK_SECOND;
}

void status_json_age(struct result *r, const char *key, int64_t time_us)
{
    const struct status_report *report = r->context;

    result_number(r, key,
                  time_us != 0 && time_us < report->now_us
                      ? seconds(report->now_us - time_us)
                      : 0);
}

bool status_json_known(struct result *r, const char *key, bool unread)
{
    if (unread)
        (void)result_member(r, key, "", true);
    return !unread;
}

/* The context is NULL for a shape. */
static bool known(struct result *r, const char *key, unsigned figures)
{
    const struct status_report *report = r->context;

    return status_json_known(r, key,
                             report != NULL && (report->unread & figures) != 0);
}

static void topic_members(struct result *r, const void *value)
{
    const struct status_topic *topic = value;

    result_string(r, "name", topic->name);
    result_integer_if(r, "mark|null", !topic->unread, topic->mark);
    result_integer_if(r, "end|null", !topic->unread, topic->end);
    result_integer_if(r, "start|null", !topic->unread, topic->start);
    if (status_json_known(r, "held", topic->hold_unread))
        result_string(r, "held?", topic->blocked);
    if (result_if(r, topic->rule != NULL))
        result_string(r, "rule?|null", topic->rule);
    if (result_if(r, topic->error != NULL))
        result_string(r, "error?|null", topic->error);
}

/* --- consumers ------------------------------------------------------------ */

static void failure_members(struct result *r, const void *value)
{
    const struct status_failure *failure = value;

    result_integer(r, "position", failure->position);
    result_string(r, "key|null", failure->key);
    if (result_if(r, failure->recorded_at == 0))
        result_string(r, "type?|null", failure->type);
    result_string(r, "status", failure->status);
    result_integer(r, "attempts", failure->count);
    result_string(r, "reason|null", failure->reason);
    result_time(r, "recorded_at?", failure->recorded_at);
}

static void undelivered_member(struct result *r, const void *value)
{
    const struct status_undelivered *u = value;

    result_integer(r, result_name(r, u->status), u->count);
}

static void oldest_members(struct result *r, const void *value)
{
    const struct status_undelivered *u = value;

    result_time(r, "recorded_at", u->oldest_at);
    status_json_age(r, "seconds", u->oldest_at);
}

static void oldest_member(struct result *r, const void *value)
{
    const struct status_undelivered *u = value;

    result_object(r, result_name(r, u->status),
                  RESULT_OF(struct status_undelivered, oldest_members), u);
}

static void source_members(struct result *r, const void *value)
{
    const struct status_source *source = value;

    result_string(r, "name", source->name);
    if (known(r, "position", UNREAD_PROGRESS))
        result_integer(r, "position", source->position);
    result_integer_if(r, "lag|null", source->lag != STATUS_UNKNOWN,
                      source->lag);
}

static void lag_members(struct result *r, const void *value)
{
    const struct status_consumer *c = value;

    result_integer(r, "messages", c->lag);
    result_number(r, "seconds", seconds(c->lag_us));
    result_integer_if(r, "position?", c->lag_position > 0 && c->nsources == 1,
                      c->lag_position);
    if (result_if(r, c->lag_estimated))
        result_bool(r, "estimated?", true);
}

static void replay_members(struct result *r, const void *value)
{
    const struct status_consumer *c = value;

    result_integer(r, "position", c->position);
    result_integer(r, "through", c->replay_through);
    result_integer(r, "percent", status_replay_percent(c));
    result_number(r, "seconds_left|null", seconds(c->left_us));
}

static void owner_members(struct result *r, const void *value)
{
    const struct status_owner *owner = value;

    result_string(r, "instance", owner->instance);
    result_string(r, "host|null", owner->host);
    result_bool(r, "live", owner->live);
    result_integers(r, "partitions", owner->partitions, owner->npartitions);
}

static void shadow_members(struct result *r, const void *value)
{
    const struct status_shadow *s = value;

    result_string(r, "phase", s->phase);
    result_string(r, "table|null", s->table);
    result_bool(r, "rollback", s->rollback);
    result_integer(r, "percent", s->percent);
    result_bool(r, "awaits_snapshots", s->awaits_snapshots);
    result_time(r, "kept_until|null", s->kept_until);
}

/* Which parts of the declaration differ from what is stored. */
static void change_members(struct result *r,
                           const struct fingerprint_change *change)
{
    const char *words[FINGERPRINT_PARTS];
    size_t count = 0;

    for (int p = 0; p < FINGERPRINT_PARTS; p++)
        if (change->part[p])
            words[count++] = fingerprint_part_word(p);
    result_words(r, "changed", words, count);
    result_bool(r, "rebuild_due", change->verdict == FINGERPRINT_REBUILD_DUE);
}

static void consumer_members(struct result *r, const void *value)
{
    static const struct result_type failure = RESULT(
        "Failure", struct status_failure, failure_members);
    const struct status_report *report = r->context;
    const struct status_consumer *c = value;

    result_string(r, "type", c->type);
    result_string(r, "name", c->name);
    result_string(r, "source|null", c->source);
    if (result_if(r, c->nsources > 1))
        result_list(r, "sources?",
                    RESULT_OF(struct status_source, source_members), c->sources,
                    c->nsources);
    result_string(r, "state", c->state);
    if (result_if(r, text_of(c->halt_reason).len > 0))
        result_string(r, "halt_reason?", c->halt_reason);
    result_time(r, "state_since?", c->registered ? c->state_since : 0);
    result_bool(r, "declared", c->declared);
    change_members(r, &c->change);
    if (known(r, "owners", UNREAD_OWNERS))
        result_list(r, "owners", RESULT_OF(struct status_owner, owner_members),
                    c->owners, c->nowners);
    result_integer(r, "epoch", c->epoch);
    if (known(r, "position", UNREAD_PROGRESS))
        result_integer(r, "position", c->position);
    result_object(r, "lag|null", RESULT_AS("Lag", *c, lag_members),
                  c->lag != STATUS_UNKNOWN ? c : NULL);
    result_number(r, "rate|null", c->rate);
    result_object(r, "replay|null", RESULT_AS("Replay", *c, replay_members),
                  c->replay_through != 0 ? c : NULL);
    if (known(r, "side_by_side", UNREAD_SHADOWS))
        result_object(r, "side_by_side?",
                      RESULT_OF(struct status_shadow, shadow_members),
                      c->side_by_side);
    if (known(r, "undelivered", UNREAD_UNDELIVERED))
        result_map(r, "undelivered",
                   RESULT_OF(*c->undelivered, undelivered_member),
                   c->undelivered, c->nundelivered);
    if (known(r, "failed_messages", UNREAD_UNDELIVERED))
        result_integer(r, "failed_messages", status_failed_messages(c));
    if (known(r, "oldest", UNREAD_UNDELIVERED))
        result_map(r, "oldest", RESULT_OF(*c->undelivered, oldest_member),
                   c->undelivered, c->nundelivered);
    result_time(r, "next_retry_at|null",
                c->retry_at_once ? report->now_us : c->next_retry_at);
    if (known(r, "blocked_partitions", UNREAD_UNDELIVERED))
        result_integer(r, "blocked_partitions", c->blocked_partitions);
    result_integer_if(r, "incomplete_through|null", c->incomplete_through > 0,
                      c->incomplete_through);
    result_object(r, "last_error|null", &failure,
                  c->failure.position != 0 ? &c->failure : NULL);
    if (result_if(r, report->alone) && known(r, "failed", UNREAD_UNDELIVERED))
        result_list(r, "failed?", &failure, c->failed, c->nfailed);
}

/* --- the rest ------------------------------------------------------------- */

static void host_members(struct result *r, const void *value)
{
    const struct status_host *host = value;

    result_string(r, "id", host->id);
    result_string(r, "host", host->machine);
    result_string(r, "version", host->release);
    result_time(r, "since", host->since);
    result_string(r, "files|null", host->files);
    result_bool(r, "edited", host->edited);
    result_string(r, "error|null", host->refusal);
    result_string(r, "standby|null", host->standby);
}

static void release_members(struct result *r, const void *value)
{
    const struct release_row *row = value;

    result_integer(r, "deployment", row->number);
    result_string(r, "digest", row->digest);
    result_string(r, "origin", release_origin_word(row->origin));
    result_time(r, "deployed_at", row->at);
}

static void deadline_failure_members(struct result *r, const void *value)
{
    const struct status_deadline_failure *failure = value;

    result_string(r, "saga_id", failure->saga);
    result_string(r, "name", failure->name);
    result_string(r, "status", failure->status);
    result_integer(r, "attempts", failure->attempts);
    result_time(r, "next_retry_at|null", failure->next_at);
    result_string(r, "reason|null", failure->reason);
}

static void deadlines_members(struct result *r, const void *value)
{
    const struct status_deadlines *d = value;
    const struct status_deadline_failure *last = d->last_dead.saga != NULL
                                                     ? &d->last_dead
                                                     : &d->last_failed;

    result_string(r, "saga_type", d->type);
    result_integer(r, "deadlines", d->count);
    result_integer(r, "failed", d->failed);
    result_integer(r, "dead_letters", d->dead);
    result_integer(r, "overdue", d->overdue);
    result_time(r, "overdue_since|null", d->overdue_at);
    result_time(r, "next_at|null", d->next_at);
    result_object(r, "last_error|null",
                  RESULT_AS("DeadlineFailure", *last, deadline_failure_members),
                  last->saga != NULL ? last : NULL);
}

static void holder_members(struct result *r, const void *value)
{
    const struct status_compaction *c = value;

    result_string(r, "type", c->holder_type);
    result_string(r, "name", c->holder);
    result_integer(r, "position", c->holder_position);
}

static void compaction_members(struct result *r, const void *value)
{
    const struct status_compaction *c = value;

    result_string(r, "topic", c->topic);
    result_integer_if(r, "through|null", c->through >= 0, c->through);
    result_integer(r, "mark", c->mark);
    status_json_age(r, "behind_seconds", c->waiting_since);
    result_object(r, "held_by|null",
                  RESULT_AS("CompactionHolder", *c, holder_members),
                  c->holder != NULL ? c : NULL);
}

static void saga_members(struct result *r, const void *value)
{
    const struct status_saga *saga = value;

    result_string(r, "saga_type", saga->type);
    result_string(r, "state", saga->state);
    result_integer(r, "steps", saga->count);
    result_string(r, "example|null", saga->example);
}

static void finding_members(struct result *r, const void *value)
{
    const struct status_finding *finding = value;

    result_string(r, "kind", finding->kind != NULL ? finding->kind : "other");
    result_string(r, "subject|null", finding->subject);
    result_integer(r, "count", finding->count);
    result_string(r, "error|null", finding->error);
}

/* Writes one finding for each problem, in the same order. */
static void findings_member(struct result *r,
                            const struct status_report *report)
{
    struct status_finding *all = mem_alloc(report->nproblems * sizeof(*all) +
                                           1);

    for (size_t i = 0; i < report->nfindings; i++)
        all[report->findings[i].problem] = report->findings[i];
    result_list(r, "findings", RESULT_OF(*all, finding_members), all,
                report->nproblems);
    mem_free(all);
}

static void parts_members(struct result *r, const struct status_report *report,
                          bool leading)
{
    const struct feature *const *features = r->named != NULL ? r->plugins
                                                             : report->features;

    for (size_t i = 0; features[i] != NULL; i++) {
        const struct status_part *part = features[i]->status;
        void *zeros;

        if (part == NULL || part->members == NULL || part->leads != leading)
            continue;
        if (r->named == NULL && report->parts_unread[i]) {
            for (const char *const *key = part->keys; *key != NULL; key++)
                (void)status_json_known(r, *key, true);
            continue;
        }
        zeros = r->named != NULL ? mem_alloc(part->size) : NULL;
        part->members(r, zeros != NULL ? zeros : report->parts[i]);
        mem_free(zeros);
    }
}

static void report_members(struct result *r, const void *value)
{
    const struct status_report *s = value;

    r->context = s;
    if (known(r, "topics", UNREAD_TOPICS))
        result_list(r, "topics", RESULT_OF(*s->topics, topic_members),
                    s->topics, s->ntopics);
    if (known(r, "consumers", UNREAD_CONSUMERS))
        result_list(
            r, "consumers",
            RESULT_AS("ConsumerStatus", *s->consumers, consumer_members),
            s->consumers, s->nconsumers);
    if (known(r, "activity", UNREAD_ACTIVITY))
        status_activity_members(r, s);
    if (known(r, "deadlines", UNREAD_DEADLINES))
        result_list(r, "deadlines", RESULT_OF(*s->deadlines, deadlines_members),
                    s->deadlines, s->ndeadlines);
    parts_members(r, s, true);
    if (known(r, "compaction", UNREAD_COMPACTION))
        result_list(r, "compaction",
                    RESULT_OF(*s->compactions, compaction_members),
                    s->compactions, s->ncompactions);
    parts_members(r, s, false);
    if (known(r, "sagas", UNREAD_SAGAS))
        result_list(r, "sagas", RESULT_OF(*s->sagas, saga_members), s->sagas,
                    s->nsagas);
    if (known(r, "release", UNREAD_HOSTS) &&
        result_if(r, s->head.current.number > 0))
        result_object(r, "release?",
                      RESULT_OF(s->head.current, release_members),
                      &s->head.current);
    if (known(r, "scripts", UNREAD_HOSTS))
        result_list(r, "scripts", RESULT_OF(*s->hosts, host_members), s->hosts,
                    s->nhosts);
    result_words(r, "problems", s->problems, s->nproblems);
    findings_member(r, s);
    result_words(r, "notes", s->notes, s->nnotes);
    result_words(r, "problem_codes", s->problem_codes, s->nproblems);
    result_words(r, "note_codes", s->note_codes, s->nnotes);
}

const struct result_type status_json_type = RESULT(
    "Status", struct status_report, report_members);

void status_json_write(const struct status_report *report, struct buffer *out)
{
    result_write(&(struct result){.out = out}, &status_json_type, report);
    buffer_append_char(out, '\n');
}
