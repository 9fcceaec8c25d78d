package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.Signals;
import dev.faultline.maelstrom.linux.SupportMemory;
import dev.faultline.maelstrom.linux.Syscall;
import dev.faultline.maelstrom.linux.Tracee;
import dev.faultline.maelstrom.linux.WaitStatus;
import dev.faultline.maelstrom.process.EndCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The processes and threads of a node, with ids that are the same in every run. */
public final class ProcessTable {
  private static final int MAX_THREADS = 4096;
  private static final int MAX_PROCESSES = 64;
  private static final int INIT_ID = 1;

  // Each node has its own range of ids, all below the largest that Linux assigns.
  private static final int FIRST_ID = 1000;
  private static final int IDS_PER_NODE = 211;
  private static final int ID_LIMIT = 4_000_000;

  private final Kernel kernel;
  private final int rootId;

  /** The living processes, and those for which their parents have not yet waited. */
  private final List<TracedProcess> processes = new ArrayList<>();

  private final List<TracedThread> threads = new ArrayList<>();
  private int nextId;

  ProcessTable(Kernel kernel, int processNumber) {
    this.kernel = kernel;
    this.rootId = FIRST_ID + (int) ((long) processNumber * IDS_PER_NODE % ID_LIMIT);
    this.nextId = rootId;
  }

  /** Returns the id of the node's first process, which also leads its only process group. */
  public int rootId() {
    return rootId;
  }

  public List<TracedProcess> processes() {
    return processes;
  }

  public List<TracedThread> threads() {
    return threads;
  }

  TracedThread addRoot(Tracee tracee) {
    return addProcess(tracee, INIT_ID);
  }

  public TracedThread addProcess(Tracee tracee, int parentId) {
    TracedProcess process = new TracedProcess(kernel.libc(), tracee.realId(), nextId, parentId);

    processes.stream()
        .filter(parent -> parent.id() == parentId)
        .flatMap(parent -> parent.breakpoints.entrySet().stream())
        .forEach(site ->
            process.breakpoints.put(site.getKey(), new SpinBreakpoint(site.getValue().original())));
    processes.add(process);
    if (processes.stream().filter(other -> !other.hasEnded()).count() >= MAX_PROCESSES) {
      throw new NodeEndedException(EndCause.LIMIT, "ran more than " + MAX_PROCESSES + " processes");
    }
    return addThread(tracee, process);
  }

  public TracedThread addThread(Tracee tracee, TracedProcess process) {
    TracedThread thread = new TracedThread(tracee, process, nextId++);
    thread.signalled = process.threads.stream().anyMatch(other -> other.signalled);
    process.threads.add(thread);
    threads.add(thread);
    if (threads.size() > MAX_THREADS) {
      throw new NodeEndedException(EndCause.LIMIT, "ran more than " + MAX_THREADS + " threads");
    }
    return thread;
  }

  /** Prepares a thread that has just executed a program. Linux has killed the others. */
  public void executed(TracedThread thread) {
    TracedProcess process = thread.process();
    List.copyOf(process.threads).stream().filter(other -> other != thread).forEach(this::reap);
    process.timers().keySet().removeIf(id -> id.kind() != TracedProcess.TimerKind.ALARM);
    process.executed();
    kernel.clock().invalidatePublished();
    thread.setClearIdAddress(0);
    SupportMemory.map(thread.tracee());
    AuxiliaryVector.rewrite(thread.tracee(), kernel.random());
    kernel.noteActivity();
  }

  /** Sends a signal to a process, or to one of its threads. */
  public void signal(TracedProcess process, Optional<TracedThread> thread, int signal) {
    if (process.hasEnded()) {
      return;
    }
    Errno.check(
        thread.isPresent()
            ? kernel.libc().syscall(Syscall.TKILL, thread.get().tracee().realId(), signal)
            : kernel.libc().syscall(Syscall.KILL, process.realId(), signal),
        "kill");
    if (signal == Signals.SIGKILL) {
      // It is the only signal that acts on stopped threads.
      List.copyOf(process.threads).forEach(this::reap);
      processEnded(process, new WaitStatus(signal));
    } else {
      noteSignal(process);
    }
  }

  /** Handles the end of the running thread. */
  void ended(TracedThread thread, WaitStatus status) {
    if (status.fatalSignal() == Signals.SIGKILL) {
      throw new KilledFromOutsideException();
    }
    TracedProcess process = thread.process();
    remove(thread);
    if (thread.exitsAlone()) {
      kernel.futexes().wakeJoiners(thread);
      kernel.noteActivity();
    } else {
      List.copyOf(process.threads).forEach(this::reap);
      processEnded(process, status);
    }
  }

  private void processEnded(TracedProcess process, WaitStatus status) {
    process.descriptors().close();
    process.timers().clear();
    if (process.id() == rootId) {
      throw new NodeEndedException(
          EndCause.EXIT,
          status.fatalSignal() == 0
              ? "exited with status " + status.exitStatus()
              : "was killed by " + Signals.name(status.fatalSignal()));
    }
    // Linux has sent SIGCHLD.
    processes.stream().filter(other -> other.id() == process.parentId()).forEach(this::noteSignal);
    kernel.noteProgress();
  }

  private void noteSignal(TracedProcess process) {
    process.threads.forEach(thread -> thread.signalled = true);
    kernel.noteActivity();
  }

  private void reap(TracedThread thread) {
    thread.tracee().await();
    remove(thread);
  }

  private void remove(TracedThread thread) {
    threads.remove(thread);
    thread.process().threads.remove(thread);
    kernel.futexes().cancel(thread);
  }

  void close() {
    processes.forEach(process -> process.descriptors().close());
    processes.clear();
  }
}
