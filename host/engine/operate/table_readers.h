/*
 * Table readers -- protects the consumers of a source (store/source/source.h)
 * when their checkpoints no longer fit the source.
 */
#ifndef HOST_ENGINE_OPERATE_TABLE_READERS_H
#define HOST_ENGINE_OPERATE_TABLE_READERS_H

#include "base/log.h"
#include "engine/operate/operation.h"
#include "store/source/source_declaration.h"

/** Halts every consumer that has read from the restored source, including
 * paused and undeclared ones. Uses a transaction of its own. */
enum status table_readers_halt(const struct operate_env *env, const char *topic,
                               const struct log *log,
                               struct diag *diag) MUST_CHECK;

/** Set only `topic`. The caller frees `arena`. */
struct halted_readers {
    const char *topic;
    struct arena arena;
    struct consumer_name *names; /* type is NULL unless it was halted */
    size_t count;
};

/** Like table_readers_halt, in the operation's transaction. It overwrites the
 * operation's consumer. Call table_readers_log after the commit. */
enum status table_readers_halt_in(struct operation *op,
                                  struct halted_readers *halted,
                                  struct diag *diag) MUST_CHECK;
void table_readers_log(const struct halted_readers *halted,
                       const struct log *log);

/** REFUSED if the consumer is new to `topic` and has read a source that is not
 * declared any more. The source may have been renamed. */
enum status table_readers_check_new(const struct operate_env *env,
                                    const struct consumer_name *name,
                                    const char *topic,
                                    const struct source_declarations *declared,
                                    struct diag *diag) MUST_CHECK;

/** REFUSED if an unread topic among `topics` (NULL-terminated) replaces one
 * that the consumer has read. Only topics that start with `prefix` count. The
 * message lacks its subject. Runs in the caller's transaction. */
enum status table_readers_check_replaced(const struct operate_env *env,
                                         const char *id,
                                         const char *const *topics,
                                         const char *prefix,
                                         struct diag *diag) MUST_CHECK;

#endif
