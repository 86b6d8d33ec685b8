/* The switch that conditions.py puts around each condition of the rules. The variable
 * ZHURNAL_WITHOUT has the number of the condition that is removed. Without that variable, a test
 * program prints which conditions decide something in each of its cases. */
#ifndef TESTS_PLANTS_SWITCH_H
#define TESTS_PLANTS_SWITCH_H

#include "journal/facts/facts.h"

#include <stdbool.h>
#include <stdint.h>

bool switch_is_off(uint32_t number);
/* Returns the value, and notes the condition if its removal would give another one. */
bool switch_note(uint32_t number, bool without, bool value);

#define SWITCH(number, without, condition) \
    (switch_is_off(number) ? (without) : switch_note(number, without, condition))

#define SWITCH_ROLES(number, row)                                 \
    __attribute__((constructor)) static void switch_##row(void)   \
    {                                                             \
        (row).by = switch_is_off(number) ? UINT16_MAX : (row).by; \
    }

/* FOR_EACH_FACT takes its steps by these two. Without its condition, the loop with that number
 * also gives the facts that are no longer in force. */
bool switch_step(uint32_t number, const struct facts *facts, const struct fact **at,
    const struct fact *end, const uint16_t *kinds, size_t count);
bool switch_step_back(uint32_t number, const struct facts *facts, const struct fact **at,
    const struct fact *first, const uint16_t *kinds, size_t count);

/* conditions.py defines the number anew before each loop. This one is for loops in headers. */
#define SWITCH_LOOP          1
#define facts_step(...)      switch_step(SWITCH_LOOP, __VA_ARGS__)
#define facts_step_back(...) switch_step_back(SWITCH_LOOP, __VA_ARGS__)

#endif
