package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;
import dev.faultline.maelstrom.kernel.Kernel;
import dev.faultline.maelstrom.kernel.NodeEndedException;
import dev.faultline.maelstrom.kernel.ProcessTable;
import dev.faultline.maelstrom.kernel.SyscallHandler;
import dev.faultline.maelstrom.kernel.SyscallResult;
import dev.faultline.maelstrom.kernel.TracedProcess.TimerKind;
import dev.faultline.maelstrom.linux.Descriptor;
import dev.faultline.maelstrom.linux.Syscall;

/** Passes each traced system call to its handler. A call without one ends the run. */
public final class SyscallDispatcher implements SyscallHandler {
  /** What {@code getpriority} returns for a nice value of zero. */
  private static final int DEFAULT_PRIORITY = 20;

  private final ProcessTable table;
  private final ClockCalls clocks;
  private final TimerCalls timers;
  private final FutexCalls futexes;
  private final ProcessCalls processes;
  private final SignalCalls signals;
  private final DescriptorCalls descriptors;
  private final PollCalls polls;
  private final PathCalls paths;
  private final MachineCalls machine;
  private final StatCalls stats;
  private final DirectoryCalls directories;

  public SyscallDispatcher(Kernel kernel, PrivateFiles files) {
    this.table = kernel.processes();
    this.clocks = new ClockCalls(kernel.clock());
    this.timers = new TimerCalls(kernel);
    this.futexes = new FutexCalls(kernel);
    this.processes = new ProcessCalls(kernel);
    this.signals = new SignalCalls(kernel);
    this.descriptors = new DescriptorCalls(kernel);
    this.polls = new PollCalls(kernel.clock());
    PathResolver resolver = new PathResolver(files);
    this.paths = new PathCalls(files, resolver);
    this.stats = new StatCalls(kernel.clock(), resolver, paths);
    this.directories = new DirectoryCalls(files, resolver);
    this.machine = new MachineCalls(kernel);
  }

  @Override
  public SyscallResult handle(Call call) {
    long number = call.entry().syscallNumber();
    Syscall syscall =
        Syscall.of(number)
            .orElseThrow(() -> NodeEndedException.unsupported("made system call " + number));

    return switch (syscall) {
      case CLOCK_GETTIME -> clocks.clockGettime(call);
      case CLOCK_GETRES -> clocks.clockGetres(call);
      case GETTIMEOFDAY -> clocks.gettimeofday(call);
      case TIME -> clocks.time(call);
      case TIMES -> clocks.times(call);
      case GETRUSAGE -> clocks.getrusage(call);
      case NANOSLEEP -> clocks.nanosleep(call);
      case CLOCK_NANOSLEEP -> clocks.clockNanosleep(call);

      case ALARM -> timers.alarm(call);
      case SETITIMER -> timers.setitimer(call);
      case GETITIMER -> timers.getitimer(call);
      case TIMER_CREATE -> timers.timerCreate(call);
      case TIMER_SETTIME -> timers.settime(call, TimerKind.POSIX);
      case TIMER_GETTIME -> timers.gettime(call, TimerKind.POSIX);
      case TIMER_DELETE -> timers.timerDelete(call);
      case TIMERFD_CREATE -> timers.timerfdCreate(call);
      case TIMERFD_SETTIME -> timers.settime(call, TimerKind.DESCRIPTOR);
      case TIMERFD_GETTIME -> timers.gettime(call, TimerKind.DESCRIPTOR);

      case FUTEX -> futexes.futex(call);
      case SCHED_YIELD -> SyscallResult.emptyPoll(0);
      case CLONE -> processes.clone(call, call.arg(0), call.arg(1));
      case FORK -> processes.fork(call);
      case VFORK -> processes.vfork(call);
      case EXECVE -> processes.execve(call, paths.argumentsForReading(call, PathArgument.FIRST));
      case EXIT -> processes.exit(call);
      case EXIT_GROUP -> SyscallResult.RESUME;
      case WAIT4 -> processes.wait4(call);
      case WAITID -> processes.waitid(call);
      case SET_TID_ADDRESS -> processes.setTidAddress(call);
      case GETPID -> SyscallResult.value(call.process().id());
      case GETTID -> SyscallResult.value(call.thread().id());
      case GETPPID -> SyscallResult.value(call.process().parentId());
      case GETPGRP, GETPGID, GETSID -> SyscallResult.value(table.rootId());

      case KILL -> signals.kill(call);
      case TKILL -> signals.killThread(call.intArg(0), call.intArg(1));
      case TGKILL -> signals.killThread(call.intArg(1), call.intArg(2));
      case PAUSE -> signals.pause();
      case RT_SIGSUSPEND -> signals.sigsuspend(call);
      case RT_SIGTIMEDWAIT -> signals.sigtimedwait(call);

      case READ, PREAD64 -> descriptors.read(call, IoVector.ofBuffer(call));
      case READV, PREADV -> descriptors.read(call, IoVector.ofArray(call));
      case WRITE -> descriptors.write(call, IoVector.ofBuffer(call));
      case WRITEV -> descriptors.write(call, IoVector.ofArray(call));
      case IOCTL -> descriptors.ioctl(call);
      case FCNTL -> descriptors.fcntl(call);
      case CLOSE -> descriptors.close(call, call.intArg(0), call.intArg(0));
      case CLOSE_RANGE ->
          descriptors.close(call, call.intArg(0), Integer.toUnsignedLong(call.intArg(1)));
      case DUP2, DUP3 -> descriptors.close(call, call.intArg(1), call.intArg(1));
      case EPOLL_CTL, SHUTDOWN -> descriptors.changeReadiness();
      case POLL -> polls.poll(call);
      case PPOLL -> polls.ppoll(call);
      case SELECT -> polls.select(call, TimeStructs.TIMEVAL);
      case PSELECT6 -> polls.pselect(call);
      case EPOLL_WAIT -> polls.epollWait(call);
      case EPOLL_PWAIT -> polls.epollPwait(call);

      case SOCKET -> NetworkGuard.socket(call);
      case RECVFROM -> descriptors.exchange(call, syscall, Descriptor.POLLIN, 3);
      case RECVMSG -> descriptors.exchange(call, syscall, Descriptor.POLLIN, 2);
      case SENDTO -> {
        NetworkGuard.requireNoAddress(call.arg(4), syscall);
        yield descriptors.exchange(call, syscall, Descriptor.POLLOUT, 3);
      }
      case SENDMSG -> {
        NetworkGuard.requireNoAddress(call.memory().readLong(call.arg(1)), syscall);
        yield descriptors.exchange(call, syscall, Descriptor.POLLOUT, 2);
      }
      case CONNECT, LISTEN, ACCEPT, ACCEPT4, SENDMMSG, RECVMMSG ->
          throw NetworkGuard.refusal(syscall);

      case OPEN -> paths.open(call, syscall, PathArgument.FIRST, call.intArg(1));
      case OPENAT -> paths.open(call, syscall, PathArgument.FIRST_AT, call.intArg(2));
      case CREAT -> paths.open(call, syscall, PathArgument.FIRST, PathCalls.CREAT_FLAGS);
      case STAT, LSTAT -> stats.stat(call, syscall, PathArgument.FIRST);
      case NEWFSTATAT -> stats.stat(call, syscall, PathArgument.FIRST_AT);
      case FSTAT -> stats.fstat(call);
      case GETDENTS64 -> directories.getdents(call);
      case ACCESS, CHDIR -> paths.read(call, syscall, PathArgument.FIRST);
      case READLINK -> paths.readlink(call, syscall, PathArgument.FIRST);
      case READLINKAT -> paths.readlink(call, syscall, PathArgument.FIRST_AT);
      case FACCESSAT -> paths.read(call, syscall, PathArgument.FIRST_AT);
      case GETCWD -> paths.getcwd(call);
      case MKDIR, TRUNCATE -> paths.write(call, syscall, PathArgument.FIRST, true);
      case MKDIRAT -> paths.write(call, syscall, PathArgument.FIRST_AT, true);
      case RMDIR, UNLINK -> paths.remove(call, syscall, PathArgument.FIRST);
      case UNLINKAT -> paths.remove(call, syscall, PathArgument.FIRST_AT);
      case RENAME, LINK -> paths.move(call, syscall, PathArgument.FIRST, PathArgument.SECOND);
      case RENAMEAT, RENAMEAT2, LINKAT ->
          paths.move(call, syscall, PathArgument.FIRST_AT, PathArgument.SECOND_AT);

      case GETRANDOM -> machine.getrandom(call);
      case SCHED_GETAFFINITY -> machine.schedGetaffinity(call);
      case SCHED_GETPARAM -> machine.zeros(call, call.arg(1));
      case GETCPU -> machine.zeros(call, call.arg(0), call.arg(1));
      case GETPRIORITY -> SyscallResult.value(DEFAULT_PRIORITY);
      case SYSINFO -> machine.sysinfo(call);
      case PRCTL -> machine.prctl(call);
      case PRLIMIT64 -> machine.prlimit(call);

      default -> throw NodeEndedException.unsupported("called " + syscall);
    };
  }
}
