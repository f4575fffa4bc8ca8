/*
 * Connector settings -- reads the keys under `brokers` and `secrets`, whose
 * names the user chooses. Only masked values are recorded for printing.
 */
#ifndef HOST_APP_CONFIG_SETTINGS_CONNECTOR_H
#define HOST_APP_CONFIG_SETTINGS_CONNECTOR_H

#include "app/config/settings.h"
#include "script/vm/table_file.h"

bool settings_connector_has_key(const char *key);

/** CONFIG: the entry has the wrong shape. `where` starts the message. */
enum status settings_connector_take(struct settings *settings,
                                    const struct table_entry *entry,
                                    const char *where,
                                    struct diag *diag) MUST_CHECK;

#endif
