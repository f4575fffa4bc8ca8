/*
 * Topic parts -- the internals of an open topic. Only this folder includes it.
 */
#ifndef HOST_STORE_TOPIC_TOPIC_PARTS_H
#define HOST_STORE_TOPIC_TOPIC_PARTS_H

#include "base/arena.h"
#include "base/buffer.h"
#include "base/map.h"
#include "driver/db/catalog.h"
#include "store/schema/names.h"
#include "store/topic/mark_follow.h"
#include "store/topic/message.h"
#include "store/topic/topic.h"

struct topic_external; /* store/topic/topic_external.h */

/** One table that holds messages, with the statements filled for it. */
struct topic_table {
    char name[TABLE_NAME_MAX + 1];
    /* Placeholder values for this table. */
    struct catalog_name fill[TABLE_COUNT + 1];
    struct db_table rows; /* every column; the id is the key */
    struct db_sql count;
    struct db_sql census;
    struct db_sql census_rows;
    struct buffer count_text;
    struct buffer census_text;
    struct buffer census_rows_text;
    struct db_sql firsts; /* built on first use */
    struct buffer firsts_text;
    bool keys_checked; /* the first append checks the unique keys */
};

/** The columns of struct topic_table.rows, in order: the common ones, then
 * those of the event store or of the capture topic. */
enum topic_column {
    TOPIC_ID,
    TOPIC_TYPE,
    TOPIC_REVISION,
    TOPIC_PAYLOAD,
    TOPIC_METADATA,
    TOPIC_OCCURRED_AT,
    TOPIC_PARTITION,
    TOPIC_POSITION,
    TOPIC_COLUMNS,
    EVENT_AGGREGATE_TYPE = TOPIC_COLUMNS,
    EVENT_AGGREGATE_ID,
    EVENT_SEQUENCE,
    EVENT_COLUMNS,
    CAPTURE_KEY = TOPIC_COLUMNS,
    CAPTURE_COLUMNS
};

/** The result columns of the page and stream statements. */
enum page_column {
    PAGE_POSITION,
    PAGE_ID,
    PAGE_AGGREGATE_TYPE,
    PAGE_KEY,
    PAGE_SEQUENCE,
    PAGE_TYPE,
    PAGE_REVISION,
    PAGE_PAYLOAD,
    PAGE_METADATA,
    PAGE_OCCURRED_AT,
    PAGE_PARTITION,
    PAGE_START,             /* for a topic with retention */
    PAGE_DEPTH = PAGE_START /* cascade depth, for a shared table */
};

/** The page statement for one set of tables. It is built on first use and kept
 * until the topic closes. */
struct topic_page_sql {
    struct topic_page_sql *next;
    enum sql_statement statement;
    bool *wanted; /* by table index */
    struct buffer text;
    struct db_sql sql;
};

/** Which table and statements a kind of topic has. */
struct topic_kind {
    const char *name;
    enum table_id table;
    enum table_id positions; /* sequence or counter */
    const struct db_column *columns;
    size_t ncolumns;
    /* The topic has retention, and its pages include the topic's start. */
    bool deletes;
    /* Several topics share the table: statements take a label, and pages
     * include the cascade depth. */
    bool shared;
    /* Keys are indexed by aggregate type and sequence, not by position. */
    bool streams;
    enum sql_statement page;
    enum sql_statement page_key;
    enum sql_statement count;
    enum sql_statement census;
    enum sql_statement census_rows;
};

struct topic {
    const struct topic_kind *kind;
    const char *name;  /* the kind's name, if the kind has one topic */
    const char *label; /* identifies its rows in a shared table */
    char *dialect;
    int partitions;
    bool mark_checked; /* the first append checks the mark */
    struct mark_follow follow;
    struct topic_table *tables; /* [0] is the shared table */
    size_t ntables;
    struct map own; /* aggregate type -> index of its own table */
    struct buffer positions_text;
    struct db_sql positions; /* draws positions */
    struct topic_page_sql *pages;
    struct arena scratch; /* scratch space for one append call */
    struct map scratch_ids;
    /* An external topic has only a kind, a name and these two fields. */
    const struct topic_external *external;
    void *external_self;
};

/** Fills the statements for the topic's tables. The tables' names must be set,
 * and for a shared table also the topic's name and label. */
enum status topic_open(struct topic *topic, const struct topic_kind *kind,
                       const char *dialect, const struct names *names,
                       int partitions, struct diag *diag) MUST_CHECK;
/** Closes the topic. Also call it after a failed topic_open. */
void topic_close(struct topic *topic);

/** Makes room for `count` tables and adds the shared one. Tables are never
 * moved: statements point into them. */
void topic_add_tables(struct topic *topic, const struct topic_kind *kind,
                      const struct names *names, size_t count);

/** Returns the index of the aggregate type's own table, or else of the shared
 * one. */
size_t topic_table_of(const struct topic *topic, struct text aggregate_type);

/** Fills a statement for one table and appends it to `out`. */
enum status topic_fill(const struct topic *topic, size_t table,
                       enum sql_statement statement, struct buffer *out,
                       struct diag *diag) MUST_CHECK;

/** Copies a row of a page or stream statement. The message's texts share one
 * arena allocation. */
void topic_message_copy(struct arena *arena, struct db_rows *rows,
                        struct message *message);

/** Like topic_fill, but also makes a statement that lives as long as `text`. */
enum status topic_statement(const struct topic *topic, size_t table,
                            enum sql_statement statement, struct buffer *text,
                            struct db_sql *sql, struct diag *diag) MUST_CHECK;

#endif
