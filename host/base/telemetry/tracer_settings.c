#include "base/telemetry/tracer_settings.h"

#include "base/arena.h"
#include "base/telemetry/otlp.h"

#include <ctype.h>
#include <stdlib.h>
#include <strings.h>
#include <unistd.h>

/* The name of an exporter's environment variable. The variable specific to
 * traces takes precedence over the general one. */
#define EXPORTER(name)                                                         \
    (variable("OTEL_EXPORTER_OTLP_TRACES_" name, NULL) != NULL                 \
         ? "OTEL_EXPORTER_OTLP_TRACES_" name                                   \
         : "OTEL_EXPORTER_OTLP_" name)

struct pairs {
    struct arena arena;
    struct pair {
        const char *name, *value;
    } * items;
    size_t count;
};

static const char *variable(const char *name, const char *fallback)
{
    const char *value = getenv(name);

    return value != NULL && value[0] != '\0' ? value : fallback;
}

static bool expect(bool ok, const char *name, const char *what,
                   struct diag *diag)
{
    if (!ok)
        diag_set(diag, STATUS_CONFIG, "%s must be %s", name, what);
    return ok;
}

static bool read_number(const char *name, const char *fallback, int min,
                        int max, double *out, struct diag *diag)
{
    char *end;

    *out = strtod(variable(name, fallback), &end);
    if (*end == '\0' && *out >= min && *out <= max)
        return true;
    diag_set(diag, STATUS_CONFIG, "%s must be a number from %d to %d", name,
             min, max);
    return false;
}

/* Trims and percent-decodes a value. Returns NULL if the result has a control
 * character. */
static const char *decode(const char *from, const char *to, struct arena *arena)
{
    const char *result;
    char *plain;
    int len = 0;

    while (from < to && isblank((unsigned char)*from))
        from++;
    while (from < to && isblank((unsigned char)to[-1]))
        to--;
    if (from == to)
        return "";
    plain = curl_easy_unescape(NULL, from, (int)(to - from), &len);
    if (plain == NULL)
        return NULL;
    result = arena_string(arena, text_of(plain));
    for (int i = 0; i < len; i++)
        if (iscntrl((unsigned char)plain[i]))
            result = NULL;
    curl_free(plain);
    return result;
}

static void put(struct pairs *pairs, const char *name, const char *value)
{
    size_t i = 0;

    while (i < pairs->count && strcmp(pairs->items[i].name, name) != 0)
        i++;
    if (i == pairs->count)
        pairs->items = arena_grow(&pairs->arena, pairs->items, pairs->count++,
                                  sizeof(*pairs->items));
    pairs->items[i] = (struct pair){name, value};
}

static bool read_pairs(const char *name, struct pairs *pairs, struct diag *diag)
{
    const char *at = variable(name, "");

    while (*(at += strspn(at, ", \t")) != '\0') {
        const char *equals = at + strcspn(at, "=,"), *end = strchrnul(at, ',');
        const char *key = decode(at, equals, &pairs->arena);
        const char *value = equals < end
                                ? decode(equals + 1, end, &pairs->arena)
                                : NULL;

        if (key == NULL || key[0] == '\0' || value == NULL)
            return expect(
                false, name,
                "a list of key=value pairs without control characters", diag);
        put(pairs, key, value);
        at = end;
    }
    return true;
}

static bool read_headers(struct tracer_settings *s, struct diag *diag)
{
    struct pairs pairs = {.count = 0};
    struct buffer line = BUFFER_EMPTY;
    bool ok = read_pairs(EXPORTER("HEADERS"), &pairs, diag);

    put(&pairs, "Content-Type", "application/json");
    put(&pairs, "Expect", ""); /* stops libcurl from waiting for 100 Continue */
    for (size_t i = 0; i < pairs.count; i++) {
        buffer_clear(&line);
        buffer_printf(&line, "%s: %s", pairs.items[i].name,
                      pairs.items[i].value);
        s->headers = curl_slist_append(s->headers, line.data);
    }
    buffer_free(&line);
    arena_free(&pairs.arena);
    return ok;
}

static bool read_resource(struct tracer_settings *s, struct diag *diag)
{
    const char *service = variable("OTEL_SERVICE_NAME", NULL);
    struct pairs pairs = {.count = 0};
    char host[256] = "";
    bool ok;

    (void)gethostname(host, sizeof(host) - 1);
    put(&pairs, "service.name", "moontide");
    put(&pairs, "host.name", host);
    ok = read_pairs("OTEL_RESOURCE_ATTRIBUTES", &pairs, diag);
    if (service != NULL)
        put(&pairs, "service.name", service);
    buffer_append_char(&s->resource, '[');
    for (size_t i = 0; i < pairs.count; i++)
        otlp_text_attribute(&s->resource, pairs.items[i].name,
                            text_of(pairs.items[i].value));
    buffer_append_char(&s->resource, ']');
    arena_free(&pairs.arena);
    return ok;
}

static bool read_sampler(struct tracer_settings *s, struct diag *diag)
{
    const char *name = variable("OTEL_TRACES_SAMPLER", "parentbased_always_on");
    const char prefix[] = "parentbased_";

    s->follows_parent = strncasecmp(name, prefix, strlen(prefix)) == 0;
    if (s->follows_parent)
        name += strlen(prefix);
    if (strcasecmp(name, "traceidratio") == 0)
        return read_number("OTEL_TRACES_SAMPLER_ARG", "1", 0, 1, &s->ratio,
                           diag);
    s->ratio = strcasecmp(name, "always_on") == 0;
    return expect(
        s->ratio > 0 || strcasecmp(name, "always_off") == 0,
        "OTEL_TRACES_SAMPLER",
        "always_on, always_off or traceidratio, with or without parentbased_",
        diag);
}

enum status tracer_settings_read(struct tracer_settings *s, struct diag *diag)
{
    const char *endpoint = EXPORTER("ENDPOINT"),
               *protocol = EXPORTER("PROTOCOL");
    const char *url = variable(endpoint, NULL);
    bool ok;

    *s = (struct tracer_settings){
        .ca = variable(EXPORTER("CERTIFICATE"), NULL),
        .certificate = variable(EXPORTER("CLIENT_CERTIFICATE"), NULL),
        .key = variable(EXPORTER("CLIENT_KEY"), NULL),
    };
    if (url == NULL ||
        strcasecmp(variable("OTEL_SDK_DISABLED", ""), "true") == 0 ||
        strcasestr(variable("OTEL_TRACES_EXPORTER", "otlp"), "otlp") == NULL)
        return STATUS_OK;
    buffer_append_string(&s->url, url);
    if (strstr(endpoint, "TRACES") == NULL)
        buffer_append_string(
            &s->url, url[strlen(url) - 1] == '/' ? "v1/traces" : "/v1/traces");
    ok = expect(strncmp(url, "http://", 7) == 0 ||
                    strncmp(url, "https://", 8) == 0,
                endpoint, "an http:// or https:// URL", diag) &&
         expect(strncmp(variable(protocol, "http/json"), "http/", 5) == 0,
                protocol,
                "http/json; use the collector's HTTP port, usually 4318",
                diag) &&
         read_number(EXPORTER("TIMEOUT"), "10000", 0, 3600000, &s->timeout_ms,
                     diag) &&
         read_number("OTEL_BSP_SCHEDULE_DELAY", "5000", 1, 3600000,
                     &s->delay_ms, diag) &&
         read_number("OTEL_BSP_MAX_QUEUE_SIZE", "2048", 1, 16384,
                     &s->queue_size, diag) &&
         read_sampler(s, diag) && read_headers(s, diag) &&
         read_resource(s, diag);
    return ok ? STATUS_OK : STATUS_CONFIG;
}

void tracer_settings_free(struct tracer_settings *s)
{
    buffer_free(&s->url);
    buffer_free(&s->resource);
    curl_slist_free_all(s->headers);
}
