#include "feature/erasure/erasure.h"

#include "app/rebuild/side_by_side.h"
#include "app/tagging.h"
#include "base/memory.h"
#include "base/system.h"
#include "feature/erasure/copies/erasure_abandoned.h"
#include "feature/erasure/copies/erasure_backups.h"
#include "feature/erasure/copies/erasure_calls.h"
#include "feature/erasure/copies/erasure_commands.h"
#include "feature/erasure/copies/erasure_copies.h"
#include "feature/erasure/copies/erasure_letters.h"
#include "feature/erasure/copies/erasure_origins.h"
#include "feature/erasure/copies/erasure_texts.h"
#include "feature/erasure/erasure_announce.h"
#include "feature/erasure/erasure_applied.h"
#include "feature/erasure/erasure_fence.h"
#include "feature/erasure/erasure_indexes.h"
#include "feature/erasure/erasure_rights.h"
#include "feature/erasure/erasure_statistics.h"
#include "feature/erasure/events/erasure_archives.h"
#include "feature/erasure/events/erasure_checks.h"
#include "feature/erasure/events/erasure_events.h"
#include "feature/erasure/events/erasure_recall.h"
#include "feature/erasure/events/erasure_streams.h"
#include "feature/erasure/events/erasure_tags.h"
#include "feature/erasure/models/erasure_projections.h"
#include "feature/erasure/models/erasure_states.h"
#include "feature/erasure/verify/erasure_strays.h"
#include "feature/erasure/verify/erasure_verify.h"
#include "model/field_value.h"
#include "model/tags/tag_values.h"

#include <ctype.h>
#include <stdio.h>

#define TRIES      20 /* of a transaction that conflicts with others */
#define ECHO_TURNS 5

struct run {
    struct application *app;
    const struct erasure_order *order;
    struct erasure_report *report;
    struct erasure_report attempt; /* of the latest transaction */
    struct erasure_subject subject;
    struct erased_key key;
    struct erased_values values;
    struct erasure_work work; /* of the latest transaction that did all steps */
    struct erasure_request prior; /* the row before this run */

    struct erasure_request written; /* by the latest turn that wrote */
    bool resumes;
    bool announced, awaits; /* see struct erasure_work */
    int64_t now;
    int turn;     /* the turns after the first erase only echoes */
    bool erasing; /* the latest turn erased new events */
};

/* --- the subject ---------------------------------------------------------- */

/* Splits TAG=VALUE. Without a tag, all types must use the same one. */
static enum status split_subject(struct run *r, struct diag *diag)
{
    const struct event_types *types = script_event_types(r->app->script);
    const char *given = r->order->subject;
    struct text other = TEXT_NONE;

    r->subject.value = text_of(given);
    for (size_t i = 0; i < types->count; i++) {
        const struct event_personal *personal = types->items[i].personal;
        const struct text tag = personal ? personal->subject : TEXT_NONE;

        if (tag.data == NULL)
            continue;
        if (strncmp(given, tag.data, tag.len) == 0 && given[tag.len] == '=') {
            r->subject.tag = tag;
            r->subject.value = text_of(given + tag.len + 1);
            return STATUS_OK;
        }
        if (r->subject.tag.data == NULL)
            r->subject.tag = tag;
        else if (!text_equal(r->subject.tag, tag))
            other = tag;
    }
    if (r->subject.tag.data == NULL)
        return diag_set(diag, STATUS_USAGE,
                        "no event type declares `personal`, so nothing can be "
                        "erased");
    if (other.data == NULL && strchr(given, '=') == NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE,
                    "give the subject as TAG=VALUE, with the personal.subject "
                    "of an event type, such as %s=VALUE%s%s%s",
                    r->subject.tag.data, other.data != NULL ? " or " : "",
                    other.data != NULL ? other.data : "",
                    other.data != NULL ? "=VALUE" : "");
}

/* The longest part that every spelling of the subject's text has. */
static struct text common_part(const struct erasure_subject *subject, bool uuid)
{
    struct text best = TEXT_LITERAL("");

    if (!uuid && subject->as_tag.kind == CANONICAL_NONE)
        return erased_values_plain(subject->value);
    for (const char *at = subject->value.data; uuid && *at != '\0'; at++)
        if (strspn(at, "-0123456789") > best.len)
            best = (struct text){at, strspn(at, "-0123456789")};
    return best;
}

/* Other programs' JSON can escape any character. It can also write a number
 * with an exponent, whose point divides at most one half of the digits. */
static void list_parts(struct erasure_subject *subject, bool uuid)
{
    struct text part = common_part(subject, uuid);

    subject->parts[subject->nparts++] = TEXT_LITERAL("\\u");
    if (erasure_work_is_number(subject->value)) {
        while (part.len > 1 && part.data[part.len - 1] == '0')
            part.len--;
        if (part.len > 1)
            subject->parts[subject->nparts++] = (struct text){
                text_end(part) - part.len / 2, part.len / 2};
        part.len -= part.len / 2;
    } else if (json_check(subject->value, NULL, NULL) == STATUS_OK) {
        part.len = 0;
    }
    subject->parts[subject->nparts++] = part;
}

/* Clients write UUIDs in either case, and UUID columns return lower case. */
static void list_spellings(struct erasure_subject *subject, struct arena *arena)
{
    struct uuid ignored;
    const bool uuid = uuid_parse(subject->value, &ignored);

    subject->spellings[subject->nspellings++] = subject->value;
    for (int upper = 0; upper < 2 && uuid; upper++) {
        char *text = arena_alloc_zero(arena, subject->value.len + 1);

        for (size_t i = 0; i < subject->value.len; i++)
            text[i] = (char)(upper ? toupper : tolower)(
                (unsigned char)subject->value.data[i]);
        if (!text_equal(text_of(text), subject->value))
            subject->spellings[subject->nspellings++] = text_of(text);
    }
    if (!uuid && subject->as_tag.kind != CANONICAL_NONE &&
        !text_equal(subject->as_tag.canonical, subject->value))
        subject->spellings[subject->nspellings++] = subject->as_tag.canonical;
    list_parts(subject, uuid);
}

/* Typed events have no tags, so their fields give the kind. */
static void take_kind(struct erasure_subject *subject,
                      const struct event_types *types, struct arena *arena)
{
    subject->as_tag = (struct tag){.name = subject->tag,
                                   .value = subject->value};
    tag_values_fill(types, &subject->as_tag, arena);
    for (size_t i = 0; i < types->count; i++) {
        const struct event_type *type = &types->items[i];

        if (type->layout != NULL && type->personal != NULL &&
            text_equal(type->personal->subject, subject->tag))
            tag_values_fill_as(
                field_value_kind(erasure_indexes_subject(type)->field),
                &subject->as_tag, arena);
    }
}

void erasure_complete_subject(struct erasure_subject *subject,
                              const struct script *script, struct arena *arena)
{
    static const struct uuid space = {{0x5b, 0x0d, 0x7a, 0x36, 0x92, 0xc4, 0x4e,
                                       0x1f, 0xa8, 0x53, 0x27, 0xe9, 0x6c, 0xb0,
                                       0x41, 0xd7}};
    struct uuid of_tag;

    take_kind(subject, script_event_types(script), arena);
    list_spellings(subject, arena);
    of_tag = uuid_v5(&space, subject->tag);
    subject->id = uuid_v5(&of_tag, subject->value);
    for (size_t i = 0; i < PERSONAL_TOKEN_LEN / 2; i++)
        (void)snprintf(subject->token + 2 * i, 3, "%02x",
                       subject->id.bytes[8 + i]);
}

static enum status take_subject(struct run *r, struct diag *diag)
{
    struct erasure_subject *subject = &r->subject;
    struct buffer name = BUFFER_EMPTY;
    enum status status = split_subject(r, diag);

    if (status != STATUS_OK)
        return status;
    if (subject->value.len == 0 || !text_utf8_valid(subject->value) ||
        text_utf8_length(subject->value) > MESSAGE_KEY_MAX)
        return diag_set(diag, STATUS_USAGE,
                        "the subject must be UTF-8 text of 1 to %d characters",
                        MESSAGE_KEY_MAX);
    erasure_complete_subject(subject, r->app->script, r->report->arena);
    buffer_printf(&name, "%s=%s", subject->tag.data, subject->value.data);
    r->report->subject = arena_string(r->report->arena, buffer_text(&name));
    buffer_free(&name);
    r->values = (struct erased_values){.arena = r->report->arena,
                                       .key = &r->key};
    return erased_key_open(&r->key, uuid_bytes(&subject->id), subject->value,
                           r->report->arena, diag);
}

/* --- transactions --------------------------------------------------------- */

/* Runs `body` in a transaction, again after a conflict. It commits only if
 * `body` sets *keep. */
static enum status transact(struct run *r,
                            enum status (*body)(struct run *, bool *keep,
                                                struct diag *),
                            struct diag *diag)
{
    struct db *db = r->app->db;

    for (int try = 1;; try++) {
        bool keep = false;
        enum status status = db_begin(db, diag);

        if (status == STATUS_OK)
            status = body(r, &keep, diag);
        if (status == STATUS_OK && keep)
            status = db_commit(db, NULL, diag);
        db_rollback(db);
        if ((status != STATUS_CONFLICT && status != STATUS_BUSY) ||
            try == TRIES)
            return status;
        system_sleep(try * CLOCK_SECOND / 100);
    }
}

/* Records the request first, so that it survives a crash. */
static enum status record(struct run *r, bool *keep, struct diag *diag)
{
    const struct erasure_order *order = r->order;
    struct erasure_request request;
    enum status status = erasure_request_lock(r->app, &r->subject,
                                              r->report->arena, &request, diag);

    r->prior = request;
    r->resumes = request.state >= ERASURE_PARTIAL &&
                 (order->resume ||
                  (order->requested_at != 0 &&
                   order->requested_at <= request.requested_at));
    *keep = !r->resumes && !order->dry_run;
    if (status != STATUS_OK || !*keep)
        return status;
    if (request.state == ERASURE_NONE)
        request.requested_at = order->requested_at != 0 ? order->requested_at
                                                        : r->now;
    request.state = ERASURE_PENDING;
    return erasure_request_write(r->app, &r->subject, &request, diag);
}

/* Undoes `record` after a refusal. */
static enum status withdraw(struct run *r, bool *keep, struct diag *diag)
{
    struct erasure_request request;
    enum status status = erasure_request_lock(r->app, &r->subject,
                                              r->report->arena, &request, diag);

    *keep = request.state == ERASURE_PENDING;
    if (status != STATUS_OK || !*keep)
        return status;
    return erasure_request_write(r->app, &r->subject, &r->prior, diag);
}

static enum status conclude(struct run *r, struct erasure_work *work,
                            struct diag *diag)
{
    struct erasure_request request = work->request;
    const bool is_new = r->turn == 0 &&
                        (request.erased_at == 0 || work->fresh > 0);
    enum status status = is_new || work->announces
                             ? erasure_announce(work, diag)
                             : STATUS_OK;

    if (r->order->requested_at > request.requested_at)
        request.requested_at = r->order->requested_at;
    else if (is_new && request.erased_at != 0 && !r->resumes)
        request.requested_at = r->now;
    if (work->changed)
        request.erased_at = r->now;
    r->announced |= is_new || work->announces;
    r->awaits = work->awaits;
    /* The request stays pending until a turn has found no echo. */
    request.state = r->erasing && r->turn + 1 < ECHO_TURNS ? ERASURE_PENDING
                                                           : ERASURE_PARTIAL;
    erased_values_write(work->values, &work->copies);
    request.copies = arena_copy(r->report->arena, buffer_text(&work->copies));
    r->written = request;
    if (status == STATUS_OK && work->changed)
        status = erasure_fence_raise(work, diag);
    if (status != STATUS_OK)
        return status;
    return erasure_request_write(r->app, &r->subject, &request, diag);
}

static enum status erase_rest(struct erasure_work *work, struct diag *diag)
{
    static enum status (*const steps[])(struct erasure_work *,
                                        struct diag *) = {
        erasure_checks_scripts,         erasure_calls_warn,
        erasure_archives_report,        erasure_streams_check,
        erasure_fence_survey,           erasure_projections_update,
        erasure_states_report,          erasure_origins_find,
        erasure_abandoned_redact,       erasure_fence_wait,
        erasure_streams_drop_snapshots, erasure_letters_rewrite,
        erasure_commands_erase,         erasure_copies_redact,
        erasure_texts_redact,           erasure_tags_replace,
        erasure_strays_report,          erasure_backups_report,
    };
    enum status status = STATUS_OK;

    for (size_t i = 0;
         status == STATUS_OK && i < sizeof(steps) / sizeof(steps[0]); i++)
        status = steps[i](work, diag);
    return status == STATUS_OK ? erasure_work_check_stop(work, diag) : status;
}

static enum status erase(struct run *r, bool *keep, struct diag *diag)
{
    struct erasure_report *report = &r->attempt;
    struct erasure_work work = {
        .app = r->app,
        .order = r->order,
        .subject = &r->subject,
        .report = report,
        .values = &r->values,

        .takes_new = r->turn == 0 && !r->resumes,
        .takes_echoes = r->turn > 0,
        .takes_caused = r->resumes && r->prior.state != ERASURE_DONE,
    };
    enum status status = erasure_request_lock(r->app, &r->subject, &work.arena,
                                              &work.request, diag);

    *report = (struct erasure_report){.arena = r->report->arena,
                                      .subject = r->report->subject,
                                      .dry_run = r->order->dry_run};
    work.repeats = r->turn == 0 && r->prior.state == ERASURE_DONE;
    erased_values_read(&r->values, work.request.copies, NULL);
    if (status == STATUS_OK)
        status = erasure_recall_values(&work, diag);
    if (status == STATUS_OK)
        status = erasure_events_rewrite(&work, diag);
    r->erasing = work.fresh > 0 || (r->turn > 0 && work.changed);
    if (status == STATUS_OK && (r->turn == 0 || r->erasing)) {
        status = erase_rest(&work, diag);
        report->partial = erasure_report_is_open(report, r->order->accept);
        report->refused = report->obstacles.count > 0 && !r->order->force &&
                          r->turn == 0 && !r->resumes;
        if (r->order->dry_run &&
            (work.request.erased_at == 0 || r->erasing || work.announces))
            (void)erasure_announce_list(&work);
        *keep = !report->refused && !r->order->dry_run;
        if (status == STATUS_OK && *keep)
            status = conclude(r, &work, diag);
    } else if (status == STATUS_OK) {
        *keep = true;
        work.request.state = ERASURE_PARTIAL;
        status = erasure_request_write(r->app, &r->subject, &work.request,
                                       diag);
    }
    if (status == STATUS_OK && *keep) /* the queue borrows from the work */
        status = db_flush(r->app->db, NULL, diag);
    else
        db_rollback(r->app->db);
    if (status != STATUS_OK || (r->turn > 0 && !r->erasing)) {
        erasure_work_free(&work);
        return status;
    }
    erasure_work_free(&r->work);
    r->work = work;
    r->work.report = r->report;
    return STATUS_OK;
}

static enum status update_tags(struct run *r, struct diag *diag)
{
    struct tag_index index = tagging_index(r->app, r->app->script);
    bool done = !tagging_is_used(r->app->script);
    enum status status = STATUS_OK;

    while (status == STATUS_OK && !done) {
        status = tagging_update(&index, CLOCK_SECOND, &done, diag);
        if (status == STATUS_OK && r->order->stop != NULL && *r->order->stop)
            status = diag_set(diag, STATUS_STOPPED, "interrupted");
    }
    return status;
}

/* The later turn has the current list of what remains. */
static void merge_report(struct run *r)
{
    const struct erasure_report earlier = *r->report;

    *r->report = r->attempt;
    for (size_t i = 0; i < earlier.erased.count; i++)
        erasure_report_add(r->report, &r->report->erased,
                           &earlier.erased.items[i], TEXT_NONE);
    if (r->turn > 0)
        r->report->notified = earlier.notified;
    if (r->report->refused)
        r->report->erased.count = r->report->notified.count = 0;
}

/* A command or listener that was running during the erasure may have copied an
 * old value into a new event of the subject. Later turns erase these echoes. */
static enum status run_turns(struct run *r, struct diag *diag)
{
    for (r->turn = 0; r->turn < ECHO_TURNS; r->turn++) {
        enum status status = update_tags(r, diag);

        if (status == STATUS_OK)
            status = transact(r, erase, diag);
        if (status != STATUS_OK)
            return status;
        if (r->turn > 0 && !r->erasing)
            break;
        merge_report(r);
        if (r->report->refused || r->order->dry_run)
            break;
        /* An interrupted run may have committed, but not analyzed. */
        status = erasure_statistics_refresh(r->app,
                                            r->prior.state == ERASURE_PENDING &&
                                                r->prior.erased_at != 0,
                                            r->report, diag);
        if (status != STATUS_OK || !r->erasing)
            return status;
    }
    return STATUS_OK;
}

/* Stores the result of the search, unless another run of the same request has
 * found more since. A request that is done keeps no digest. */
static enum status finish(struct run *r, bool *keep, struct diag *diag)
{
    struct erasure_request request;
    struct buffer rest = BUFFER_EMPTY;
    enum status status = erasure_request_lock(r->app, &r->subject,
                                              r->report->arena, &request, diag);

    *keep = request.state == ERASURE_PARTIAL &&
            request.erased_at == r->written.erased_at &&
            (request.copies.len + r->written.copies.len == 0 ||
             text_equal(request.copies, r->written.copies));
    if (status != STATUS_OK || !*keep)
        return status;
    request.copies = buffer_text(&r->work.copies);
    if (!r->report->partial) {
        erased_values_read(&r->values, request.copies, &rest);
        request.copies = buffer_text(&rest);
        request.state = ERASURE_DONE;
    }
    status = erasure_request_write(r->app, &r->subject, &request, diag);
    buffer_free(&rest);
    return status;
}

static enum status await_projections(struct run *r, struct diag *diag)
{
    bool applied = false;
    const enum status status = erasure_applied_await(
        &r->work, r->order->waits && r->announced, &applied, diag);

    r->report->partial |= !applied;
    return status;
}

static enum status explain(const struct run *r, enum status status,
                           struct diag *diag)
{
    if (status != STATUS_OK && !r->order->dry_run)
        diag_append(diag, "; the request is recorded, so finish it with "
                          "`moontide forget --resume`");
    return status;
}

static enum status edit(struct run *r, struct diag *diag)
{
    struct application *app = r->app;
    enum status status = take_subject(r, diag);

    if (status == STATUS_OK)
        status = erasure_rights_check(app, diag);
    if (status == STATUS_OK)
        status = tagging_add(app, app->script, diag);
    if (status == STATUS_OK)
        status = application_clock(app, &r->now, diag);
    if (status == STATUS_OK)
        status = transact(r, record, diag);
    if (status != STATUS_OK)
        return status;
    if (!r->order->dry_run) {
        /* The erasure reports each table that this user cannot drop. */
        (void)!side_by_side_drop_all_kept(app, diag);
        status = erasure_indexes_try(app, diag);
    }
    if (status == STATUS_OK)
        status = run_turns(r, diag);
    if (status == STATUS_OK && r->awaits)
        status = await_projections(r, diag);
    if (status == STATUS_OK && r->report->refused && !r->order->dry_run)
        status = transact(r, withdraw, diag);
    return explain(r, status, diag);
}

static enum status verify(struct run *runs, size_t count, struct diag *diag)
{
    struct erasure_work **works = mem_alloc((count + 1) * sizeof(void *));
    size_t nworks = 0;
    enum status status = STATUS_OK;

    for (size_t i = 0; i < count; i++)
        if (!runs[i].report->refused)
            works[nworks++] = &runs[i].work;
    if (nworks > 0)
        status = erasure_verify(works, nworks, diag);
    mem_free(works);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (!runs[i].report->refused && !runs[i].order->dry_run)
            status = transact(&runs[i], finish, diag);
    return count > 0 ? explain(runs, status, diag) : status;
}

enum status erasure_run(struct application *app,
                        const struct erasure_order *orders,
                        struct erasure_report *reports, size_t count,
                        size_t *finished, struct diag *diag)
{
    struct run *runs = mem_alloc((count + 1) * sizeof(*runs));
    struct diag later;
    size_t edited = 0;
    enum status status = STATUS_OK, verified;

    for (size_t i = 0; i < count; i++)
        runs[i] = (struct run){app, &orders[i], .report = &reports[i]};
    while (edited < count && (status = edit(&runs[edited], diag)) == STATUS_OK)
        edited++;
    /* One request's error must not keep the earlier ones open. */
    verified = verify(runs, edited, status == STATUS_OK ? diag : &later);
    *finished = verified == STATUS_OK ? edited : 0;
    for (size_t i = 0; i < count; i++) {
        erasure_work_free(&runs[i].work);
        erased_key_close(&runs[i].key);
    }
    mem_free(runs);
    return status == STATUS_OK ? verified : status;
}
