/* Samples the call stacks of an unchanged, dynamically linked solver every millisecond, and appends them to a descriptor.
 * Loaded by LD_PRELOAD; build.rs compiles it into our program. */

#define _GNU_SOURCE
#include <errno.h>
#include <limits.h>
#include <link.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

#include "stacks.h"

enum { SAMPLES = 197 };

static int open_samples(void) { return SAMPLES; }

__attribute__((constructor)) static void begin(void) {
  load_unwinder();
  /* The list of files shows that the library is loaded, even if no sample follows. */
  begin_samples();
  has_worked();

  struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SAMPLE};
  struct itimerspec interval = {{0, INTERVAL_NANOSECONDS}, {0, INTERVAL_NANOSECONDS}};
  timer_t timer;
  if (!handle_samples() && !timer_create(CLOCK_MONOTONIC, &event, &timer)) timer_settime(timer, 0, &interval, NULL);
}
