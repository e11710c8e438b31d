/* Persistent mode, for fork_server.c. The server copies its writable memory once. A child that has finished a script copies
 * back the pages that it has changed, and is then what a new child would be. That saves the page faults of a fork, which are
 * most of a short run. The solver is not asked to reset itself, so no option or cache outlives a script. */

#include <malloc.h>
#include <ucontext.h>

/* A child that needs more heap than this ends after its script. */
enum { HEAP_ROOM = 64 << 20 };
/* In time a child has changed every page. Restoring more than this would then take longer than a fork. */
enum { MOST_BYTES = 32 << 20 };
enum { MOST_RANGES = 256, PAGES_AT_ONCE = 1024 };
/* Bits of a page's entry in /proc/self/pagemap. A page is exclusive once the child has written to it. */
enum { EXCLUSIVE = 56, PRESENT = 63 };

struct range {
  char *start;
  size_t pages;
  /* The copy of each page. */
  const char **copies;
};

/* It lies outside of the ranges, so it outlives a restoration. NULL if there is no snapshot. */
static struct snapshot {
  struct range ranges[MOST_RANGES];
  size_t count;
  /* Room for a copy of each page. */
  char *spare;
  /* Where a restored child goes on, and how it gets there without its own stack. */
  ucontext_t taken, restoring;
  char stack[1 << 16];
  /* The size of the address space, and the first descriptor that was not open. */
  unsigned long pages;
  int first_descriptor;
  bool is_restored;
  /* How the child's last script has ended. */
  int32_t status;
} *snapshot;

static unsigned long count_pages(void) {
  char text[32] = {0};
  int file = openat(AT_FDCWD, "/proc/self/statm", O_RDONLY);
  if (file < 0) return 0;

  ssize_t length = pread(file, text, sizeof text - 1, 0);
  close(file);
  return length > 0 ? strtoul(text, NULL, 10) : 0;
}

/* ---- in the server ---- */

/* Keeps all allocations in one heap that never shrinks. Call it before the solver allocates. */
static void fix_heap(void) {
  mallopt(M_MMAP_THRESHOLD, 32 << 20);
  mallopt(M_TRIM_THRESHOLD, INT_MAX);
}

/* Adds free room to the heap, and returns it. Free memory has no content, so it is never copied. NULL with another allocator. */
static char *grow_heap(void) {
  mallopt(M_MMAP_MAX, 0);
  char *volatile block = malloc(HEAP_ROOM);
  uintptr_t room = (uintptr_t)block;
  mallopt(M_MMAP_MAX, 1 << 16);
  free(block);

  return room && room + HEAP_ROOM <= (uintptr_t)sbrk(0) ? (char *)room : NULL;
}

static bool add_range(struct range *ranges, size_t *count, char *start, char *end) {
  if (*count == MOST_RANGES) return false;

  ranges[(*count)++] = (struct range){.start = start, .pages = (size_t)(end - start) / (size_t)getpagesize()};
  return true;
}

/* Lists the private, writable memory but for the heap's room. Returns 0 if that fails. */
static size_t list_ranges(struct range *ranges, const char *room) {
  /* The allocator keeps notes at both ends of the room. */
  uintptr_t page = (uintptr_t)getpagesize();
  char *gap = (char *)(((uintptr_t)room + 2 * page) & -page);
  char *gap_end = (char *)(((uintptr_t)room + HEAP_ROOM - page) & -page);

  static char maps[1 << 16];
  int file = openat(AT_FDCWD, "/proc/self/maps", O_RDONLY);
  size_t length = 0;
  for (ssize_t part; (part = pread(file, maps + length, sizeof maps - 1 - length, (off_t)length)) > 0;) length += (size_t)part;
  close(file);

  size_t count = 0;
  bool fits = length < sizeof maps - 1;
  for (char *line = maps, *next; fits && (next = strchr(line, '\n')); line = next + 1) {
    char *start = (char *)strtoul(line, &line, 16);
    char *end = (char *)strtoul(line + 1, &line, 16);
    if (strncmp(line, " rw-p", 5)) continue;

    if (start <= gap && gap_end <= end) fits = add_range(ranges, &count, start, gap) && add_range(ranges, &count, gap_end, end);
    else fits = add_range(ranges, &count, start, end);
  }
  return fits ? count : 0;
}

static void *map(size_t bytes) {
  void *memory = mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  return memory == MAP_FAILED ? NULL : memory;
}

/* Sets `snapshot`, with room for the copies, if the solver's memory allows one. Later mappings are not part of it. */
static void plan_snapshot(void) {
  struct range ranges[MOST_RANGES];
  char *room = grow_heap();
  size_t count = room ? list_ranges(ranges, room) : 0;

  size_t pages = 0;
  for (size_t i = 0; i < count; i++) pages += ranges[i].pages;
  size_t bytes = pages * (size_t)getpagesize();
  if (!count || bytes > MOST_BYTES) return;

  struct snapshot *planned = map(sizeof *planned);
  const char **copies = map(pages * sizeof *copies);
  char *spare = map(bytes);
  if (!planned || !copies || !spare) return;

  for (size_t i = 0; i < count; i++) {
    planned->ranges[i] = ranges[i];
    planned->ranges[i].copies = copies;
    copies += ranges[i].pages;
  }
  planned->spare = spare;
  planned->count = count;
  snapshot = planned;
}

/* Equal neighbours share a copy. Z3 has an empty table of 16 MB, which is then restored from the processor's cache. */
static void copy_range(struct range *range) {
  size_t size = (size_t)getpagesize();

  for (size_t i = 0; i < range->pages; i++) {
    const char *page = range->start + i * size;
    if (i && !memcmp(page, range->copies[i - 1], size)) {
      range->copies[i] = range->copies[i - 1];
    } else {
      range->copies[i] = memcpy(snapshot->spare, page, size);
      snapshot->spare += size;
    }
  }
}

/* Returns false in the server. Like setjmp, it returns again, with true, whenever a child has been restored. */
__attribute__((noinline)) static bool take_snapshot(void) {
  snapshot->pages = count_pages();
  snapshot->first_descriptor = dup(STDOUT_FILENO);
  close(snapshot->first_descriptor);

  getcontext(&snapshot->taken);
  if (snapshot->is_restored) return true;

  for (size_t i = 0; i < snapshot->count; i++) copy_range(&snapshot->ranges[i]);
  return false;
}

/* ---- in a child ---- */

/* The kernel keeps no account of the children of a process that ignores their end, so that counts as having some. */
static bool has_forked(void) {
  struct sigaction on_end;
  struct rusage ended;
  if (sigaction(SIGCHLD, NULL, &on_end) || getrusage(RUSAGE_CHILDREN, &ended)) return true;

  bool ignores_them = on_end.sa_handler == SIG_IGN || on_end.sa_flags & SA_NOCLDWAIT;
  return ignores_them || ended.ru_minflt || waitpid(-1, NULL, WNOHANG) >= 0;
}

/* Whether memory is all that the script has changed. A thread, or a heap beyond its room, shows in the address space. */
static bool can_be_restored(void) { return snapshot && !has_forked() && !has_timer() && count_pages() == snapshot->pages; }

static bool restore_range(const struct range *range, int pagemap) {
  size_t size = (size_t)getpagesize();
  uint64_t entries[PAGES_AT_ONCE];

  for (size_t page = 0; page < range->pages; page++) {
    char *start = range->start + page * size;
    size_t place = page % PAGES_AT_ONCE;
    if (!place) {
      size_t left = range->pages - page;
      size_t bytes = (left < PAGES_AT_ONCE ? left : PAGES_AT_ONCE) * sizeof *entries;
      if (pread(pagemap, entries, bytes, (off_t)((uintptr_t)start / size * sizeof *entries)) != (ssize_t)bytes) return false;
    }

    bool is_the_servers = entries[place] >> PRESENT & 1 && !(entries[place] >> EXCLUSIVE & 1);
    if (!is_the_servers) memcpy(start, range->copies[page], size);
  }
  return true;
}

/* Closes what the script has left open. */
static void close_from(int first) {
#ifdef SYS_close_range
  if (!syscall(SYS_close_range, first, BLOCKS - 1, 0)) return;
#endif
  for (int descriptor = first; descriptor < BLOCKS; descriptor++) close(descriptor);
}

static void restore_memory(int pagemap) {
  int *thread_id = find_thread_id();
  int own_id = getpid();

  for (size_t i = 0; i < snapshot->count; i++)
    if (!restore_range(&snapshot->ranges[i], pagemap)) kill(own_id, SIGKILL);

  if (thread_id) *thread_id = own_id;
  close(pagemap);
  close_from(snapshot->first_descriptor);
  snapshot->is_restored = true;
}

/* Goes on where the snapshot was taken. Returns only if the kernel does not say which pages have changed. */
static void restore_snapshot(void) {
  int pagemap = openat(AT_FDCWD, "/proc/self/pagemap", O_RDONLY);
  if (pagemap < 0) return;

  ucontext_t *restoring = &snapshot->restoring;
  getcontext(restoring);
  restoring->uc_stack = (stack_t){.ss_sp = snapshot->stack, .ss_size = sizeof snapshot->stack};
  restoring->uc_link = &snapshot->taken;
  makecontext(restoring, (void (*)(void))restore_memory, 1, pagemap);
  setcontext(restoring);
}
