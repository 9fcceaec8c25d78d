package dev.faultline.program.system;

import dev.faultline.history.Outcome;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.ExternalResourceOwner;
import dev.faultline.node.NodeFailureException;
import dev.faultline.node.PauseListener;
import dev.faultline.node.Shutdown;
import dev.faultline.node.StallableNode;
import dev.faultline.node.Termination;
import dev.faultline.node.Timer;
import dev.faultline.program.config.InitStep;
import dev.faultline.program.config.ProcessSpecBuilder;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.program.launcher.GuestProcessProxy;
import dev.faultline.program.wire.FailureKind;
import dev.faultline.program.wire.Packet;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.ProcessSpec;
import dev.faultline.program.wire.TcpSegment;
import dev.faultline.program.wire.UdpPacket;
import dev.faultline.program.wire.WorkerResponse;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.simulation.external.LogLineFactExtractor;
import dev.faultline.simulation.external.WakeUpTimer;
import dev.faultline.trace.Fact;
import dev.faultline.trace.LogMark;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A server or client that passes each of its events to a process, and carries out what that did.
 */
final class ProgramNode
    implements Client<Packet, Object, Object>,
        ConnectionListener<Packet>,
        ExternalResourceOwner,
        PauseListener,
        StallableNode {

  /** How often a process that has exited because of a disk fault checks whether it can restart. */
  private static final Duration DISK_POLL = Duration.ofMillis(100);

  /** How often a node that waits for others checks whether it can start. */
  private static final Duration DEPENDENCY_POLL = Duration.ofMillis(50);

  /** The delay before the restart of a server that has exited for lack of a dependency. */
  private static final Duration SUPERVISOR_DELAY = Duration.ofSeconds(2);

  record View(String main, boolean running) {}

  /** Triggers know it as {@link ProgramConfig#STARTED}. */
  record ProcessStarted() implements Fact {
    @Override
    public String describe() {
      return "started a process";
    }
  }

  private final Context<Packet> context;
  private final ProcessSpecBuilder specs;
  private final ProgramConfig config;
  private final ProcessSpec spec;
  private final OperationTracker operations;
  private final LogLineFactExtractor log;
  private final AssertionOutputHandler assertions;
  private final NodeFileStore files;
  private final StartSequence sequence;
  private final RunningTimeClock runningTime;
  private final DiskErrorTracker diskErrors;
  private final DependencyOutageTracker outages;
  private final CallSiteReporter calls;
  private final NodeNetwork network;
  private final ProgramDiagnostics diagnostics;
  private final StandInRefusals refusals;
  private final WakeUpTimer wake;
  private final Timer restart;

  private @Nullable GuestProcessProxy process;
  private @Nullable Shutdown shutdown;
  private Optional<Timer> exitTimeout = Optional.empty();

  ProgramNode(
      Context<Packet> context,
      ProcessSpecBuilder specs,
      ClassLoader loader,
      Optional<OperationLabeler> async) {
    this.context = context;
    this.specs = specs;
    this.config = specs.config();
    this.spec = specs.of(context.self());
    this.operations = new OperationTracker(context, loader, async);
    this.files = new NodeFileStore(context);
    this.assertions = new AssertionOutputHandler(context, config.ignoredAssertions());
    this.sequence = new StartSequence(context, specs, files);
    this.network = new NodeNetwork(context, this::receive);
    this.diagnostics = ProgramDiagnostics.of(context);
    diagnostics.up(
        context.self(), sequence, () -> process == null ? List.of() : process.busyThreads());
    this.log =
        new LogLineFactExtractor(
            context, config.facts(), !spec.isClient(), FailureKind.UNSUPPORTED.checkName());
    this.runningTime = new RunningTimeClock(context::nanoTime);
    this.diskErrors = new DiskErrorTracker(runningTime);
    this.outages = new DependencyOutageTracker(context, sequence, config.startsWithin());
    this.refusals = StandInRefusals.of(context);
    this.calls = new CallSiteReporter(context, runningTime, this::handle);
    this.wake = new WakeUpTimer(context, "timeout", () -> handle(new ProcessInputEvent.Wake()));
    this.restart = context.timer("restart", this::start);
  }

  @Override
  public void start() {
    if (diskErrors.hasError() && files.isBroken()) {
      restart.restart(DISK_POLL);
      return;
    }
    Optional<String> before = sequence.whyNotStarted();
    switch (sequence.next()) {
      case StartSequence.Wait(String reason) -> {
        if (!before.equals(Optional.of(reason))) {
          context.report(new LogMark(reason));
        }
        restart.restart(DEPENDENCY_POLL);
      }
      case StartSequence.RunStep(InitStep step) -> launch(specs.of(context.self(), step));
      case StartSequence.RunMain main -> {
        launch(spec);
        operations.takeHeld().forEach(this::handle);
      }
    }
  }

  private void launch(ProcessSpec launched) {
    context.report(new LogMark("started " + launched.entryPoint()));
    diskErrors.processStarted();
    outages.processStarted();
    process = new GuestProcessProxy(context);
    if (!launched.isClient() && sequence.runningStep().isEmpty()) {
      context.report(new ProcessStarted());
    }
    handle(new ProcessInputEvent.Start(launched, files.open(launched)));
  }

  @Override
  public void receive(NodeId from, Packet packet) {
    if (process == null) {
      if (packet.reportsRefusal()) {
        context.send(from, packet.refusal());
      }
      return;
    }
    handle(
        switch (packet) {
          case TcpSegment segment -> new ProcessInputEvent.Receive(from.name(), segment);
          case UdpPacket udp -> new ProcessInputEvent.ReceiveUdp(from.name(), udp);
        });
  }

  @Override
  public void refused(NodeId peer, Packet packet) {
    receive(peer, packet.refusal());
  }

  @Override
  public void disconnected(NodeId peer) {
    handle(new ProcessInputEvent.Disconnect(peer.name()));
  }

  @Override
  public void invoke(Object request, Consumer<Outcome<Object>> callback) {
    invoke(request, Long.MAX_VALUE, callback);
  }

  @Override
  public void invoke(Object request, long timeoutNanos, Consumer<Outcome<Object>> callback) {
    invoke(request, timeoutNanos, new OperationLabels(), callback);
  }

  @Override
  public void invoke(
      Object request,
      long timeoutNanos,
      OperationLabels labels,
      Consumer<Outcome<Object>> callback) {
    ProcessInputEvent.Invoke invoke = operations.begin(request, timeoutNanos, labels, callback);
    if (sequence.whyNotStarted().isPresent()) {
      operations.hold(invoke);
    } else {
      handle(invoke);
    }
  }

  @Override
  public void stop(Shutdown request) {
    shutdown = request;
    if (process == null) {
      request.exit();
    }
    handle(new ProcessInputEvent.Stop());
  }

  private void handle(ProcessInputEvent input) {
    if (process == null) {
      return;
    }
    WorkerResponse response =
        calls.finish(process, process.handle(input, context, files.isFull(), calls.watch()));
    if (response.wakeAt() == WorkerResponse.NEVER) {
      wake.cancel();
    } else {
      wake.setTo(response.wakeAt());
    }
    response.outputs().forEach(this::apply);
  }

  private void apply(ProcessOutputAction output) {
    switch (output) {
      case ProcessOutputAction.Send send -> network.send(send.peer(), send.segment());
      case ProcessOutputAction.Respond response -> network.respond(response);
      case ProcessOutputAction.SendUdp send -> network.send(send.peer(), send.packet());
      case ProcessOutputAction.Multicast multicast -> network.multicast(multicast);
      case ProcessOutputAction.GroupMembership membership -> network.update(membership);
      case ProcessOutputAction.Change change -> files.write(change.change());
      case ProcessOutputAction.Sync sync -> sync(sync);
      case ProcessOutputAction.DiskError error -> diskErrors.errorOccurred();
      case ProcessOutputAction.Listen listen -> sequence.listens(listen.port());
      case ProcessOutputAction.Log line -> {
        log.report(line.line());
        sequence.logged(line.line());
        diagnostics.logged(context, line.line());
        refusals.logged(context, spec.entryPoint(), line.line());
      }
      case ProcessOutputAction.Notice notice ->
          context.report(new NoticeCollector.Noticed(notice.kind(), notice.subject()));
      case ProcessOutputAction.LockWait wait -> context.report(wait);
      case ProcessOutputAction.BusyThreads neverInAnEvent -> {}
      case ProcessOutputAction.AssertionSeen seen -> assertions.report(seen);
      case ProcessOutputAction.AssertionFailed failed ->
          assertions.failure(failed).ifPresent(this::apply);
      case ProcessOutputAction.Complete completion -> operations.complete(completion);
      case ProcessOutputAction.MainThrew thrown -> mainThrew(thrown);
      case ProcessOutputAction.Exiting exiting -> {
        exitTimeout.ifPresent(Timer::cancel);
        exiting();
      }
      case ProcessOutputAction.Exit exit -> exited(exit);
      case ProcessOutputAction.Fail failure ->
          throw failure(failure.kind(), failure.reason(), failure.stack());
      case ProcessOutputAction.Visited code -> calls.report(code);
      case ProcessOutputAction.Reached answered -> {}
      case ProcessOutputAction.Leak leak -> {}
    }
  }

  private void sync(ProcessOutputAction.Sync request) {
    GuestProcessProxy caller = process;
    files.sync(
        request,
        result -> {
          if (Objects.equals(process, caller)) {
            handle(result);
          }
        });
  }

  private void exited(ProcessOutputAction.Exit exit) {
    context.report(new LogMark(exit.reason()));
    release();
    wake.cancel();
    exitTimeout.ifPresent(Timer::cancel);
    if (shutdown != null) {
      shutdown.exit();
    } else if (exit.status() == 0 && sequence.runningStep().isPresent()) {
      sequence.completeStep();
      restart.restart(0);
    } else {
      requireSupervised(FailureKind.EXIT, exit.reason(), exit.stack());
      sequence.exited(exit.reason());
      outages
          .cause()
          .ifPresent(server ->
              context.report(new LogMark("will restart, because " + server + " was unavailable")));
      restart.restart(
          config.restartAfter().orElse(outages.cause().isPresent() ? SUPERVISOR_DELAY : DISK_POLL));
    }
  }

  /**
   * An outage excuses only an exit. No supervisor restarts a process that other threads keep alive.
   */
  private void mainThrew(ProcessOutputAction.MainThrew thrown) {
    requireSupervised(FailureKind.EXCEPTION, thrown.reason(), thrown.stack());
    if (outages.cause().isPresent() && shutdown == null && !diskErrors.isExitExpected()) {
      Timer timeout =
          context.timer(
              "exit",
              () -> {
                throw failure(
                    FailureKind.EXCEPTION, thrown.reason() + ", and did not exit", thrown.stack());
              });
      timeout.restart(DependencyOutageTracker.GRACE_PERIOD);
      exitTimeout = Optional.of(timeout);
    }
  }

  private void exiting() {
    diskErrors.exiting();
    if (!spec.isClient() && config.restartAfter().isEmpty()) {
      outages.exiting();
    }
  }

  /** Reports a failure, unless the scenario expects failures or a fault explains it. */
  private void requireSupervised(FailureKind kind, String reason, String stack) {
    exiting();
    boolean isExplained = diskErrors.isExitExpected() || outages.cause().isPresent();
    if (config.restartAfter().isEmpty() && shutdown == null && !isExplained) {
      throw failure(kind, reason, stack);
    }
  }

  private NodeFailureException failure(FailureKind kind, String reason, String stack) {
    release();
    refusals.failed(context, spec.entryPoint(), reason);
    diagnostics.failed(context.self(), sequence.stepOutput());
    return new NodeFailureException(kind.checkName(), sequence.inStep(reason), stack);
  }

  @Override
  public void terminated(Termination how) {
    sequence.end();
    diagnostics.down(context.self());
    release();
  }

  @Override
  public void release() {
    if (process != null) {
      process.close();
      process = null;
      calls.processEnded();
      network.processEnded();
    }
  }

  @Override
  public Optional<Runnable> stallThread() {
    return calls.stallThread();
  }

  @Override
  public void paused() {
    runningTime.stop();
  }

  @Override
  public void resumed() {
    runningTime.resume();
  }

  @Override
  public Record view() {
    return new View(spec.entryPoint(), process != null);
  }
}
