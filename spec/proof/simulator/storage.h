/* Storage -- SQLite's view of the system: time, randomness, locks and memory.
 */
#ifndef SPEC_SIMULATOR_STORAGE_H
#define SPEC_SIMULATOR_STORAGE_H

/** Call it before any other use of SQLite. */
void storage_open(void);

#endif
