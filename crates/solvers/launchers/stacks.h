/* Writes a thread's call stack whenever it gets the signal SAMPLE, for stack_sampler.c and fork_server.c.
 *
 * The line "F number path" names a loaded file. "S number:address ..." is one stack, the innermost frame first, with
 * hexadecimal addresses as the file's symbol table has them. src/defects/explain/sampler.rs reads them. */

#include <execinfo.h>
#include <stdatomic.h>

/* It is ignored by default, so it harms no other process, and one that is pending at an exec ends none. */
enum { SAMPLE = SIGURG };
enum { INTERVAL_NANOSECONDS = 1000000, MOST_FRAMES = 512, MOST_SEGMENTS = 256, MOST_SAMPLES = 5000 };
/* The handler and the kernel's return from it. */
enum { OWN_FRAMES = 2 };

/* The including file says where the lines go. */
static int open_samples(void);

static struct segment {
  uintptr_t start, end, base;
} segments[MOST_SEGMENTS];
static int segment_count, sample_count;
/* The descriptor that receives the lines. */
static int samples = -1;
static char line[MOST_FRAMES * 40 + PATH_MAX];
static atomic_flag is_sampling = ATOMIC_FLAG_INIT;

/* A wrapper script and its solver write to one descriptor, so numbers contain the process. */
static long number_of(int segment) { return (long)getpid() * MOST_SEGMENTS + segment; }

static void write_line(int length) {
  if (length >= (int)sizeof line || write(samples, line, (size_t)length) != length) sample_count = MOST_SAMPLES;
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

/* Samples are taken by the clock, because timers of CPU time tick only every 4 ms. A thread that has waited gives none. */
static int has_worked(void) {
  static int64_t before;
  struct timespec time;
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  int64_t now = time.tv_sec * (int64_t)1000000000 + time.tv_nsec, worked = now - before;
  before = now;
  return worked > INTERVAL_NANOSECONDS / 4;
}

static void begin_samples(void) {
  samples = open_samples();
  dl_iterate_phdr(add_segments, NULL);
}

static void sample(int signal_number) {
  (void)signal_number;
  if (atomic_flag_test_and_set(&is_sampling)) return;
  int error = errno;
  if (sample_count < MOST_SAMPLES && has_worked()) {
    if (!sample_count++) begin_samples();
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

/* The first call loads the unwinder, which a signal handler must not do. */
static void load_unwinder(void) {
  void *frame;
  backtrace(&frame, 1);
}

static int handle_samples(void) { return sigaction(SAMPLE, &(struct sigaction){.sa_handler = sample, .sa_flags = SA_RESTART}, NULL); }
