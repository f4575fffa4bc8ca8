/*
 * Sealed -- the clock, the random numbers and the database of an input, so that
 * the input alone determines its run. This file defines every function of
 * base/system.c and driver/db/driver_list.c, so the linker leaves those out.
 */
#ifndef SPEC_FUZZ_APPLICATION_SEALED_H
#define SPEC_FUZZ_APPLICATION_SEALED_H

#include "base/clock.h"
#include "base/system.h"
#include "driver/db/driver_list.h"
#include "driver/db/sqlite/sqlite.h"
#include "heap.h"

#define WALL_START     (INT64_C(1800000000) * CLOCK_SECOND)
#define JULIAN_1970_MS INT64_C(210866760000000)
#define DATABASE_BYTES (64 << 20)

/** A host and its database in memory, as they were before the first event. */
struct sealed_image {
    struct heap_image heap;
    /* The connection is not restored, so that statements stay prepared. */
    struct db_session *session;
    unsigned char *file;
    struct buffer content; /* of the file */
    int64_t now, round_trips;
    uint64_t random;
};

static struct {
    int64_t now;
    uint64_t random;
    struct sealed_image *image;
} sealed;

/** This is SplitMix64. */
static uint64_t next_random(uint64_t *state)
{
    uint64_t z = *state += UINT64_C(0x9E3779B97F4A7C15);

    z = (z ^ (z >> 30)) * UINT64_C(0xBF58476D1CE4E5B9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94D049BB133111EB);
    return z ^ (z >> 31);
}

int64_t system_time(enum system_clock clock)
{
    return clock == SYSTEM_THREAD_CPU ? 0 : WALL_START + sealed.now;
}

void system_sleep(int64_t us)
{
    sealed.now += us;
}

void system_random(void *bytes, size_t size)
{
    for (size_t i = 0; i < size; i++)
        ((uint8_t *)bytes)[i] = (uint8_t)next_random(&sealed.random);
}

bool system_try_random(void *bytes, size_t size)
{
    system_random(bytes, size);
    return true;
}

int system_process_id(void)
{
    return 1;
}

uintptr_t system_stack_end(void)
{
    return 0;
}

static int sealed_time(sqlite3_vfs *vfs, sqlite3_int64 *julian_ms)
{
    (void)vfs;
    *julian_ms = JULIAN_1970_MS + system_time(SYSTEM_WALL) / 1000;
    return SQLITE_OK;
}

static int sealed_randomness(sqlite3_vfs *vfs, int size, char *bytes)
{
    (void)vfs;
    system_random(bytes, (size_t)size);
    return size;
}

static enum status sealed_connect(const struct db_options *options,
                                  struct db_session **session,
                                  struct diag *diag)
{
    struct sealed_image *image = sealed.image;

    if (image->session != NULL)
        fault("the host opens a second connection");
    heap.records = false;
    must(db_sqlite_driver.connect(options, &image->session, diag), diag);
    heap.records = true;
    image->file = calloc(1, DATABASE_BYTES);
    if (sqlite3_deserialize(image->session->handle, "main", image->file, 0,
                            DATABASE_BYTES, 0) != SQLITE_OK)
        fault("SQLite cannot use a database in memory");
    *session = image->session;
    return STATUS_OK;
}

static void sealed_disconnect(struct db_session *session)
{
    if (session->in_transaction)
        fault("a transaction was left open");
}

const struct db_driver *driver_list_find(const char *url)
{
    static struct db_driver driver;

    (void)url;
    driver = db_sqlite_driver;
    driver.connect = sealed_connect;
    driver.disconnect = sealed_disconnect;
    return &driver;
}

/** The image will have the host that is opened next. */
static void sealed_begin(struct sealed_image *image)
{
    sqlite3_vfs *vfs = sqlite3_vfs_find(NULL);

    vfs->xCurrentTimeInt64 = sealed_time;
    vfs->xRandomness = sealed_randomness;
    sealed.image = image;
    heap.records = true;
}

static void sealed_save(void)
{
    struct sealed_image *image = sealed.image;
    sqlite3_int64 size;

    /* No block of the connection may be part of the image. */
    sqlite_cache_clear(image->session);
    buffer_free(&image->session->text);
    buffer_free(&image->session->arrays);
    heap_save(&image->heap);
    (void)sqlite3_serialize(image->session->handle, "main", &size,
                            SQLITE_SERIALIZE_NOCOPY);
    buffer_append(&image->content, image->file, (size_t)size);
    image->now = sealed.now;
    image->random = sealed.random;
    image->round_trips = image->session->round_trips;
}

static void sealed_restore(struct sealed_image *image)
{
    heap_restore(&image->heap);
    /* SQLite sees another change counter, and drops its cached pages. */
    memcpy(image->file, image->content.data, image->content.len);
    image->session->round_trips = image->round_trips;
    sealed.image = image;
    sealed.now = image->now;
    sealed.random = image->random;
    sqlite3_randomness(0, NULL); /* makes it ask for a new seed */
}

#endif
