/*
 * Heap -- saves and restores the memory of an open host, because a start takes
 * much longer than a few events. The product has no globals, so this memory is
 * its whole state. This file defines every function of base/memory.c, so the
 * linker leaves that file out.
 */
#ifndef SPEC_FUZZ_APPLICATION_HEAP_H
#define SPEC_FUZZ_APPLICATION_HEAP_H

#include "base/memory.h"
#include "fault.h"

#include <lauxlib.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>

#if __has_include(<sanitizer/asan_interface.h>)
#include <sanitizer/asan_interface.h>
#else
#define ASAN_POISON_MEMORY_REGION(memory, size)
#define ASAN_UNPOISON_MEMORY_REGION(memory, size)
#endif

/* These functions read the poisoned headers. */
#ifdef __clang__
#define UNCHECKED __attribute__((no_sanitize("address", "coverage")))
#else
#define UNCHECKED __attribute__((no_sanitize("address")))
#endif

/* The header of each allocation. */
struct block {
    struct block *next, **link; /* while it is recorded */
    size_t size;
    enum { BLOCK_PLAIN, BLOCK_RECORDED, BLOCK_SAVED, BLOCK_FREED } state;
};

struct heap_image {
    struct block **blocks;
    size_t count;
    char *bytes;
};

static struct {
    bool records; /* new blocks will be part of the next image */
    struct block *recorded;
} heap;

UNCHECKED static void *heap_take(size_t size)
{
    struct block *block = size < PTRDIFF_MAX ? malloc(sizeof(*block) + size)
                                             : NULL;

    if (block == NULL)
        fault("out of memory");
    block->size = size;
    block->state = heap.records ? BLOCK_RECORDED : BLOCK_PLAIN;
    if (heap.records) {
        block->next = heap.recorded;
        block->link = &heap.recorded;
        if (block->next != NULL)
            block->next->link = &block->next;
        heap.recorded = block;
    }
    ASAN_POISON_MEMORY_REGION(block, sizeof(*block));
    return block + 1;
}

/* A saved block keeps its address, but AddressSanitizer reports its use. */
UNCHECKED void mem_free(void *memory)
{
    struct block *block;

    if (memory == NULL)
        return;
    block = (struct block *)memory - 1;
    if (block->state == BLOCK_FREED)
        fault("a block is freed twice");
    if (block->state == BLOCK_SAVED) {
        block->state = BLOCK_FREED;
        ASAN_POISON_MEMORY_REGION(memory, block->size);
        return;
    }
    if (block->state == BLOCK_RECORDED) {
        *block->link = block->next;
        if (block->next != NULL)
            block->next->link = block->link;
    }
    free(block);
}

UNCHECKED void *mem_alloc(size_t size)
{
    return memset(heap_take(size), 0, size);
}

UNCHECKED void *mem_grow(void *old, size_t count, size_t size)
{
    size_t bytes;
    void *memory = heap_take(
        __builtin_mul_overflow(count, size, &bytes) ? SIZE_MAX : bytes);

    if (old != NULL) {
        const size_t had = ((struct block *)old - 1)->size;

        memcpy(memory, old, had < bytes ? had : bytes);
        mem_free(old);
    }
    return memory;
}

char *mem_copy_text(const char *text, size_t len)
{
    char *copy = mem_alloc(len + 1);

    return len > 0 ? memcpy(copy, text, len) : copy;
}

int mem_check_executable(void)
{
    return 0;
}

UNCHECKED static void *heap_for_lua(void *arg, void *old, size_t had,
                                    size_t size)
{
    (void)arg, (void)had;
    if (size > 0)
        return mem_grow(old, size, 1);
    mem_free(old);
    return NULL;
}

/* LuaJIT's own function would use another allocator. */
lua_State *luaL_newstate(void)
{
    return lua_newstate(heap_for_lua, NULL);
}

/** Ends the recording, and saves the recorded blocks that still exist. */
UNCHECKED static void heap_save(struct heap_image *image)
{
    size_t bytes = 0, count = 0;
    char *at;

    heap.records = false;
    for (struct block *b = heap.recorded; b != NULL; b = b->next, count++)
        bytes += b->size;
    image->blocks = mem_grow(NULL, count, sizeof(struct block *));
    image->bytes = at = mem_alloc(bytes);
    for (struct block *b = heap.recorded; b != NULL; b = b->next) {
        b->state = BLOCK_SAVED;
        image->blocks[image->count++] = b;
        ASAN_UNPOISON_MEMORY_REGION(b + 1, b->size); /* arenas poison parts */
        at = mempcpy(at, b + 1, b->size);
    }
    heap.recorded = NULL;
}

UNCHECKED static void heap_restore(const struct heap_image *image)
{
    const char *at = image->bytes;

    for (size_t i = 0; i < image->count; i++) {
        struct block *b = image->blocks[i];

        b->state = BLOCK_SAVED;
        ASAN_UNPOISON_MEMORY_REGION(b + 1, b->size);
        memcpy(b + 1, at, b->size);
        at += b->size;
    }
}

#endif
