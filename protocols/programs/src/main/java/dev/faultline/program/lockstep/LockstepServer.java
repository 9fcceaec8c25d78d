package dev.faultline.program.lockstep;

import dev.faultline.program.kernel.ProcessTimers;
import dev.faultline.program.wire.WorkerResponse;
import dev.faultline.simulation.external.HangTimer;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The processes of a native server: a parent, its children and their threads. One runs at a time,
 * until it would block. Of those that can go on, the seed picks the next.
 */
public final class LockstepServer implements Closeable {
  private static final int MAX_TURNS_PER_EVENT = 1_000_000;
  private static final int SECONDS_TO_EXIT = 5;
  private static final int EIO = 5;

  private final Process root;
  private final ServerSocketChannel listener;
  private final ProcessTimers clock;
  private final SplittableRandom random;
  private final Runnable heartbeat;

  /** By virtual process id, so the parent is the first. */
  private final NavigableMap<Integer, Member> members = new TreeMap<>();

  private final List<Member> ready = new ArrayList<>();
  private final List<DiskRequest> requests = new ArrayList<>();
  private final Member parent;

  /** A process or thread, which waits unless it has its turn. */
  public static final class Member {
    private final int pid;
    private final long realPid;
    private final ControlChannel channel;
    private Report.Kind state = Report.Kind.WAITS;
    private long deadline = WorkerResponse.NEVER;
    private long turns;
    private int signal;
    private int exited;
    private int error;

    private Member(int pid, long realPid, ControlChannel channel) {
      this.pid = pid;
      this.realPid = realPid;
      this.channel = channel;
    }

    public long turns() {
      return turns;
    }

    /** Returns whether one of its sockets has had no room for its output. */
    public boolean waitsToSend() {
      return state == Report.Kind.WAITS_TO_SEND;
    }

    public boolean waitsForLock() {
      return state == Report.Kind.WAITS_FOR_LOCK;
    }

    private boolean waitsForDisk() {
      return state == Report.Kind.WRITES_WAL || state == Report.Kind.SYNCS;
    }
  }

  /**
   * Starts a server, whose first turn is the next.
   *
   * @param command preloads the {@link LockstepLibrary}
   * @param socket the path of the control socket, in a private folder
   */
  public LockstepServer(
      ProcessBuilder command,
      Path socket,
      ProcessTimers clock,
      SplittableRandom random,
      Runnable heartbeat)
      throws IOException {
    this.clock = clock;
    this.random = random;
    this.heartbeat = heartbeat;
    Files.deleteIfExists(socket);
    this.listener =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(socket), 1024);
    ServerUser.give(socket);
    listener.configureBlocking(false);
    command.environment().put("LOCKSTEP_SOCKET", socket.toString());
    command.environment().put("LOCKSTEP_SEED", Long.toUnsignedString(random.nextLong()));
    this.root = command.start();
    this.parent = admit();
    wake(parent);
  }

  /** Waits until a new process has connected, and has ended its set-up. */
  private Member admit() throws IOException {
    TurnWatchdog watchdog = new TurnWatchdog(root.pid(), heartbeat);
    try (Selector selector = Selector.open()) {
      listener.register(selector, SelectionKey.OP_ACCEPT);
      while (selector.select(HangTimer.POLL_INTERVAL.toMillis()) == 0) {
        if (!root.isAlive()) {
          throw new IOException("it exited before its first turn");
        }
        watchdog.poll();
      }
    }
    ControlChannel channel = new ControlChannel(Objects.requireNonNull(listener.accept()));
    long ids = channel.read(watchdog).orElseThrow().value();
    Member member = new Member((int) (ids >>> Integer.SIZE), (int) ids, channel);
    members.put(member.pid, member);
    return member;
  }

  /** Lets a process go on, because something has happened that it may wait for. */
  public void wake(Member member) {
    if (!member.waitsForDisk() && members.containsKey(member.pid) && !ready.contains(member)) {
      ready.add(member);
    }
  }

  public Member parent() {
    return parent;
  }

  /** Gives the parent a turn, and returns the children that it has forked. */
  public List<Member> fork() throws IOException {
    int last = members.lastKey();
    turn(parent);
    return List.copyOf(members.tailMap(last, false).values());
  }

  public void signal(int signal) {
    parent.signal = signal;
    wake(parent);
  }

  /** Gives turns until all processes wait. */
  public void run() throws IOException {
    members.values().stream()
        .filter(member -> member.deadline <= clock.nanoTime())
        .forEach(this::wake);
    for (int turns = 0; !ready.isEmpty() && isRunning(); turns++) {
      if (turns == MAX_TURNS_PER_EVENT) {
        throw new IOException(
            "its processes keep waking each other, and simulated time cannot pass");
      }
      turn(ready.get(random.nextInt(ready.size())));
    }
  }

  private void turn(Member member) throws IOException {
    ready.remove(member);
    member.turns++;
    member.channel.send(
        new Grant(
            clock.nanoTime(), clock.epochNanos(), member.signal, member.exited, member.error));
    member.signal = 0;
    member.exited = 0;
    member.error = 0;
    int forks = follow(member, new TurnWatchdog(member.realPid, heartbeat));
    int last = members.isEmpty() ? 0 : members.lastKey();
    // Children connect in any order, which must not decide that of their turns.
    for (int i = 0; i < forks; i++) {
      admit();
    }
    members.tailMap(last, false).values().forEach(this::wake);
    if (member.realPid == parent.realPid && !member.equals(parent)) {
      // A thread can report its result through a pipe.
      wake(parent);
    }
    if (!members.containsKey(member.pid) && isRunning()) {
      parent.exited = member.pid;
      if (!parent.waitsForDisk()) {
        turn(parent);
      }
    }
  }

  /** Reads the reports of a turn, and returns how many children and threads it has started. */
  private int follow(Member member, TurnWatchdog watchdog) throws IOException {
    int forks = 0;
    while (true) {
      Optional<Report> next = member.channel.read(watchdog);
      if (next.isEmpty()) {
        members.remove(member.pid);
        member.state = Report.Kind.WAITS;
        member.channel.close();
        return forks;
      }
      Report report = next.get();
      switch (report.kind()) {
        case STARTED -> throw new IllegalStateException("a process has started twice");
        case FORKED -> forks++;
        case SIGNALLED ->
            Optional.ofNullable(members.get((int) report.value())).ifPresent(this::wake);
        case POSTED ->
            members.values().stream()
                .filter(other -> !other.equals(member) && other.state == Report.Kind.WAITS_FOR_POST)
                .forEach(this::wake);
        case WAITS, WAITS_TO_SEND, WAITS_FOR_LOCK, WAITS_FOR_POST -> {
          member.state = report.kind();
          member.deadline = report.value();
          return forks;
        }
        case WRITES_WAL, SYNCS -> {
          member.state = report.kind();
          member.deadline = WorkerResponse.NEVER;
          requests.add(
              report.kind() == Report.Kind.SYNCS
                  ? new DiskRequest.FileSync(member.pid, report.value())
                  : member.channel.readWalWrite(member.pid, (int) report.value(), watchdog));
          return forks;
        }
      }
    }
  }

  /** Returns the requests since the last call. Each needs a {@link #complete}. */
  public List<DiskRequest> takeRequests() {
    List<DiskRequest> taken = List.copyOf(requests);
    requests.clear();
    return taken;
  }

  /** Ends the wait for the disk. */
  public void complete(DiskRequest request, boolean isDurable) {
    Member waiter = Objects.requireNonNull(members.get(request.process()));
    waiter.state = Report.Kind.WAITS;
    waiter.error = isDurable ? 0 : EIO;
    wake(waiter);
  }

  /** Returns the monotonic time of the next timeout of any process. */
  public long nextDeadline() {
    return members.values().stream()
        .mapToLong(member -> member.deadline)
        .min()
        .orElse(WorkerResponse.NEVER);
  }

  public boolean isRunning() {
    return members.containsKey(parent.pid);
  }

  /** Ends all processes without another turn, as a crash does. */
  @Override
  public void close() throws IOException {
    listener.close();
    for (Member member : members.values()) {
      member.channel.close();
    }
    members.clear();
    try {
      root.waitFor(SECONDS_TO_EXIT, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // Linux then kills whatever is left.
    root.getOutputStream().close();
  }

  /** Returns the parent's exit status, after {@link #close}. */
  public int exitStatus() {
    return root.onExit().join().exitValue();
  }
}
