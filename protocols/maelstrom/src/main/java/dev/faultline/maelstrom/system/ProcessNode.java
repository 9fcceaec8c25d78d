package dev.faultline.maelstrom.system;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.Message;
import dev.faultline.maelstrom.message.OutputLine;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.process.NodeProcess;
import dev.faultline.maelstrom.process.ProcessOutput;
import dev.faultline.maelstrom.process.ProcessRequest;
import dev.faultline.maelstrom.process.ProcessResponse;
import dev.faultline.maelstrom.workload.LimitExceeded;
import dev.faultline.maelstrom.workload.NodeFailed;
import dev.faultline.node.Context;
import dev.faultline.node.ExternalResourceOwner;
import dev.faultline.node.Node;
import dev.faultline.node.NodeFailureException;
import dev.faultline.node.RunScopedState;
import dev.faultline.node.Termination;
import dev.faultline.simulation.capability.ScriptedRecovery;
import dev.faultline.simulation.external.LogLineFactExtractor;
import dev.faultline.simulation.external.WakeUpTimer;
import dev.faultline.trace.LogMark;
import dev.faultline.values.NodeId;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A server that passes each of its events to a process, and sends the messages that it prints. */
final class ProcessNode
    implements Node<Message>,
        ExternalResourceOwner,
        NodeSetUp.Owner,
        ScriptedRecovery.StartingNode {
  /** The state of a process cannot be read. */
  record View() {}

  /** Only the fingerprint has it. Standard error is left out, because logs may name local paths. */
  record Printed(String line) {}

  /** As many lines of standard error as Maelstrom shows after a crash. */
  private static final int LAST_LINES = 32;

  private static final int MAX_SHOWN_LENGTH = 500;

  /**
   * Maelstrom's nodes share a clock, but never read it in the same instant. With this much skew, a
   * message still arrives after it was sent.
   */
  private static final long MAX_SKEW_NANOS = 10_000;

  /** The wall clock of Linux lies between 1970 and about this, whatever a fault does to it. */
  private static final long LAST_SECOND = 8_000_000_000L;

  private final Context<Message> context;
  private final MaelstromDeployment system;
  private final MessageRouter router;
  private final StartCoordinator coordinator;
  private final NodeSetUp setUp;
  private final int processNumber;
  private final long skewNanos;
  private final WakeUpTimer wake;
  private final LogLineFactExtractor log;

  /** The messages that wait for the process to start, or to be set up. */
  private final List<Message> held = new ArrayList<>();

  private final Deque<String> lastLines = new ArrayDeque<>();

  private @Nullable NodeProcess process;

  ProcessNode(Context<Message> context, MaelstromDeployment system, MessageRouter router) {
    this.context = context;
    this.system = system;
    this.router = router;
    this.coordinator =
        RunScopedState.of(
            context,
            StartCoordinator.class,
            () -> new StartCoordinator(system.nodes(), context.random()));
    this.processNumber = coordinator.nextProcessNumber(context.self());
    this.skewNanos = context.random().nextLong(MAX_SKEW_NANOS);
    this.setUp = new NodeSetUp(context, system, router, coordinator, this);
    this.log =
        new LogLineFactExtractor(
            context,
            system.config().facts(),
            /* canLead= */ true,
            NodeFailure.UNSUPPORTED.checkName());
    this.wake = new WakeUpTimer(context, "wake-up", () -> run(Optional.empty()));
  }

  @Override
  public void start() {
    context
        .timer("launch", this::launch)
        .restart(coordinator.startDelayNanos(context.self(), context.random()));
  }

  private void launch() {
    context.report(new LogMark("started"));
    process = system.launcher().launch(system.config().launchSpec(processNumber));
    setUp.begin();
    deliverHeld();
  }

  @Override
  public void receive(NodeId from, Message message) {
    if (mustWait(message)) {
      held.add(message);
    } else {
      deliver(message);
    }
  }

  private boolean mustWait(Message message) {
    return process == null || setUp.withholds(message);
  }

  @Override
  public void ready() {
    deliverHeld();
  }

  private void deliverHeld() {
    List<Message> due = held.stream().filter(message -> !mustWait(message)).toList();
    held.removeIf(message -> !mustWait(message));
    due.forEach(this::deliver);
  }

  @Override
  public void deliver(Message message) {
    router.countReceived(message);
    run(Optional.of(message.line()));
  }

  private void run(Optional<String> line) {
    NodeProcess running = process;
    if (running == null) {
      return; // It has exceeded a limit earlier in this event.
    }
    Instant now = context.clock().instant();
    long wallClock =
        Math.clamp(now.getEpochSecond(), 0, LAST_SECOND) * 1_000_000_000
            + now.getNano()
            + skewNanos;
    ProcessResponse response =
        running.handle(
            new ProcessRequest(context.nanoTime(), wallClock, context.random().nextLong(), line));
    response.wakeAt().ifPresentOrElse(wake::setTo, wake::cancel);
    response.outputs().forEach(this::apply);
  }

  private void apply(ProcessOutput output) {
    switch (output) {
      case ProcessOutput.Stdout(String line) -> send(line);
      case ProcessOutput.Stderr(String line) -> log(line);
      case ProcessOutput.Ended(EndCause cause, String reason) -> end(cause, reason);
    }
  }

  private void end(EndCause cause, String reason) {
    switch (cause) {
      case EXIT -> throw failure(NodeFailure.EXIT, reason, Optional.empty());
      case HANG -> throw failure(NodeFailure.HANG, reason, Optional.empty());
      case UNSUPPORTED -> throw failure(NodeFailure.UNSUPPORTED, reason, Optional.empty());

      case LIMIT -> {
        release();
        context.report(new LogMark(reason));
        LimitExceeded.report(context, context.self() + " " + reason);
      }
    }
  }

  private void log(String line) {
    log.report(line);
    lastLines.add(line);
    if (lastLines.size() > LAST_LINES) {
      lastLines.remove();
    }
  }

  private void send(String line) {
    RunScopedState.addToFingerprint(context, new Printed(line));
    OutputLine printed;
    try {
      printed = OutputLine.parse(line);
    } catch (IllegalArgumentException rejected) {
      throw failure(
          NodeFailure.OUTPUT,
          String.valueOf(rejected.getMessage()),
          Optional.of(line).filter(text -> !text.isBlank()));
    }
    requireKnown("src", printed.src(), line);
    requireKnown("dest", printed.dest(), line);
    Message message = router.create(printed.src(), printed.dest(), printed.body());
    if (message.dest().equals(NodeDirectory.SET_UP_CLIENT)) {
      setUp.receive(message);
    } else {
      setUp.sent(message);
      router.send(message);
    }
  }

  private void requireKnown(String key, String name, String line) {
    if (!router.knows(name)) {
      throw failure(
          NodeFailure.OUTPUT,
          "sent a message whose "
              + key
              + " is '"
              + Json.excerpt(name)
              + "', which is no node, service or client",
          Optional.of(line));
    }
  }

  @Override
  public NodeFailureException failure(NodeFailure kind, String reason, Optional<String> line) {
    release();
    context.report(new LogMark(reason));
    context.report(new NodeFailed(kind.checkName()));
    List<String> details = new ArrayList<>();
    line.ifPresent(text -> details.add("it printed:\n  " + Json.excerpt(text, MAX_SHOWN_LENGTH)));
    if (!lastLines.isEmpty()) {
      details.add(
          "its last lines on stderr:\n  "
              + lastLines.stream()
                  .map(text -> Json.excerpt(text, MAX_SHOWN_LENGTH))
                  .collect(Collectors.joining("\n  ")));
    }
    return new NodeFailureException(kind.checkName(), reason, String.join("\n", details));
  }

  @Override
  public String unterminatedOutput() {
    return process == null ? "" : process.unterminatedOutput();
  }

  @Override
  public boolean isStarting() {
    return setUp.isStarting();
  }

  @Override
  public void terminated(Termination how) {
    release();
    coordinator.ended(context.self());
  }

  @Override
  public void release() {
    if (process != null) {
      process.close();
      process = null;
    }
  }

  @Override
  public Record view() {
    return new View();
  }
}
