#include "driver/net/connector_settings.h"

#include "driver/net/webhook.h"

struct connector_broker *
connector_settings_broker(const struct connector_settings *settings,
                          const char *name)
{
    for (size_t i = 0; i < settings->broker_count; i++)
        if (strcmp(settings->brokers[i].name, name) == 0)
            return &settings->brokers[i];
    return NULL;
}

enum status connector_settings_secret(const struct connector_settings *settings,
                                      const char *name, const char *signature,
                                      const char **secret, struct diag *diag)
{
    for (size_t i = 0; i < settings->secret_count; i++) {
        if (strcmp(settings->secrets[i].name, name) != 0)
            continue;
        *secret = settings->secrets[i].value;
        if (webhook_check_secret(webhook_scheme(signature), *secret, diag) !=
            STATUS_OK)
            return diag_wrap(diag, "secrets.%s", name);
        return STATUS_OK;
    }
    if (strncmp(name, "whsec_", 6) == 0)
        return diag_set(diag, STATUS_CONFIG,
                        "secret must name an entry of `secrets`; move the "
                        "value to the configuration");
    return diag_set(diag, STATUS_CONFIG,
                    "secrets.%s is not set; add it to the configuration, and "
                    "check its environment variable",
                    name);
}
