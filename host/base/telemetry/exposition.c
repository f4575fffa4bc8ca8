#include "base/telemetry/exposition.h"

#include "base/memory.h"

#include <inttypes.h>

struct exposition_family {
    const char *name;
    struct buffer text;
};

void exposition_metric(struct exposition *e, const char *name, const char *type,
                       const char *help)
{
    for (e->current = 0; e->current < e->count; e->current++)
        if (strcmp(e->families[e->current].name, name) == 0)
            return;
    e->families = mem_grow(e->families, ++e->count, sizeof(*e->families));
    e->families[e->current] = (struct exposition_family){.name = name};
    buffer_printf(&e->families[e->current].text,
                  "# HELP moontide_%s %s.\n# TYPE moontide_%s %s\n", name, help,
                  name, type);
}

static void escape(struct buffer *out, const char *value)
{
    /* Prometheus rejects the whole scrape if one label is not UTF-8. */
    bool valid = text_utf8_valid(text_of(value));

    for (; *value != '\0'; value++)
        if (*value == '\n')
            buffer_append_string(out, "\\n");
        else if (*value == '"' || *value == '\\')
            buffer_printf(out, "\\%c", *value);
        else if (!valid && (unsigned char)*value >= 0x80)
            buffer_printf(out, "%%%02X", (unsigned char)*value);
        else
            buffer_append_char(out, *value);
}

void exposition_set_labels(struct exposition *e, const char *const *pairs)
{
    buffer_clear(&e->labels);
    for (size_t i = 0; pairs[i] != NULL; i += 2) {
        buffer_printf(&e->labels, "%c%s=\"", i == 0 ? '{' : ',', pairs[i]);
        escape(&e->labels, pairs[i + 1]);
        buffer_append_string(&e->labels, pairs[i + 2] != NULL ? "\"" : "\"}");
    }
}

static struct buffer *begin_sample(struct exposition *e, const char *suffix)
{
    struct exposition_family *family = &e->families[e->current];

    buffer_printf(&family->text, "moontide_%s%s%s ", family->name, suffix,
                  buffer_text(&e->labels).data);
    return &family->text;
}

void exposition_integer(struct exposition *e, const char *suffix, int64_t value)
{
    buffer_printf(begin_sample(e, suffix), "%" PRId64 "\n", value);
}

void exposition_millionths(struct exposition *e, const char *suffix,
                           int64_t value)
{
    if (value < 0)
        value = 0;
    buffer_printf(begin_sample(e, suffix), "%" PRId64 ".%06" PRId64 "\n",
                  value / 1000000, value % 1000000);
}

void exposition_gauge(struct exposition *e, const char *name, int64_t value,
                      const char *help)
{
    exposition_metric(e, name, "gauge", help);
    exposition_integer(e, "", value);
}

void exposition_fraction(struct exposition *e, const char *name,
                         int64_t millionths, const char *help)
{
    exposition_metric(e, name, "gauge", help);
    exposition_millionths(e, "", millionths);
}

void exposition_finish(struct exposition *e, struct buffer *out)
{
    for (size_t i = 0; i < e->count; i++) {
        buffer_append_text(out, buffer_text(&e->families[i].text));
        buffer_free(&e->families[i].text);
    }
    mem_free(e->families);
    buffer_free(&e->labels);
}
