/* Any bytes as a header, metadata and OTEL_* pairs must yield valid JSON. */
#undef NDEBUG
#include "base/json.h"
#include "base/telemetry/traceparent.h"
#include "base/telemetry/tracer_settings.h"

#include <assert.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct text input = {(const char *)data, size};
    const struct text parent = TEXT_LITERAL(
        "00-1234567890abcdef1234567890abcdef-1234567890abcdef-01");
    struct arena arena = ARENA_EMPTY;
    struct buffer variable = BUFFER_EMPTY;
    struct text result = traceparent_set(input, parent, INT64_MAX, &arena);
    struct tracer_settings settings;
    char text[TRACEPARENT_SIZE];
    struct diag diag;

    assert(traceparent_same_metadata(input, result));
    assert(result.data == input.data ||
           text_equal(traceparent_get(result, text), parent));
    result = traceparent_set(TEXT_NONE, input, INT64_MAX, &arena);
    assert(traceparent_valid(input) ==
           (traceparent_get(result, text).data != NULL));
    arena_free(&arena);

    /* putenv, because setenv keeps a copy of every value. */
    buffer_append_string(&variable, "OTEL_RESOURCE_ATTRIBUTES=");
    buffer_append_text(&variable, input);
    putenv(variable.data);
    setenv("OTEL_EXPORTER_OTLP_ENDPOINT", "http://", 1);
    if (tracer_settings_read(&settings, &diag) == STATUS_OK)
        assert(json_check(buffer_text(&settings.resource), NULL, NULL) ==
               STATUS_OK);
    tracer_settings_free(&settings);
    unsetenv("OTEL_RESOURCE_ATTRIBUTES");
    buffer_free(&variable);
    return 0;
}
