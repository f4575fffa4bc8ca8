/*
 * Write order -- merges a batch's row writes with its buffered commands, so
 * that each call takes its locks in its own order. An application that locks in
 * the handler's order then cannot deadlock with it.
 *
 * Rows keep their order, and so do commands. The writes of different calls may
 * overtake each other, which keeps the runs long.
 *
 * Example: three calls each dispatch and then upsert. The three commands are
 * appended first, and the three rows follow: two statements. If each call also
 * dispatched after its upsert, the runs would be C, R, CC, R, CC, R, C.
 */
#ifndef HOST_MODEL_SQL_WRITE_ORDER_H
#define HOST_MODEL_SQL_WRITE_ORDER_H

#include <stdbool.h>
#include <stddef.h>

enum write_kind { WRITE_NONE, WRITE_ROW, WRITE_COMMAND };

/** A number of rows and of commands, each counted from the first one. */
struct write_point {
    size_t rows, commands;
};

/** Starts as zero. */
struct write_order {
    struct write_switch *switches;
    size_t count, capacity;
    size_t met;           /* the switches before this index are satisfied */
    size_t call_first;    /* the running call's first switch */
    enum write_kind last; /* of the running call */
};

void write_order_free(struct write_order *order);
/** Call it when everything was written or discarded. */
void write_order_clear(struct write_order *order);

void write_order_call_begin(struct write_order *order);
void write_order_call_undo(struct write_order *order);
/** Notes a write of the running call. `added` includes that write. */
void write_order_add(struct write_order *order, enum write_kind kind,
                     struct write_point added);

/** Returns the end of the next run, which has only rows or only commands. `end`
 * is the start of the running call or includes all writes, and it has more rows
 * than `written`. */
struct write_point write_order_next(struct write_order *order,
                                    struct write_point written,
                                    struct write_point end);

#endif
