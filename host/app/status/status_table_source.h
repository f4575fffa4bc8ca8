/*
 * Status of sources -- the topics of the declared sources. A source that cannot
 * be read is listed as a problem, and the rest of the report is still produced.
 * Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_TABLE_SOURCE_H
#define HOST_APP_STATUS_STATUS_TABLE_SOURCE_H

#include "app/status/status_part.h"

/** Polls the sources and adds them to report->topics. */
enum status status_table_source_read(struct status_reading *reading,
                                     struct diag *diag);

/** Records an error of a source's topic. */
void status_table_source_fail(struct status_report *report, const char *topic,
                              const struct diag *error);

/** Adds the problems and notes about sources. */
void status_table_source_problems(struct status_report *report);

/** Appends the reason and returns true if one of the consumer's sources ends
 * below its checkpoint. */
bool status_table_source_restored(const struct status_report *report,
                                  const struct status_consumer *consumer,
                                  struct buffer *sentence);

#endif
