#include "driver/net/collection.h"

#include "base/module.h"

static const struct collection_module *load(struct diag *diag)
{
    return module_load("mongodb", "libmongoc-1.0-0", diag);
}

enum status collection_open(const struct connector_settings *settings,
                            const struct collection_target *target,
                            struct relay_source *out, struct diag *diag)
{
    const char *name = target->broker != NULL ? target->broker : "mongodb";
    const struct connector_broker *broker = connector_settings_broker(settings,
                                                                      name);
    const struct collection_module *module;

    if (broker == NULL || broker->url == NULL)
        return diag_set(
            diag, STATUS_CONFIG,
            "brokers.%s.url is not set; set it in the configuration, "
            "for example to \"mongodb://localhost/app\"",
            name);
    if (broker->option_count > 0)
        return diag_set(
            diag, STATUS_CONFIG,
            "brokers.%s.options: MongoDB takes its options in the URL", name);
    module = load(diag);
    if (module == NULL)
        return STATUS_CONFIG;
    if (module->open(broker->url, target, out, diag) != STATUS_OK)
        return diag_wrap(diag, "brokers.%s.url", name);
    return STATUS_OK;
}

enum status collection_count(const struct connector_settings *settings,
                             const struct collection_target *target,
                             struct collection_counts *out, struct diag *diag)
{
    const struct collection_module *module = load(diag);
    struct relay_source source = {.ops = NULL};
    enum status status;

    *out = (struct collection_counts){.pending = 0};
    if (module == NULL ||
        collection_open(settings, target, &source, diag) != STATUS_OK ||
        source.ops == NULL)
        return STATUS_CONFIG;
    status = module->count(source.self, out, diag);
    source.ops->close(source.self);
    return status;
}
