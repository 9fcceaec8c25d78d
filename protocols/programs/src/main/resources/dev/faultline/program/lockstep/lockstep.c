/*
 * Preloaded into an unmodified server, this library makes its processes take turns in virtual time.
 * A process, or each of its threads, runs only after a grant from the driver, until it would block.
 * ControlChannel.java is the other side.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <netdb.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/* Declares `real`, the function that this one replaces. Without a driver, it only calls that. */
#define REPLACES(function, ...)                  \
  static __typeof__(function) *real;             \
  if (!real) real = dlsym(RTLD_NEXT, #function); \
  if (control < 0) return real(__VA_ARGS__)

#define NEVER INT64_MAX
#define SECOND 1000000000LL
#define FIRST_PID 100
#define MAX_PID (1 << 22)
#define MAX_DESCRIPTORS (1 << 20)
#define WAL_NAME_LENGTH 24
#define PG_WAIT_LOCK 3

enum report {
  STARTED, FORKED, SIGNALLED, POSTED,
  WAITS, WAITS_TO_SEND, WAITS_FOR_LOCK, WAITS_FOR_POST, WRITES_WAL, SYNCS
};

static struct {
  int64_t monotonic, wall; /* in nanoseconds */
  int64_t signal;          /* to raise, or 0 */
  int64_t exited;          /* a child that has exited, or 0 */
  int64_t error;           /* of the write or sync for which it waits, or 0 */
} grant;

static struct sockaddr_un driver = {.sun_family = AF_UNIX};
static __thread int control __attribute__((tls_model("initial-exec"))) = -1;
static int64_t alarm_at = NEVER;
static uint64_t random_state;

/* Process ids reach clients, so the server sees virtual ones. All its processes share the table. */
static struct { pid_t last, real[MAX_PID]; } *pids;
static pid_t self;

static void fail(const char *what) {
  perror(what);
  _exit(1);
}

static void send_all(const void *bytes, size_t size) {
  for (ssize_t sent; size > 0; bytes = (const char *)bytes + sent, size -= sent)
    if ((sent = TEMP_FAILURE_RETRY(send(control, bytes, size, MSG_NOSIGNAL))) < 0) _exit(1);
}

static void report(enum report kind, int64_t value) {
  send_all((int64_t[]){kind, value}, 2 * sizeof(int64_t));
}

/* A child's sockets close before its SIGCHLD is pending. */
static void await_exit(pid_t child) {
  waitid(P_PID, pids->real[child], &(siginfo_t){0}, WEXITED | WNOWAIT);
}

/* Signals wait for the next turn. */
static sigset_t end_turn(void) {
  sigset_t all, mask;
  sigfillset(&all);
  sigprocmask(SIG_BLOCK, &all, &mask);
  return mask;
}

/* Returns whether a signal handler has run. */
static int await_turn(const sigset_t *mask) {
  if (recv(control, &grant, sizeof grant, MSG_WAITALL) != sizeof grant) {
    while (wait(NULL) > 0) continue;
    _exit(1);
  }
  if (grant.exited) await_exit(grant.exited);
  if (grant.signal) raise(grant.signal);
  if (grant.monotonic >= alarm_at) {
    alarm_at = NEVER;
    raise(SIGALRM);
  }
  sigset_t pending;
  sigpending(&pending);
  int interrupted = 0;
  for (int signal = 1; signal < SIGRTMIN; signal++)
    interrupted |= sigismember(&pending, signal) == 1 && !sigismember(mask, signal);
  sigprocmask(SIG_SETMASK, mask, NULL);
  return interrupted;
}

/* Ends the turn. Returns -1 with EINTR if the next one begins with a signal, and otherwise 0. */
static int block(enum report kind, int64_t deadline) {
  sigset_t mask = end_turn();
  report(kind, deadline < alarm_at ? deadline : alarm_at);
  if (!await_turn(&mask)) return 0;
  errno = EINTR;
  return -1;
}

/* Returns the control socket of a new process or thread, which must then await its first turn. */
static int enlist(pid_t id, pid_t real_pid) {
  int channel = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  int64_t started[] = {STARTED, (int64_t)id << 32 | real_pid};
  if (connect(channel, (struct sockaddr *)&driver, sizeof driver) ||
      send(channel, started, sizeof started, MSG_NOSIGNAL) < 0)
    fail("cannot reach the driver");
  return channel;
}

/* Signals must be blocked; the first turn restores the mask. */
static void join(pid_t real_pid, const sigset_t *mask) {
  /* Only the driver can write to standard input. When it dies, Linux kills even a busy process. */
  static int input = -1;
  if (input >= 0) close(input);
  input = open("/proc/self/fd/0", O_RDONLY | O_NONBLOCK | O_CLOEXEC);
  if (fcntl(input, F_SETOWN, real_pid) || fcntl(input, F_SETSIG, SIGKILL) ||
      fcntl(input, F_SETFL, O_ASYNC))
    fail("cannot watch standard input");
  control = enlist(self, real_pid);
  await_turn(mask);
}

static pid_t real_self(void) {
  return ((pid_t(*)(void))dlsym(RTLD_NEXT, "getpid"))();
}

/* With the headers of glibc 2.38 or newer, atoi and strtoull would need that version at run time too. */
static uint64_t parse_decimal(const char *digits) {
  uint64_t number = 0;
  while (*digits >= '0' && *digits <= '9') number = 10 * number + (uint64_t)(*digits++ - '0');
  return number;
}

__attribute__((constructor)) static void start(void) {
  const char *user = getenv("LOCKSTEP_USER"), *path = getenv("LOCKSTEP_SOCKET");
  /* A program that the server starts runs in real time. */
  unsetenv("LD_PRELOAD");
  int id = user ? (int)parse_decimal(user) : 0;
  if (user && (fchown(0, id, id) || setgroups(0, NULL) || setgid(id) || setuid(id)))
    fail("cannot give up the privileges of root");
  if (!path) return;
  if (getenv("LOCKSTEP_NEEDS_OPENSSL") && !dlsym(RTLD_NEXT, "RAND_bytes"))
    errno = ENOTSUP, fail("a server without OpenSSL would not repeat");
  strncpy(driver.sun_path, path, sizeof driver.sun_path - 1);
  random_state = parse_decimal(getenv("LOCKSTEP_SEED"));
  pids = mmap(NULL, sizeof *pids, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  self = pids->last = FIRST_PID;
  pids->real[self] = real_self();
  sigset_t mask = end_turn();
  join(real_self(), &mask);
}

/* Randomness: SplitMix64 */

static uint64_t next_random(void) {
  uint64_t bits = random_state += 0x9e3779b97f4a7c15;
  bits = (bits ^ bits >> 30) * 0xbf58476d1ce4e5b9;
  bits = (bits ^ bits >> 27) * 0x94d049bb133111eb;
  return bits ^ bits >> 31;
}

ssize_t getrandom(void *bytes, size_t size, unsigned flags) {
  REPLACES(getrandom, bytes, size, flags);
  for (size_t i = 0; i < size; i++) ((unsigned char *)bytes)[i] = next_random();
  return size;
}

int RAND_bytes(unsigned char *bytes, int size) {
  return getrandom(bytes, size, 0) == size;
}

/* libuuid, which the extension uuid-ossp calls, would add the thread's id and the MAC address. */
void uuid_generate_random(unsigned char uuid[16]) {
  RAND_bytes(uuid, 16);
  uuid[6] = (uuid[6] & 0x0f) | 0x40;
  uuid[8] = (uuid[8] & 0x3f) | 0x80;
}

void uuid_generate_time(unsigned char uuid[16]) {
  uint64_t ticks_since_1582 = grant.wall / 100 + 0x01b21dd213814000;
  uuid_generate_random(uuid);
  for (int i = 0; i < 8; i++) uuid[i] = ticks_since_1582 >> (int[]){24, 16, 8, 0, 40, 32, 56, 48}[i];
  uuid[6] = (uuid[6] & 0x0f) | 0x10;
}

/*
 * Redis reads the seed of its hash tables from /dev/urandom. Without /proc it neither logs this
 * machine's settings nor finds the processor's clock.
 */
FILE *fopen(const char *path, const char *mode) {
  REPLACES(fopen, path, mode);
  if (!strncmp(path, "/proc/", 6) || !strncmp(path, "/sys/", 5)) return errno = ENOENT, NULL;
  if (strcmp(path, "/dev/urandom")) return real(path, mode);
  static char bytes[256];
  getrandom(bytes, sizeof bytes, 0);
  return fmemopen(bytes, sizeof bytes, mode);
}

FILE *fopen64(const char *path, const char *mode) __attribute__((alias("fopen")));

/* No command of a client can make the server use the real network. */

int socket(int domain, int type, int protocol) {
  REPLACES(socket, domain, type, protocol);
  return domain == AF_UNIX ? real(domain, type, protocol) : (errno = ENETUNREACH, -1);
}

int getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
                struct addrinfo **result) {
  REPLACES(getaddrinfo, host, service, hints, result);
  struct addrinfo numeric = hints ? *hints : (struct addrinfo){0};
  numeric.ai_flags |= AI_NUMERICHOST;
  return real(host, service, &numeric, result);
}

/* Processes and threads */

pid_t getpid(void) {
  REPLACES(getpid);
  return self;
}

pid_t fork(void) {
  REPLACES(fork);
  if (pids->last + 1 == MAX_PID) return errno = EAGAIN, -1;
  pid_t child = ++pids->last;
  uint64_t seed = next_random();
  sigset_t mask = end_turn();
  pid_t real_child = real();
  if (real_child) sigprocmask(SIG_SETMASK, &mask, NULL);
  if (real_child < 0) return -1;
  if (real_child > 0) {
    pids->real[child] = real_child;
    report(FORKED, child);
    return child;
  }
  self = child, random_state = seed, alarm_at = NEVER;
  close(control);
  join(real_self(), &mask);
  return 0;
}

struct thread {
  int control;
  sigset_t mask;
  void *(*run)(void *), *argument;
};

static void *run_thread(void *start) {
  struct thread thread = *(struct thread *)start;
  control = thread.control;
  await_turn(&thread.mask);
  free(start);
  void *result = thread.run(thread.argument);
  close(control);
  control = -1;
  return result;
}

/* The creator speaks for the thread, which starts at some moment of real time. */
int pthread_create(pthread_t *id, const pthread_attr_t *attributes, void *(*run)(void *),
                   void *argument) {
  REPLACES(pthread_create, id, attributes, run, argument);
  struct thread *thread = malloc(sizeof *thread);
  if (!thread || pids->last + 1 == MAX_PID) return free(thread), EAGAIN;
  sigset_t mask = end_turn();
  *thread = (struct thread){enlist(++pids->last, real_self()), mask, run, argument};
  report(FORKED, pids->last);
  if ((errno = real(id, attributes, run_thread, thread))) fail("cannot start a thread");
  return sigprocmask(SIG_SETMASK, &mask, NULL);
}

/* The server only ever waits for any child. */
pid_t waitpid(pid_t pid, int *status, int options) {
  REPLACES(waitpid, pid, status, options);
  pid_t ended;
  while (!(ended = real(pid, status, options | WNOHANG)) && !(options & WNOHANG))
    block(WAITS, NEVER);
  for (pid_t each = pids->last; ended > 0 && each > FIRST_PID; each--)
    if (pids->real[each] == ended) return pids->real[each] = 0, each;
  return ended;
}

/* Each process is its own group, so a negative id names the same one. */
int kill(pid_t pid, int signal) {
  REPLACES(kill, pid, signal);
  pid = abs(pid);
  if (pid >= MAX_PID || !pids->real[pid]) return errno = ESRCH, -1;
  if (pid != self && signal) report(SIGNALLED, pid);
  int result = real(pids->real[pid], signal);
  /* This signal does not wait for a turn, so the parent waits for its effect. */
  if (signal == SIGKILL) await_exit(pid);
  return result;
}

/* A segment is removed at once, so that Linux frees it with its last process, however that ends. */
int shmctl(int id, int command, struct shmid_ds *info) {
  REPLACES(shmctl, id, command, info);
  return command == IPC_RMID ? 0 : real(id, command, info);
}

void *shmat(int id, const void *address, int flags) {
  REPLACES(shmat, id, address, flags);
  void *segment = real(id, address, flags);
  struct shmid_ds info;
  if (!shmctl(id, IPC_STAT, &info) && info.shm_cpid == real_self())
    ((__typeof__(shmctl) *)dlsym(RTLD_NEXT, "shmctl"))(id, IPC_RMID, NULL);
  return segment;
}

/* Waits */

/* The sockets that have no room for their output. */
static char is_full[MAX_DESCRIPTORS];
static int full_sockets;

int epoll_ctl(int epoll, int operation, int file, struct epoll_event *event) {
  REPLACES(epoll_ctl, epoll, operation, file, event);
  if (file >= 0 && file < MAX_DESCRIPTORS) {
    full_sockets -= is_full[file];
    is_full[file] = operation != EPOLL_CTL_DEL && event->events & EPOLLOUT;
    full_sockets += is_full[file];
  }
  return real(epoll, operation, file, event);
}

/* PostgreSQL's wait event, as in pg_stat_activity. Its highest byte is the wait_event_type. */
extern uint32_t *my_wait_event_info __attribute__((weak));

static enum report kind_of_wait(void) {
  if (&my_wait_event_info && *my_wait_event_info >> 24 == PG_WAIT_LOCK) return WAITS_FOR_LOCK;
  return full_sockets ? WAITS_TO_SEND : WAITS;
}

int epoll_wait(int epoll, struct epoll_event *events, int most, int millis) {
  REPLACES(epoll_wait, epoll, events, most, millis);
  int64_t deadline = millis < 0 ? NEVER : grant.monotonic + millis * (SECOND / 1000);
  for (;;) {
    int ready = real(epoll, events, most, 0);
    if (ready || grant.monotonic >= deadline) return ready;
    if (block(kind_of_wait(), deadline)) return -1;
  }
}

int select(int count, fd_set *read, fd_set *write, fd_set *except, struct timeval *timeout) {
  REPLACES(select, count, read, write, except, timeout);
  int64_t deadline =
      timeout ? grant.monotonic + timeout->tv_sec * SECOND + timeout->tv_usec * 1000 : NEVER;
  fd_set wanted = read ? *read : (fd_set){0};
  for (;;) {
    if (read) *read = wanted;
    int ready = real(count, read, write, except, &(struct timeval){0});
    if (ready || grant.monotonic >= deadline) return ready;
    if (block(WAITS, deadline)) return -1;
  }
}

int nanosleep(const struct timespec *time, struct timespec *left) {
  REPLACES(nanosleep, time, left);
  int64_t deadline = grant.monotonic + time->tv_sec * SECOND + time->tv_nsec;
  if (left) *left = (struct timespec){0};
  while (grant.monotonic < deadline)
    if (block(WAITS, deadline)) return -1;
  return 0;
}

int usleep(useconds_t micros) {
  return nanosleep(&(struct timespec){micros / 1000000, micros % 1000000 * 1000}, NULL);
}

int sem_wait(sem_t *semaphore) {
  REPLACES(sem_wait, semaphore);
  while (sem_trywait(semaphore))
    if (block(WAITS_FOR_POST, NEVER)) return -1;
  return 0;
}

int sem_post(sem_t *semaphore) {
  REPLACES(sem_post, semaphore);
  report(POSTED, 0);
  return real(semaphore);
}

/* Every post wakes all waiters, which POSIX allows. */
int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
  REPLACES(pthread_cond_wait, condition, mutex);
  pthread_mutex_unlock(mutex);
  block(WAITS_FOR_POST, NEVER);
  return pthread_mutex_lock(mutex);
}

int pthread_cond_broadcast(pthread_cond_t *condition) {
  REPLACES(pthread_cond_broadcast, condition);
  report(POSTED, 0);
  return 0;
}

int pthread_cond_signal(pthread_cond_t *condition) {
  return pthread_cond_broadcast(condition);
}

/* Disks */

/* Ends a turn whose report has asked for the disk. Returns -1 with errno if that fails. */
static int await_disk(const sigset_t *mask) {
  await_turn(mask);
  return grant.error ? (errno = grant.error, -1) : 0;
}

int fsync(int file) {
  REPLACES(fsync, file);
  struct stat info;
  if (fstat(file, &info)) return -1;
  sigset_t mask = end_turn();
  report(SYNCS, info.st_ino);
  return await_disk(&mask);
}

int fdatasync(int file) __attribute__((alias("fsync")));

/* The driver writes to PostgreSQL's write-ahead log itself, once the simulated disk has the bytes. */
ssize_t pwrite(int file, const void *bytes, size_t size, off_t offset) {
  REPLACES(pwrite, file, bytes, size, offset);
  char link[32], path[4096];
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  ssize_t length = readlink(link, path, sizeof path);
  const char *name = path + length - WAL_NAME_LENGTH;
  if (length < WAL_NAME_LENGTH + 8 || memcmp(name - 8, "/pg_wal/", 8))
    return real(file, bytes, size, offset);
  sigset_t mask = end_turn();
  report(WRITES_WAL, size);
  send_all(&(int64_t){offset}, sizeof(int64_t));
  send_all(name, WAL_NAME_LENGTH);
  send_all(bytes, size);
  return await_disk(&mask) ? -1 : (ssize_t)size;
}

ssize_t pwrite64(int file, const void *bytes, size_t size, off64_t offset)
    __attribute__((alias("pwrite")));

/* Time, which does not advance during a turn */

int clock_gettime(clockid_t clock, struct timespec *time) {
  REPLACES(clock_gettime, clock, time);
  int is_wall = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE;
  int64_t now = is_wall ? grant.wall : grant.monotonic;
  *time = (struct timespec){now / SECOND, now % SECOND};
  return 0;
}

int gettimeofday(struct timeval *time, void *zone) {
  REPLACES(gettimeofday, time, zone);
  *time = (struct timeval){grant.wall / SECOND, grant.wall % SECOND / 1000};
  return 0;
}

time_t time(time_t *result) {
  REPLACES(time, result);
  if (result) *result = grant.wall / SECOND;
  return grant.wall / SECOND;
}

int setitimer(__itimer_which_t which, const struct itimerval *timer, struct itimerval *old) {
  REPLACES(setitimer, which, timer, old);
  int64_t delay = timer->it_value.tv_sec * SECOND + timer->it_value.tv_usec * 1000;
  alarm_at = delay ? grant.monotonic + delay : NEVER;
  return 0;
}

int getrusage(__rusage_who_t who, struct rusage *usage) {
  REPLACES(getrusage, who, usage);
  *usage = (struct rusage){0};
  return 0;
}
