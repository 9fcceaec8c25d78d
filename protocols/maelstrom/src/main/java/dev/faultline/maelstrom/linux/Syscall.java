package dev.faultline.maelstrom.linux;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The system calls of x86-64, and what happens when a node makes one. Any other ends the run. */
public enum Syscall {
  // Memory, and the state of the calling thread.
  MMAP(9, Policy.ALLOWED),
  MUNMAP(11, Policy.ALLOWED),
  MREMAP(25, Policy.ALLOWED),
  MPROTECT(10, Policy.ALLOWED),
  MADVISE(28, Policy.ALLOWED),
  MSYNC(26, Policy.ALLOWED),
  BRK(12, Policy.ALLOWED),
  MEMBARRIER(324, Policy.ALLOWED),
  ARCH_PRCTL(158, Policy.ALLOWED),
  SET_ROBUST_LIST(273, Policy.ALLOWED),
  RT_SIGACTION(13, Policy.ALLOWED),
  RT_SIGPROCMASK(14, Policy.ALLOWED),
  RT_SIGRETURN(15, Policy.ALLOWED),
  RT_SIGPENDING(127, Policy.ALLOWED),
  SIGALTSTACK(131, Policy.ALLOWED),
  UMASK(95, Policy.ALLOWED),
  GETRLIMIT(97, Policy.ALLOWED),
  SETRLIMIT(160, Policy.ALLOWED),

  // What is the same in every run on one machine.
  UNAME(63, Policy.ALLOWED),
  GETUID(102, Policy.ALLOWED),
  GETEUID(107, Policy.ALLOWED),
  GETGID(104, Policy.ALLOWED),
  GETEGID(108, Policy.ALLOWED),
  GETGROUPS(115, Policy.ALLOWED),
  GETRESUID(118, Policy.ALLOWED),
  GETRESGID(120, Policy.ALLOWED),
  SCHED_GET_PRIORITY_MIN(147, Policy.ALLOWED),
  SCHED_GET_PRIORITY_MAX(146, Policy.ALLOWED),

  // Descriptors, without blocking and without reaching outside the node.
  DUP(32, Policy.ALLOWED),
  LSEEK(8, Policy.ALLOWED),
  PWRITE64(18, Policy.ALLOWED),
  PWRITEV(296, Policy.ALLOWED),
  FTRUNCATE(77, Policy.ALLOWED),
  FALLOCATE(285, Policy.ALLOWED),
  FCHDIR(81, Policy.ALLOWED),
  PIPE(22, Policy.ALLOWED),
  PIPE2(293, Policy.ALLOWED),
  EVENTFD(284, Policy.ALLOWED),
  EVENTFD2(290, Policy.ALLOWED),
  MEMFD_CREATE(319, Policy.ALLOWED),
  EPOLL_CREATE(213, Policy.ALLOWED),
  EPOLL_CREATE1(291, Policy.ALLOWED),
  SOCKETPAIR(53, Policy.ALLOWED),
  GETSOCKNAME(51, Policy.ALLOWED),
  GETPEERNAME(52, Policy.ALLOWED),
  GETSOCKOPT(55, Policy.ALLOWED),

  // Nothing in a simulation depends on these.
  FSYNC(74, Policy.IGNORED),
  FDATASYNC(75, Policy.IGNORED),
  SYNC_FILE_RANGE(277, Policy.IGNORED),
  FADVISE64(221, Policy.IGNORED),
  READAHEAD(187, Policy.IGNORED),
  FLOCK(73, Policy.IGNORED),
  MLOCK(149, Policy.IGNORED),
  MUNLOCK(150, Policy.IGNORED),
  MLOCKALL(151, Policy.IGNORED),
  MUNLOCKALL(152, Policy.IGNORED),
  SCHED_SETAFFINITY(203, Policy.IGNORED),
  SCHED_SETPARAM(142, Policy.IGNORED),
  SCHED_SETSCHEDULER(144, Policy.IGNORED),
  SCHED_GETSCHEDULER(145, Policy.IGNORED),
  SETPRIORITY(141, Policy.IGNORED),
  SETPGID(109, Policy.IGNORED),
  SETSOCKOPT(54, Policy.IGNORED),
  BIND(49, Policy.IGNORED),
  SETSID(112, Policy.IGNORED),
  CHMOD(90, Policy.IGNORED),
  FCHMOD(91, Policy.IGNORED),
  FCHMODAT(268, Policy.IGNORED),
  CHOWN(92, Policy.IGNORED),
  FCHOWN(93, Policy.IGNORED),
  LCHOWN(94, Policy.IGNORED),
  FCHOWNAT(260, Policy.IGNORED),
  UTIME(132, Policy.IGNORED),
  UTIMES(235, Policy.IGNORED),
  UTIMENSAT(280, Policy.IGNORED),

  // Runtimes probe for these, and do without them.
  CLONE3(435, Policy.ABSENT),
  RSEQ(334, Policy.ABSENT),
  STATX(332, Policy.ABSENT),
  OPENAT2(437, Policy.ABSENT),
  FACCESSAT2(439, Policy.ABSENT),
  FCHMODAT2(452, Policy.ABSENT),
  EPOLL_PWAIT2(441, Policy.ABSENT),
  PREADV2(327, Policy.ABSENT),
  PWRITEV2(328, Policy.ABSENT),
  SENDFILE(40, Policy.ABSENT),
  SPLICE(275, Policy.ABSENT),
  COPY_FILE_RANGE(326, Policy.ABSENT),
  IO_URING_SETUP(425, Policy.ABSENT),
  PIDFD_OPEN(434, Policy.ABSENT),
  PIDFD_SEND_SIGNAL(424, Policy.ABSENT),
  FUTEX_WAITV(449, Policy.ABSENT),
  INOTIFY_INIT(253, Policy.ABSENT),
  INOTIFY_INIT1(294, Policy.ABSENT),
  STATFS(137, Policy.ABSENT),
  FSTATFS(138, Policy.ABSENT),
  MINCORE(27, Policy.ABSENT),
  PKEY_ALLOC(330, Policy.ABSENT),
  GET_MEMPOLICY(239, Policy.ABSENT),
  SET_MEMPOLICY(238, Policy.ABSENT),
  MBIND(237, Policy.ABSENT),
  SCHED_GETATTR(315, Policy.ABSENT),
  CAPGET(125, Policy.ABSENT),

  // Extended attributes.
  SETXATTR(188, Policy.NOT_SUPPORTED),
  LSETXATTR(189, Policy.NOT_SUPPORTED),
  FSETXATTR(190, Policy.NOT_SUPPORTED),
  GETXATTR(191, Policy.NOT_SUPPORTED),
  LGETXATTR(192, Policy.NOT_SUPPORTED),
  FGETXATTR(193, Policy.NOT_SUPPORTED),
  LISTXATTR(194, Policy.NOT_SUPPORTED),
  LLISTXATTR(195, Policy.NOT_SUPPORTED),
  FLISTXATTR(196, Policy.NOT_SUPPORTED),
  REMOVEXATTR(197, Policy.NOT_SUPPORTED),
  LREMOVEXATTR(198, Policy.NOT_SUPPORTED),
  FREMOVEXATTR(199, Policy.NOT_SUPPORTED),

  // A symbolic link could lead out of the node's own folder.
  SYMLINK(88, Policy.DENIED),
  SYMLINKAT(266, Policy.DENIED),

  // Clocks and timers.
  CLOCK_GETTIME(228),
  CLOCK_GETRES(229),
  GETTIMEOFDAY(96),
  TIME(201),
  TIMES(100),
  GETRUSAGE(98),
  NANOSLEEP(35),
  CLOCK_NANOSLEEP(230),
  ALARM(37),
  SETITIMER(38),
  GETITIMER(36),
  TIMER_CREATE(222),
  TIMER_SETTIME(223),
  TIMER_GETTIME(224),
  TIMER_DELETE(226),
  TIMERFD_CREATE(283),
  TIMERFD_SETTIME(286),
  TIMERFD_GETTIME(287),

  // Threads, processes and signals.
  FUTEX(202),
  SCHED_YIELD(24),
  CLONE(56),
  FORK(57),
  VFORK(58),
  EXECVE(59),
  EXIT(60),
  EXIT_GROUP(231),
  WAIT4(61),
  WAITID(247),
  SET_TID_ADDRESS(218),
  GETPID(39),
  GETTID(186),
  GETPPID(110),
  GETPGRP(111),
  GETPGID(121),
  GETSID(124),
  KILL(62),
  TKILL(200),
  TGKILL(234),
  PAUSE(34),
  RT_SIGSUSPEND(130),
  RT_SIGTIMEDWAIT(128),

  // Descriptors.
  READ(0),
  READV(19),
  PREAD64(17),
  PREADV(295),
  WRITE(1),
  WRITEV(20),
  CLOSE(3),
  SHUTDOWN(48),
  EPOLL_CTL(233),
  CLOSE_RANGE(436),
  DUP3(292),
  DUP2(33),
  IOCTL(16),
  FCNTL(72),
  POLL(7),
  PPOLL(271),
  SELECT(23),
  PSELECT6(270),
  EPOLL_WAIT(232),
  EPOLL_PWAIT(281),
  SOCKET(41),
  RECVFROM(45),
  RECVMSG(47),
  SENDTO(44),
  SENDMSG(46),

  // Paths.
  OPEN(2),
  OPENAT(257),
  CREAT(85),
  STAT(4),
  LSTAT(6),
  FSTAT(5),
  NEWFSTATAT(262),
  ACCESS(21),
  FACCESSAT(269),
  READLINK(89),
  READLINKAT(267),
  GETCWD(79),
  CHDIR(80),
  MKDIR(83),
  MKDIRAT(258),
  RMDIR(84),
  UNLINK(87),
  UNLINKAT(263),
  RENAME(82),
  RENAMEAT(264),
  RENAMEAT2(316),
  GETDENTS64(217),
  LINK(86),
  LINKAT(265),
  TRUNCATE(76),

  // The machine.
  GETRANDOM(318),
  SCHED_GETAFFINITY(204),
  SCHED_GETPARAM(143),
  GETPRIORITY(140),
  GETCPU(309),
  SYSINFO(99),
  PRCTL(157),
  PRLIMIT64(302),

  // These have no handler. They are listed for their names, or for the supervisor's own use.
  CONNECT(42),

  LISTEN(50),
  ACCEPT(43),
  ACCEPT4(288),
  SENDMMSG(307),
  RECVMMSG(299),
  SIGNALFD(282),
  SIGNALFD4(289),
  RT_SIGQUEUEINFO(129),
  RT_TGSIGQUEUEINFO(297),
  EXECVEAT(322),
  MKNOD(133),
  MKNODAT(259),
  SHMGET(29),
  SEMGET(64),
  MSGGET(68),
  SETUID(105),
  SETGID(106),
  SETTIMEOFDAY(164),
  CLOCK_SETTIME(227),
  MOUNT(165),
  CHROOT(161),
  UNSHARE(272),
  SECCOMP(317),
  PERF_EVENT_OPEN(298),
  PERSONALITY(135),
  PTRACE(101),
  PROCESS_VM_READV(310),
  PROCESS_VM_WRITEV(311),
  PIDFD_GETFD(438);

  private static final @Nullable Syscall[] BY_NUMBER = new Syscall[512];

  static {
    for (Syscall call : values()) {
      BY_NUMBER[call.number] = call;
    }
  }

  /** What the seccomp filter does with a call. */
  public enum Policy {
    /** The kernel executes it. */
    ALLOWED,
    /** It succeeds without an effect. */
    IGNORED,
    /** It fails with ENOSYS, as on an older kernel. */
    ABSENT,
    /** It fails with EOPNOTSUPP, as on a simpler file system. */
    NOT_SUPPORTED,
    /** It fails with EPERM. */
    DENIED,
    /** The supervisor handles it, or ends the run if it has no handler. */
    TRACED
  }

  private final int number;
  private final Policy policy;

  Syscall(int number) {
    this(number, Policy.TRACED);
  }

  Syscall(int number, Policy policy) {
    this.number = number;
    this.policy = policy;
  }

  public static Optional<Syscall> of(long number) {
    return number >= 0 && number < BY_NUMBER.length
        ? Optional.ofNullable(BY_NUMBER[(int) number])
        : Optional.empty();
  }

  int number() {
    return number;
  }

  public Policy policy() {
    return policy;
  }

  /** Returns the name in the manual pages. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
