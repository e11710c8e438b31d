/* Block coverage of an unchanged solver, for fork_server.c. Each block begins with a breakpoint. A child that hits one writes
 * the block's address into a file of its folder, and goes on. The client says which breakpoints the server is to remove.
 * crates/solvers/src/solver/process/breakpoints.rs is the client. */

#ifdef __x86_64__
#include <ucontext.h>

#define HITS "blocks.hit"
enum { BREAKPOINT = 0xcc };

/* The client's file. `count` sorted addresses are followed by the positions of those that are to be removed. */
static const struct {
  uint64_t device, inode, count;
  uint32_t words[];
} *blocks;
/* Where the code's file is loaded, and the bytes that the breakpoints replace. Nothing is set while `original` is NULL. */
static uintptr_t base;
static uint8_t *original;

/* Which breakpoints are missing from the code. Like the code, this lies outside of a snapshot. */
static struct {
  uint64_t removed, hit;
  uint32_t hits[];
} *lifted;

static uint8_t *code_of(size_t block) { return (uint8_t *)(base + blocks->words[block]); }

static void on_breakpoint(int signal_number, siginfo_t *info, void *context) {
  static int hits = -1;
  greg_t *next = &((ucontext_t *)context)->uc_mcontext.gregs[REG_RIP];
  uint8_t *place = (uint8_t *)*next - 1;
  size_t low = 0, high = blocks->count;
  while (high - low > 1) {
    size_t middle = (low + high) / 2;
    if (code_of(middle) <= place) low = middle;
    else high = middle;
  }
  if (info->si_code <= 0 || code_of(low) != place) {
    /* The solver's own trap ends it, as it would without us. */
    signal(signal_number, SIG_DFL);
    raise(signal_number);
    return;
  }
  *place = original[low];
  /* Two threads may hit one block, but a child with threads is not restored. */
  lifted->hits[lifted->hit++ % blocks->count] = (uint32_t)low;
  *next = (greg_t)place;
  int error = errno;
  if (hits < 0) hits = openat(AT_FDCWD, HITS, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  /* A hit that cannot be written is only lost coverage. */
  ssize_t written = write(hits, &blocks->words[low], sizeof(uint32_t));
  (void)written;
  errno = error;
}

/* Stops at the loaded object that the client's file is about. */
static int find_base(struct dl_phdr_info *object, size_t size, void *unused) {
  (void)size, (void)unused;
  struct stat file;
  if (stat(*object->dlpi_name ? object->dlpi_name : "/proc/self/exe", &file)) return 0;
  base = object->dlpi_addr;
  return file.st_dev == blocks->device && file.st_ino == blocks->inode;
}

/* Sets none if anything fails. The client notices that, because a trial hits nothing. */
static void set_breakpoints(int descriptor) {
  struct stat file;
  if (fstat(descriptor, &file)) return;
  blocks = mmap(NULL, (size_t)file.st_size, PROT_READ, MAP_SHARED, descriptor, 0);
  close(descriptor);
  if (blocks == MAP_FAILED || !blocks->count || !dl_iterate_phdr(find_base, NULL)) return;
  uintptr_t first = (uintptr_t)code_of(0) & -(uintptr_t)getpagesize(), end = (uintptr_t)code_of(blocks->count - 1) + 1;
  if (mprotect((void *)first, end - first, PROT_READ | PROT_WRITE | PROT_EXEC)) return;

  /* Until the handler has moved the instruction pointer back, the stack cannot be unwound. */
  struct sigaction action = {.sa_sigaction = on_breakpoint, .sa_flags = SA_SIGINFO};
  sigaddset(&action.sa_mask, SAMPLE);
  if (sigaction(SIGTRAP, &action, NULL)) return;

  size_t room = sizeof *lifted + blocks->count * (sizeof(uint32_t) + 1);
  lifted = mmap(NULL, room, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (lifted == MAP_FAILED) return;
  original = (uint8_t *)&lifted->hits[blocks->count];
  for (size_t block = 0; block < blocks->count; block++) {
    original[block] = *code_of(block);
    *code_of(block) = BREAKPOINT;
  }
}

/* Catches up with the client, which has listed so many. */
static void remove_breakpoints(uint64_t listed) {
  for (; original && lifted->removed < listed; lifted->removed++) {
    uint32_t block = blocks->words[blocks->count + lifted->removed];
    *code_of(block) = original[block];
  }
}

/* Sets the breakpoints again that this child has hit, for its next script. */
static void renew_breakpoints(void) {
  while (original && lifted->hit) *code_of(lifted->hits[--lifted->hit]) = BREAKPOINT;
}

#else
static void set_breakpoints(int descriptor) { close(descriptor); }
static void remove_breakpoints(uint64_t listed) { (void)listed; }
static void renew_breakpoints(void) {}
#endif
