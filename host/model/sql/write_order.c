#include "model/sql/write_order.h"

#include "base/memory.h"

/* A call has changed from one kind of write to the other, between this row and
 * this command. */
struct write_switch {
    size_t row, command;
    enum write_kind first;
};

void write_order_free(struct write_order *order)
{
    mem_free(order->switches);
}

void write_order_clear(struct write_order *order)
{
    order->count = order->met = 0;
    write_order_call_begin(order);
}

void write_order_call_begin(struct write_order *order)
{
    order->call_first = order->count;
    order->last = WRITE_NONE;
}

void write_order_call_undo(struct write_order *order)
{
    order->count = order->call_first;
    if (order->met > order->count)
        order->met = order->count;
    order->last = WRITE_NONE;
}

void write_order_add(struct write_order *order, enum write_kind kind,
                     struct write_point added)
{
    const enum write_kind before = order->last;

    order->last = kind;
    if (before == WRITE_NONE || before == kind)
        return;
    if (order->count == order->capacity) {
        order->capacity = 2 * order->count + 64;
        order->switches = mem_grow(order->switches, order->capacity,
                                   sizeof(*order->switches));
    }
    order->switches[order->count++] = (struct write_switch){
        added.rows - 1, added.commands - 1, before};
}

static bool is_met(const struct write_switch *s, struct write_point written)
{
    return s->first == WRITE_ROW ? s->row < written.rows
                                 : s->command < written.commands;
}

struct write_point write_order_next(struct write_order *order,
                                    struct write_point written,
                                    struct write_point end)
{
    enum write_kind kind = WRITE_NONE;

    while (order->met < order->count &&
           is_met(&order->switches[order->met], written))
        order->met++;
    /* The first open switch selects the kind, and the first open switch that
     * needs the other kind ends the run. */
    for (size_t i = order->met; i < order->count; i++) {
        const struct write_switch *s = &order->switches[i];

        if (s->row >= end.rows)
            break;
        if (is_met(s, written) || s->first == kind)
            continue;
        if (kind != WRITE_NONE) {
            end = (struct write_point){s->row, s->command};
            break;
        }
        kind = s->first;
    }
    return kind == WRITE_COMMAND
               ? (struct write_point){written.rows, end.commands}
               : (struct write_point){end.rows, written.commands};
}
