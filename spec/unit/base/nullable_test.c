/* Passes NULL for each parameter of host/base that is marked NULLABLE. */
#include "base/arena.h"
#include "base/buffer.h"
#include "base/clock.h"
#include "base/encoding.h"
#include "base/json.h"
#include "base/json_member.h"
#include "base/key_list.h"
#include "base/log.h"
#include "base/log_limit.h"
#include "base/log_queue.h"
#include "base/memory.h"
#include "base/path.h"
#include "base/refusal.h"
#include "base/result.h"
#include "base/secrets.h"
#include "base/telemetry/exposition.h"
#include "base/telemetry/meter.h"
#include "base/telemetry/metrics.h"
#include "base/telemetry/notes.h"
#include "base/telemetry/span.h"
#include "base/telemetry/tracer.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

static void an_error_needs_no_diag(void **state)
{
    const struct text bad = TEXT_LITERAL("?");
    struct text zip = TEXT_LITERAL("PK\3\4"), half = TEXT_LITERAL("a");
    struct buffer out = BUFFER_EMPTY;
    enum encoding encoding;
    int64_t number;

    (void)state;
    assert_int_equal(diag_set(NULL, STATUS_BUSY, "a"), STATUS_BUSY);
    assert_int_equal(diag_wrap(NULL, "a"), STATUS_FAILED);
    assert_int_equal(diag_append(NULL, "a"), STATUS_FAILED);
    diag_name_quoted(NULL, "table 'a'", '\'');
    assert_int_equal(refusal_set(NULL, REFUSAL_ID), STATUS_REFUSED);
    assert_int_equal(json_check(bad, NULL, NULL), STATUS_INVALID);
    assert_int_equal(json_check_envelope(bad, NULL, NULL), STATUS_INVALID);
    assert_int_equal(clock_parse(bad, &number, NULL), STATUS_INVALID);
    assert_int_equal(clock_parse_duration(bad, &number, NULL), STATUS_INVALID);
    assert_int_equal(clock_parse_size(bad, &number, NULL), STATUS_INVALID);
    assert_int_equal(buffer_read_file(&out, "", 9, NULL), STATUS_INVALID);
    assert_int_equal(encoding_read_file(&out, "", 9, NULL), STATUS_INVALID);
    assert_int_equal(encoding_detect(&zip, &encoding, NULL), STATUS_INVALID);
    assert_int_equal(
        encoding_convert(ENCODING_UTF16LE, &half, true, &out, NULL),
        STATUS_INVALID);
    buffer_append_string(&out, "PK\3\4");
    assert_int_equal(encoding_normalize(&out, "a", NULL), STATUS_INVALID);
    buffer_free(&out);
}

static void null_is_empty_memory(void **state)
{
    struct arena arena = ARENA_EMPTY;
    struct buffer out = BUFFER_EMPTY;
    const int *items = arena_grow(&arena, NULL, 0, sizeof(*items));
    char *grown = mem_grow(NULL, 1, 1), *copy = mem_copy_text(NULL, 0);

    (void)state;
    assert_int_equal(items[0], 0);
    assert_non_null(grown);
    assert_string_equal(copy, "");
    buffer_append(&out, NULL, 0);
    assert_string_equal(out.data, "");
    assert_null(text_of(NULL).data);
    mem_free(NULL);
    log_limit_free(NULL);
    secrets_free(NULL);
    notes_free(NULL);
    tracer_close(NULL);
    buffer_free(&out);
    mem_free(copy);
    mem_free(grown);
    arena_free(&arena);
}

static void no_clock_has_no_offset(void **state)
{
    const struct clock plain = {.offset_us = 0};
    const int64_t before = clock_now(&plain), now = clock_now(NULL);

    (void)state;
    assert_in_range(now, before, clock_now(&plain));
    assert_int_equal(clock_shift(NULL, 7), 7);
}

static void no_members(struct result *r, const void *value)
{
    (void)r;
    (void)value;
}

static void no_names(void *arg, const char *name, const char *shape)
{
    (void)arg;
    fail_msg("%s is %s", name, shape);
}

static void a_missing_value_is_written_as_null_or_empty(void **state)
{
    const struct result_type *type = RESULT_OF(int, no_members);
    struct buffer out = BUFFER_EMPTY;
    struct result r = result_begin(&out);

    (void)state;
    json_member_string(&out, &r.first, "a", NULL);
    json_member_id(&out, &r.first, "b", NULL);
    result_string(&r, "c|null", NULL);
    result_id(&r, "d|null", NULL);
    result_strings(&r, "e|null", NULL);
    result_object(&r, "absent?", type, NULL);
    result_texts(&r, "f", NULL, 0);
    result_integers(&r, "g", NULL, 0);
    result_times(&r, "h", NULL, 0);
    result_words(&r, "i", NULL, 0);
    result_list(&r, "j", type, NULL, 0);
    result_map(&r, "k", type, NULL, 0);
    result_end(&r);
    assert_string_equal(out.data,
                        "{\"a\":null,\"b\":null,\"c\":null,\"d\":null,"
                        "\"e\":null,\"f\":[],\"g\":[],\"h\":[],\"i\":[],"
                        "\"j\":[],\"k\":{}}");
    buffer_free(&out);
}

static void a_shape_needs_no_value(void **state)
{
    struct buffer out = BUFFER_EMPTY;
    struct result r = {.out = &out, .named = no_names};

    (void)state;
    result_write(&r, RESULT_OF(int, no_members), NULL);
    assert_string_equal(out.data, "{}");
    assert_string_equal(result_name(&r, NULL), "*");
    buffer_free(&out);
}

static void no_list_has_no_secrets(void **state)
{
    const struct text text = TEXT_LITERAL("some text");
    struct buffer copy = BUFFER_EMPTY;
    char **list = NULL;

    (void)state;
    secrets_add_credential(&list, NULL);
    assert_null(list);
    assert_ptr_equal(secrets_mask(NULL, text, &copy).data, text.data);
    assert_int_equal(secrets_safe_prefix(NULL, text), text.len);
}

static enum status refuse_key(void *arg, struct text key, struct diag *diag)
{
    assert_null(arg);
    return diag_set(diag, STATUS_REFUSED, TEXT_FORMAT, TEXT_ARGS(key));
}

static void callbacks_and_their_arguments_are_optional(void **state)
{
    struct buffer out = BUFFER_EMPTY;
    struct diag diag;

    (void)state;
    assert_int_equal(key_list_each(text_of("a"), refuse_key, NULL, &diag),
                     STATUS_REFUSED);
    assert_true(path_resolve("/proc/self", &out, NULL, NULL));
    buffer_free(&out);
}

static void a_line_needs_no_log_and_no_subject(void **state)
{
    struct log log = {.format = LOG_LOGFMT};
    struct log_queue *queue;
    struct diag diag;
    char line[200] = "";
    int ends[2];

    (void)state;
    assert_int_equal(pipe(ends), 0);
    assert_int_equal(
        log_queue_open(ends[1], LOG_LOGFMT, &queue, &log.out, &diag),
        STATUS_OK);
    log_write_at(LOG_PLACE, NULL, LOG_ERROR, NULL, "lost");
    log_write_at(LOG_PLACE, &log, LOG_ERROR, NULL, "kept");
    log_queue_drain(queue, NULL);
    assert_true(read(ends[0], line, sizeof(line) - 1) > 0);
    assert_non_null(strstr(line, "msg=kept"));
}

static void no_series(void *arg, const char *name, const char *detail,
                      int64_t value)
{
    (void)arg;
    (void)value;
    fail_msg("there is a series %s %s", name, detail);
}

static void nothing_is_measured_without_metrics_or_a_meter(void **state)
{
    const struct metrics_histogram histogram = {.sum_us = 1};
    struct meter_account account = {.awaits_since = 0};
    struct meter meter = {.account = &account};
    struct notes *notes = notes_new(NULL, &(struct telemetry){NULL, NULL});
    struct exposition e = {.count = 0};

    (void)state;
    metrics_add(NULL, METRIC_RELOADS, "", "", 1);
    metrics_merge(NULL, METRIC_HTTP_DURATION, "", &histogram);
    metrics_time(NULL, METRIC_HTTP_DURATION, "", 1);
    metrics_each(NULL, METRIC_RELOADS, no_series, NULL);
    metrics_expose(NULL, &e);
    assert_int_equal(e.count, 0);
    assert_null(meter_switch(NULL, &account));
    assert_null(meter_assign(NULL, &account));
    assert_int_equal(meter_enter(NULL, METER_LUA), METER_LUA);
    assert_ptr_equal(meter_assign(&meter, NULL), &account);
    assert_ptr_equal(meter_switch(&meter, NULL), &account);
    assert_null(meter.account);
    notes_add(notes, NOTE_LONG_CHAIN, "a", "b", "c");
    assert_int_equal(notes->count, 1);
    notes_free(notes);
}

static void a_span_needs_a_tracer_but_no_metrics_or_error(void **state)
{
    struct tracer *tracer;
    struct span span;

    (void)state;
    assert_false(span_begin(&span, NULL, SPAN_SERVER, TEXT_NONE));
    assert_false(span_continue(&span, NULL, SPAN_SERVER, TEXT_NONE));
    /* The port is invalid, so the export fails without a connection. */
    setenv("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:65536", 1);
    tracer = tracer_open(&(struct log){.out = NULL}, NULL);
    assert_true(span_begin(&span, tracer, SPAN_SERVER, TEXT_NONE));
    span_end(&span, "GET", "/", NULL);
    assert_null(span.tracer);
    tracer_close(tracer);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_error_needs_no_diag),
        cmocka_unit_test(null_is_empty_memory),
        cmocka_unit_test(no_clock_has_no_offset),
        cmocka_unit_test(a_missing_value_is_written_as_null_or_empty),
        cmocka_unit_test(a_shape_needs_no_value),
        cmocka_unit_test(no_list_has_no_secrets),
        cmocka_unit_test(callbacks_and_their_arguments_are_optional),
        cmocka_unit_test(a_line_needs_no_log_and_no_subject),
        cmocka_unit_test(nothing_is_measured_without_metrics_or_a_meter),
        cmocka_unit_test(a_span_needs_a_tracer_but_no_metrics_or_error),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
