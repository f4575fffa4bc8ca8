/*
 * Status owner -- which instances hold the partitions of each consumer: one
 * statement for all of them. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_OWNER_H
#define HOST_APP_STATUS_STATUS_OWNER_H

#include "app/status/status_consumer.h"

/** Fills the owners of the consumers in the report; in the caller's
 * transaction. */
enum status status_owners_read(struct status_reading *reading,
                               struct diag *diag) MUST_CHECK;

/** Whether a running consumer has waiting messages and either an owner whose
 * lease has expired, or no owner for several seconds. */
bool status_owner_missing(const struct status_consumer *consumer);

/** Whether a live instance holds one of its leases. */
bool status_owner_lives(const struct status_consumer *consumer);

/** Appends a clause that names the instances which may cause a stall. */
void status_owner_name(const struct status_consumer *consumer,
                       struct buffer *out);

#endif
