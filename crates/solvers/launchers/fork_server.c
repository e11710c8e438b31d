/* Makes an unchanged, dynamically linked solver a fork server. Loaded by LD_PRELOAD; build.rs compiles it into our program.
 *
 * The solver starts with its usual command line. Its script file holds a preamble. When the solver has read all of that, or
 * opens an empty file, this library stops it and forks once for each request. A child goes on with the script of its request.
 * Children are made with CLONE_PARENT, so the client waits for them, measures and kills them as it does any solver process.
 * In persistent mode a child takes further requests itself. crates/solvers/src/solver/process/server.rs is the client. */

#define _GNU_SOURCE
/* These would rename or inline the functions that are replaced below. */
#undef _FORTIFY_SOURCE
#undef _FILE_OFFSET_BITS
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <link.h>
#include <sched.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Our descriptors lie above those of the solver. */
enum { BLOCKS = 197, CONTROL = 198, LIBRARY = 199 };

static bool has_timer(void) {
  for (int which = ITIMER_REAL; which <= ITIMER_PROF; which++) {
    struct itimerval timer;
    if (!getitimer(which, &timer) && timerisset(&timer.it_value)) return true;
  }
  return false;
}

/* Where the C library keeps the thread's id, which must be right in each child. NULL if the kernel does not say. */
static int *find_thread_id(void) {
  int *thread_id = NULL;
  return prctl(PR_GET_TID_ADDRESS, &thread_id) ? NULL : thread_id;
}

#include "stacks.h"
#include "breakpoints.h"
#include "snapshot.h"

#define SCRIPT "instance.smt2"
/* The file in a child's folder with the stacks that the client has asked for. */
#define STACKS "stacks.sampled"
/* The first reply. Each request gets a child's process id, or a negative error number. */
enum { READY = 0, HAS_THREADS = 1, HAS_TIMER = 2 };
enum { LIMITS = 6, HUGE_PAGE = 2 << 20 };
/* The descriptors of a request. Only the server gets a socket for the child's own requests, and perhaps a control group. */
enum { OUTPUT, ERRORS, CHILD_CONTROL, CGROUP, DESCRIPTORS };
/* It asks a persistent child to give its script up. The child replies with this status in place of an exit code. */
enum { GIVE_UP = SIGUSR2, GIVEN_UP = -1 };

struct request {
  struct {
    uint64_t resource, soft, hard;
  } limits[LIMITS];
  /* Bytes at the script's beginning that the preamble stood for. */
  uint64_t skipped;
  /* If not 0, so many blanks follow the script, and a child that asks for more has done all: it exits without tidying up. */
  uint64_t blanks;
  /* How many breakpoints the client has listed for removal. */
  uint64_t removed;
  char folder[PATH_MAX];
};

/* False in children, and in whatever else inherits the library. */
static bool is_server;
static bool has_breakpoints;
static bool is_persistent;
/* The persistent child that runs a script now, or 0. A process that the solver forks has another id. */
static pid_t running;
/* The descriptor from which the solver reads the preamble. */
static int preamble = -1;
static struct request request;

__attribute__((constructor)) static void begin(void) {
  const char *kind = getenv("MULSTRINGFUZZ_SERVER");
  is_server = kind != NULL;
  if (!is_server) return;
  has_breakpoints = strstr(kind, "breakpoints");
  is_persistent = strstr(kind, "persistent");
  if (is_persistent) fix_heap();
  load_unwinder();
  unsetenv("MULSTRINGFUZZ_SERVER");
  unsetenv("LD_PRELOAD");
  unsetenv("LD_BIND_NOW");
  close(LIBRARY);
  fcntl(CONTROL, F_SETFD, FD_CLOEXEC);
}

/* ---- fewer page faults: they are most of what a short run costs ---- */

/* Moves code into anonymous memory. A child inherits the page tables of that, but not those of mapped files. */
static int copy_code(struct dl_phdr_info *object, size_t size, void *unused) {
  (void)size, (void)unused;
  for (int i = 0; i < object->dlpi_phnum; i++) {
    const ElfW(Phdr) *segment = &object->dlpi_phdr[i];
    if (segment->p_type != PT_LOAD || segment->p_flags & PF_W || segment->p_memsz < 256 << 10) continue;
    uintptr_t page = (uintptr_t)getpagesize(), start = object->dlpi_addr + segment->p_vaddr;
    uintptr_t end = (start + segment->p_memsz) & -page;
    start = (start + page - 1) & -page;
    size_t length = end - start, room = length + 2 * HUGE_PAGE;
    if (length > (size_t)128 << 20) continue;
    char *spare = mmap(NULL, room, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (spare == MAP_FAILED) continue;
    /* At the same place within a huge page, so that the move keeps huge pages whole. */
    char *copy = spare + ((start - (uintptr_t)spare) & (HUGE_PAGE - 1));
    madvise(copy, length, MADV_HUGEPAGE);
    memcpy(copy, (void *)start, length);
    if (!mprotect(copy, length, PROT_READ | (segment->p_flags & PF_X ? PROT_EXEC : 0)))
      mremap(copy, length, length, MREMAP_MAYMOVE | MREMAP_FIXED, (void *)start);
    munmap(spare, room);
  }
  return 0;
}

/* ---- serving ---- */

static void reply(int32_t word) {
  if (send(CONTROL, &word, sizeof word, MSG_NOSIGNAL) != sizeof word) _exit(0);
}

/* What a fork would lose. */
static int32_t obstacle(void) {
  struct stat threads;
  if (stat("/proc/self/task", &threads) || threads.st_nlink > 3) return HAS_THREADS;
  return has_timer() ? HAS_TIMER : READY;
}

/* Waits for a request. Exits when the client is gone. */
static void receive(int descriptors[DESCRIPTORS]) {
  union {
    char bytes[CMSG_SPACE(DESCRIPTORS * sizeof(int))];
    struct cmsghdr aligned;
  } control;
  struct iovec part = {&request, sizeof request};
  struct msghdr message = {.msg_iov = &part, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};
  ssize_t length;
  do length = recvmsg(CONTROL, &message, 0);
  while (length < 0 && errno == EINTR);
  struct cmsghdr *passed = length > 0 ? CMSG_FIRSTHDR(&message) : NULL;
  if (!passed || passed->cmsg_len < CMSG_LEN(CHILD_CONTROL * sizeof(int))) _exit(0);
  size_t count = (passed->cmsg_len - CMSG_LEN(0)) / sizeof(int);
  descriptors[CHILD_CONTROL] = descriptors[CGROUP] = -1;
  memcpy(descriptors, CMSG_DATA(passed), (count < DESCRIPTORS ? count : DESCRIPTORS) * sizeof(int));
}

static void close_all(const int descriptors[DESCRIPTORS]) {
  for (int i = 0; i < DESCRIPTORS; i++)
    if (descriptors[i] >= 0) close(descriptors[i]);
}

/* As fork(), but the child is the client's, and starts in the control group if the kernel allows that. */
static long fork_into(int cgroup) {
  int *thread_id = find_thread_id();
  uint64_t flags = CLONE_PARENT;
  if (thread_id) flags |= CLONE_CHILD_SETTID | CLONE_CHILD_CLEARTID;
#ifdef SYS_clone3
  /* struct clone_args, which old headers lack: flags with CLONE_INTO_CGROUP, child_tid, cgroup. */
  uint64_t arguments[11] = {[0] = flags | (uint64_t)1 << 33, [2] = (uintptr_t)thread_id, [10] = (uint64_t)cgroup};
  long child = cgroup < 0 ? -1 : syscall(SYS_clone3, arguments, sizeof arguments);
  if (child >= 0) return child;
#endif
  /* The order of the last two arguments differs between processors. Only the thread's id is used. */
  return syscall(SYS_clone, (long)flags | SIGCHLD, NULL, NULL, thread_id, thread_id);
}

/* A failure ends a child by SIGKILL, which says nothing about the solver. */
static void ensure(bool holds) {
  if (!holds) kill(getpid(), SIGKILL);
}

static void set_limits(void) {
  for (int i = 0; i < LIMITS; i++) {
    int resource = (int)request.limits[i].resource;
    uint64_t soft = request.limits[i].soft;
    uint64_t hard = request.limits[i].hard;
    /* The clock of a persistent child runs on, and a hard limit could never be raised again. */
    if (snapshot && resource == RLIMIT_CPU && soft != RLIM_INFINITY) {
      soft += (uint64_t)(clock() / CLOCKS_PER_SEC);
      hard = RLIM_INFINITY;
    }

    struct rlimit limit;
    if (getrlimit(resource, &limit)) continue;
    if (hard < limit.rlim_max) limit.rlim_max = hard;
    limit.rlim_cur = soft < limit.rlim_max ? soft : limit.rlim_max;
    setrlimit(resource, &limit);
  }
}

static int open_samples(void) { return openat(AT_FDCWD, STACKS, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600); }

/* Ends a script of a persistent child, and does not return if the child can take another one. */
static void finish_script(int32_t status) {
  if (running != getpid()) return;
  /* That also discards a request that has come too late. */
  signal(GIVE_UP, SIG_IGN);
  signal(SAMPLE, SIG_IGN);
  if (!can_be_restored()) return;

  snapshot->status = status;
  renew_breakpoints();
  restore_snapshot();
}

static void give_up(int signal_number) {
  (void)signal_number;
  finish_script(GIVEN_UP);
  kill(getpid(), SIGKILL);
}

static void finish_on_exit(int status, void *unused) {
  (void)unused;
  fflush(NULL);
  finish_script(status & 0xff);
}

void _exit(int status) {
  finish_script(status & 0xff);
  for (;;) syscall(SYS_exit_group, status);
}

/* Makes a child what a new process for this request would be. */
static void begin_script(const int descriptors[DESCRIPTORS]) {
  is_server = false;
  ensure(!chdir(request.folder) && dup2(descriptors[OUTPUT], 1) >= 0 && dup2(descriptors[ERRORS], 2) >= 0);
  close_all(descriptors);
  set_limits();
  handle_samples();

  if (!snapshot) return;
  running = getpid();
  on_exit(finish_on_exit, NULL);
  signal(GIVE_UP, give_up);
}

/* Returns only in a child, with the descriptors of its first request. */
static void fork_for_requests(int descriptors[DESCRIPTORS]) {
  pid_t client = getppid();
  reply(READY);

  for (;;) {
    receive(descriptors);
    remove_breakpoints(request.removed);
    long child = fork_into(descriptors[CGROUP]);
    if (!child) break;
    if (child < 0) reply(-errno);
    close_all(descriptors);
  }

  bool is_watched = !setpgid(0, 0) && !prctl(PR_SET_PDEATHSIG, SIGKILL) && getppid() == client;
  /* Only now: the client kills by process group. */
  reply(getpid());
  ensure(is_watched && dup3(descriptors[CHILD_CONTROL], CONTROL, O_CLOEXEC) >= 0);
}

/* Returns only in a child: once for each of its scripts. */
static void serve(void) {
  /* The client checks what the preamble printed, and no child prints it again. */
  fflush(NULL);
  int32_t state = obstacle();
  if (state != READY) {
    reply(state);
    _exit(0);
  }
  dl_iterate_phdr(copy_code, NULL);
  if (is_persistent) plan_snapshot();
  if (has_breakpoints) set_breakpoints(BLOCKS);

  int descriptors[DESCRIPTORS];
  if (snapshot && take_snapshot()) {
    reply(snapshot->status);
    receive(descriptors);
    remove_breakpoints(request.removed);
  } else {
    fork_for_requests(descriptors);
  }
  begin_script(descriptors);
}

/* ---- where the solver is stopped ---- */

/* Called before the solver opens a file. True if that is a preamble, whose end is to be waited for. */
static bool opens_preamble(const char *path) {
  struct stat file;
  if (!is_server || !path || strcmp(path, SCRIPT) || stat(path, &file)) return false;
  if (file.st_size > 0) return true;
  serve();
  return false;
}

#define STREAM_OPENER(name)                              \
  FILE *name(const char *path, const char *mode) {       \
    static FILE *(*next)(const char *, const char *);    \
    if (!next) *(void **)&next = dlsym(RTLD_NEXT, #name); \
    bool is_preamble = opens_preamble(path);             \
    FILE *file = next(path, mode);                       \
    if (is_preamble && file) preamble = fileno(file);    \
    return file;                                         \
  }
STREAM_OPENER(fopen)
STREAM_OPENER(fopen64)

#define OPENER(name)                                                                             \
  int name(const char *path, int flags, ...) {                                                   \
    va_list rest;                                                                                \
    va_start(rest, flags);                                                                       \
    mode_t mode = flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0; \
    va_end(rest);                                                                                \
    bool is_preamble = opens_preamble(path);                                                     \
    int descriptor = openat(AT_FDCWD, path, flags, mode);                                        \
    if (is_preamble) preamble = descriptor;                                                      \
    return descriptor;                                                                           \
  }
OPENER(open)
OPENER(open64)

static ssize_t blanks(void *buffer, size_t size) {
  static size_t given;
  if (given >= request.blanks) {
    fflush(NULL);
    _exit(0);
  }
  size = size < request.blanks ? size : request.blanks;
  given += size;
  memset(buffer, ' ', size);
  return (ssize_t)size;
}

ssize_t read(int descriptor, void *buffer, size_t size) {
  static ssize_t (*next)(int, void *, size_t);
  if (!next) *(void **)&next = dlsym(RTLD_NEXT, "read");
  ssize_t length = next(descriptor, buffer, size);
  if (length || !size || descriptor != preamble) return length;
  if (!is_server) return request.blanks ? blanks(buffer, size) : 0;
  serve();
  int script = openat(AT_FDCWD, SCRIPT, O_RDONLY);
  ensure(script >= 0 && lseek(script, (off_t)request.skipped, SEEK_SET) >= 0 && dup2(script, descriptor) >= 0);
  /* An earlier script may have closed the descriptor. */
  if (script != descriptor) close(script);
  return next(descriptor, buffer, size);
}
