/*
 * Pool -- the threads that run the tasks of requests. Only the server's thread
 * calls these functions.
 */
#ifndef HOST_FRONT_HTTP_POOL_H
#define HOST_FRONT_HTTP_POOL_H

#include "front/http/request.h"
#include "front/http/session.h"

struct admin_pool;

/**
 * Signals the eventfd `done_fd` when requests are answered. Call
 * admin_pool_close even after a failure.
 */
enum status admin_pool_open(const struct admin_options *options,
                            struct admin_followers *followers, int done_fd,
                            struct admin_pool **pool,
                            struct diag *diag) MUST_CHECK;
/** Queues a request; it starts after the next admin_pool_wake at the latest. */
void admin_pool_submit(struct admin_pool *pool, struct admin_request *request);
void admin_pool_wake(struct admin_pool *pool);
/** Answers the queued queries that are abandoned or have waited too long. */
void admin_pool_sweep_queries(struct admin_pool *pool, int64_t now);
/** Answers the last queued query with 503. False if none is queued. */
bool admin_pool_shed_query(struct admin_pool *pool);
/** The shared connections, or NULL. They close with the pool. */
struct admin_connections *admin_pool_connections(struct admin_pool *pool);
/** The number of requests that wait for a lock. */
int admin_pool_locked(const struct admin_pool *pool);
/** Takes the answered requests, linked by `next`. */
struct admin_request *admin_pool_take(struct admin_pool *pool);
/** Whether a script has exceeded limits.time and cannot be interrupted. */
bool admin_pool_is_hung(struct admin_pool *pool);
/** Begins the shutdown: queued requests still run, and postponed requests get
 * 503. */
void admin_pool_drain(struct admin_pool *pool);
/** Closes the pool. All requests must have been taken with admin_pool_take. */
void admin_pool_close(struct admin_pool *pool);

#endif
