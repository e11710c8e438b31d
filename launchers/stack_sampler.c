/* Samples the call stacks of an unchanged, dynamically linked solver. Loaded by LD_PRELOAD; build.rs compiles it into our program.
 *
 * It appends lines to a descriptor. "F number path" names a loaded file. "S number:address ..." is one stack, the innermost
 * frame first, with hexadecimal addresses as the file's symbol table has them. src/defects/explain/sampler.rs reads them. */

#define _GNU_SOURCE
#include <errno.h>
#include <execinfo.h>
#include <limits.h>
#include <link.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

enum { SAMPLES = 197, INTERVAL_NANOSECONDS = 1000000, MOST_FRAMES = 512, MOST_SEGMENTS = 256, MOST_SAMPLES = 5000 };
/* The handler and the kernel's return from it. */
enum { OWN_FRAMES = 2 };

static struct segment {
  uintptr_t start, end, base;
} segments[MOST_SEGMENTS];
static int segment_count, sample_count;
static char line[MOST_FRAMES * 40 + PATH_MAX];
static atomic_flag is_sampling = ATOMIC_FLAG_INIT;

/* A wrapper script and its solver write to one descriptor, so numbers contain the process. */
static long number_of(int segment) { return (long)getpid() * MOST_SEGMENTS + segment; }

static void write_line(int length) {
  if (length >= (int)sizeof line || write(SAMPLES, line, (size_t)length) != length) sample_count = MOST_SAMPLES;
}

static int segment_at(uintptr_t address) {
  for (int i = 0; i < segment_count; i++)
    if (segments[i].start <= address && address < segments[i].end) return i;
  return -1;
}

static int add_segments(struct dl_phdr_info *file, size_t size, void *unused) {
  (void)size, (void)unused;
  for (int i = 0; i < file->dlpi_phnum && segment_count < MOST_SEGMENTS; i++) {
    const ElfW(Phdr) *header = &file->dlpi_phdr[i];
    uintptr_t start = file->dlpi_addr + header->p_vaddr;
    if (header->p_type != PT_LOAD || !(header->p_flags & PF_X) || segment_at(start) >= 0) continue;
    static char program[PATH_MAX];
    if (!*file->dlpi_name && readlink("/proc/self/exe", program, sizeof program - 1) < 0) continue;
    write_line(snprintf(line, sizeof line, "F %ld %s\n", number_of(segment_count), *file->dlpi_name ? file->dlpi_name : program));
    segments[segment_count++] = (struct segment){start, start + header->p_memsz, file->dlpi_addr};
  }
  return 0;
}

/* The timer runs by the clock, because timers of CPU time tick only every 4 ms. A thread that has waited gives no sample. */
static int has_worked(void) {
  static int64_t before;
  struct timespec time;
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  int64_t now = time.tv_sec * (int64_t)1000000000 + time.tv_nsec, worked = now - before;
  before = now;
  return worked > INTERVAL_NANOSECONDS / 4;
}

static void sample(int signal) {
  (void)signal;
  if (atomic_flag_test_and_set(&is_sampling)) return;
  int error = errno;
  if (sample_count < MOST_SAMPLES && has_worked()) {
    sample_count++;
    static void *frames[MOST_FRAMES];
    int count = backtrace(frames, MOST_FRAMES);
    for (int i = OWN_FRAMES; i < count; i++)
      if (segment_at((uintptr_t)frames[i]) < 0) dl_iterate_phdr(add_segments, NULL);
    int length = sprintf(line, "S");
    for (int i = OWN_FRAMES; i < count; i++) {
      /* A return address may be the first byte behind its function. */
      uintptr_t address = (uintptr_t)frames[i] - (i > OWN_FRAMES);
      int segment = segment_at(address);
      if (segment >= 0) length += sprintf(line + length, " %ld:%lx", number_of(segment), (unsigned long)(address - segments[segment].base));
    }
    line[length] = '\n';
    write_line(length + 1);
  }
  errno = error;
  atomic_flag_clear(&is_sampling);
}

__attribute__((constructor)) static void begin(void) {
  /* The first call loads the unwinder, which a signal handler must not do. */
  void *frame;
  backtrace(&frame, 1);
  dl_iterate_phdr(add_segments, NULL);
  has_worked();
  /* SIGURG is ignored by default, so one that is pending at an exec ends no process. */
  struct sigaction action = {.sa_handler = sample, .sa_flags = SA_RESTART};
  struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGURG};
  struct itimerspec interval = {{0, INTERVAL_NANOSECONDS}, {0, INTERVAL_NANOSECONDS}};
  timer_t timer;
  if (!sigaction(SIGURG, &action, NULL) && !timer_create(CLOCK_MONOTONIC, &event, &timer)) timer_settime(timer, 0, &interval, NULL);
}
