/*
 * Source chunk -- consecutive rows of a source, read with one query per table.
 * The pages of all consumers are cut from chunks.
 */
#ifndef HOST_STORE_SOURCE_SOURCE_CHUNK_H
#define HOST_STORE_SOURCE_SOURCE_CHUNK_H

#include "store/source/source_inspect.h"
#include "store/source/source_row.h"
#include "store/topic/event_page.h"

/** The rows to read. The lists and the key only save work: a chunk may hold
 * other rows too. */
struct source_request {
    struct event_range range;
    const struct text *types; /* if empty, all types */
    size_t ntypes;
    struct text key; /* if .data is NULL, all keys */
    bool counting;   /* payloads are not needed */
    bool any_order;  /* a row that is out of order gets no flaw */
    bool rechecks;   /* the chunk is read for its doubts */
    /* From this position on, chunks must show their gaps. 0: never. */
    int64_t gaps_from;
    /* Only chunk.total is needed. If the database cannot filter the types,
     * chunk.through stays at the start of the range. */
    bool totals;
    /* If `nholes` is not 0, only positions in these holes are read. They are in
     * descending order of their first position. */
    const struct event_hole *holes;
    size_t nholes;
};

/** A row's place in its stream, as stored. */
struct source_turn {
    uint64_t stream;  /* a digest */
    int64_t sequence; /* negative: unknown */
    size_t part;      /* the row's table */
};

struct source_entry {
    struct source_turn turn;
    struct message message; /* has only its position if `row` is set */
    /* The unmapped row, if the source has `map`. `map` runs when a page is
     * built from the chunk. */
    struct source_row *row;
    bool is_event;
};

struct source_chunk {
    struct arena arena;
    struct source_entry *entries; /* by position */
    size_t count, capacity;
    int64_t through; /* the chunk has all wanted rows up to this position */
    int64_t start;   /* the source's start after the rows were read */
    bool shows_gaps; /* a position without an entry has no row */
    struct source_doubts doubts;
    int64_t total; /* rows of the requested types, up to the limit per table */
};

/** Fills an empty chunk. CONFIG if two rows have the same position. */
enum status source_chunk_read(struct source_table *table,
                              const struct source_request *request,
                              int partitions, struct source_chunk *chunk,
                              struct diag *diag) MUST_CHECK;

/** Fills an empty chunk with the positions of the rows in request->holes. */
enum status source_chunk_probe(struct source_table *table,
                               const struct source_request *request,
                               struct source_chunk *chunk,
                               struct diag *diag) MUST_CHECK;

void source_chunk_free(struct source_chunk *chunk);

#endif
