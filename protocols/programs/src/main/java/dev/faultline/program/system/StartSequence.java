package dev.faultline.program.system;

import dev.faultline.node.Context;
import dev.faultline.node.RunScopedState;
import dev.faultline.program.config.InitStep;
import dev.faultline.program.config.ProcessSpecBuilder;
import dev.faultline.program.config.ReadinessCondition;
import dev.faultline.program.config.StartupConfig;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Takes one incarnation of a node through its start: it waits for its dependencies, runs its init
 * steps, starts its main class and becomes ready.
 */
final class StartSequence {

  private static final int MAX_STEP_LINES = 5;

  /** What a node does next. */
  sealed interface Next {}

  /** The reason is a phrase that follows the node's name. */
  record Wait(String reason) implements Next {}

  record RunStep(InitStep step) implements Next {}

  record RunMain() implements Next {}

  /** A server that the node depends on, and that is not ready. */
  private record Dependency(String role, NodeId server, String whyNotReady) {}

  private final NodeId self;
  private final ProcessSpecBuilder specs;
  private final StartupConfig startup;
  private final StartCoordinator coordinator;
  private final NodeFileStore files;
  private final Optional<Pattern> readyLine;
  private final Deque<InitStep> steps = new ArrayDeque<>();
  private final SortedSet<Integer> ports = new TreeSet<>();
  private final Deque<String> stepOutput = new ArrayDeque<>();
  private Optional<Next> current = Optional.empty();
  private boolean needsDependencies;
  private boolean hasLoggedReady;

  StartSequence(Context<?> context, ProcessSpecBuilder specs, NodeFileStore files) {
    this.self = context.self().machine();
    this.specs = specs;
    this.startup = specs.startupOf(self);
    this.coordinator = RunScopedState.of(context, StartCoordinator.class, StartCoordinator::new);
    this.files = files;
    this.readyLine = startup.ready().flatMap(ReadinessCondition::log).map(Pattern::compile);
    coordinator.up(self, this);
    begin();
  }

  /** Begins again, because the process has exited by itself for this reason. */
  void exited(String reason) {
    current = runningStep().map(step -> new Wait(inStep(reason)));
    begin();
  }

  /** Steps never see what an interrupted one has left. */
  private void begin() {
    steps.clear();
    if (!startup.init().isEmpty() && !files.isProvisioned()) {
      files.erase();
      steps.addAll(startup.init());
    }
    // As in Docker Compose, a restart does not wait for dependencies.
    needsDependencies = !steps.isEmpty() || !coordinator.hasStarted(self);
  }

  /** Decides what the node does now, which it must then do. */
  Next next() {
    Next next = waitForDependencies().or(this::nextStep).orElseGet(RunMain::new);
    if (next instanceof RunMain) {
      if (!files.isProvisioned()) {
        files.provision();
      }
      coordinator.markStarted(self);
      ports.clear();
      hasLoggedReady = false;
    }
    stepOutput.clear();
    current = Optional.of(next);
    return next;
  }

  private Optional<Next> waitForDependencies() {
    Optional<Dependency> missing = needsDependencies ? missingDependency() : Optional.empty();
    needsDependencies = missing.isPresent();
    return missing.map(dependency ->
        new Wait(
            "waits for "
                + dependency.role()
                + ": "
                + dependency.server()
                + " "
                + dependency.whyNotReady()));
  }

  private Optional<Dependency> missingDependency() {
    for (String role : startup.dependsOn()) {
      for (NodeId server : specs.serversOf(role)) {
        Optional<String> reason = coordinator.whyNotReady(server);
        if (reason.isPresent()) {
          return Optional.of(new Dependency(role, server, reason.get()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the servers of the roles that the node depends on. */
  List<NodeId> dependencies() {
    return startup.dependsOn().stream().flatMap(role -> specs.serversOf(role).stream()).toList();
  }

  Optional<NodeId> unreadyDependency() {
    return missingDependency().map(Dependency::server);
  }

  /** Without {@code ready}, a main class has completed its start once it listens on any port. */
  boolean hasCompletedStart() {
    return whyNotReady().isEmpty() && (startup.ready().isPresent() || !ports.isEmpty());
  }

  /** Returns false if the process may have completed its start without a sign. */
  boolean showsEndOfStart() {
    return startup.ready().isPresent() || runningStep().isPresent();
  }

  private Optional<Next> nextStep() {
    while (!steps.isEmpty() && hasRunOnce(steps.element())) {
      steps.remove();
    }
    return Optional.ofNullable(steps.peek())
        .map(step -> {
          NodeId runner = step.once() ? specs.firstServerWith(step) : self;
          return runner.equals(self)
              ? new RunStep(step)
              : new Wait("waits for " + runner + " to complete " + describe(step));
        });
  }

  /** A server that has started is past its steps, even if an upgrade has changed them since. */
  private boolean hasRunOnce(InitStep step) {
    return step.once()
        && (coordinator.hasCompleted(step) || coordinator.hasStarted(specs.firstServerWith(step)));
  }

  /** Returns the init step that the node's process runs, if any. */
  Optional<InitStep> runningStep() {
    return current.orElse(null) instanceof RunStep(InitStep step)
        ? Optional.of(step)
        : Optional.empty();
  }

  void completeStep() {
    coordinator.markCompleted(steps.remove());
  }

  /** Adds the running init step, if any, to the reason of a failure. */
  String inStep(String reason) {
    return runningStep()
        .map(step -> "failed in " + describe(step) + ", which " + reason)
        .orElse(reason);
  }

  private static String describe(InitStep step) {
    return "the init step " + step.main().orElseThrow();
  }

  void listens(int port) {
    ports.add(port);
  }

  /** Returns the last lines of the running init step, without the frames of stack traces. */
  List<String> stepOutput() {
    return List.copyOf(stepOutput);
  }

  void logged(String line) {
    if (runningStep().isPresent()) {
      if (!line.isBlank() && !line.startsWith("\t")) {
        stepOutput.add(line);
      }
      if (stepOutput.size() > MAX_STEP_LINES) {
        stepOutput.remove();
      }
    } else if (!hasLoggedReady && readyLine.isPresent()) {
      hasLoggedReady = readyLine.get().matcher(line).find();
    }
  }

  /** Notes that the node has gone down. */
  void end() {
    coordinator.down(self);
  }

  /** Returns what keeps the main class from starting, as a phrase that follows the node's name. */
  Optional<String> whyNotStarted() {
    return current.flatMap(next ->
        switch (next) {
          case Wait wait -> Optional.of(wait.reason());
          case RunStep run -> Optional.of("has not completed " + describe(run.step()));
          case RunMain main -> Optional.empty();
        });
  }

  Optional<String> whyNeverStarted() {
    return whyNotStarted().filter(reason -> !coordinator.hasStarted(self));
  }

  Optional<String> whyNotReady() {
    return current.isEmpty()
        ? Optional.of("is not running")
        : whyNotStarted().or(this::unmetCondition);
  }

  private Optional<String> unmetCondition() {
    Optional<Integer> port = startup.ready().flatMap(ReadinessCondition::port);
    if (port.isPresent() && !ports.contains(port.get())) {
      String others = ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
      return Optional.of(
          "does not listen on port " + port.get() + (ports.isEmpty() ? "" : ", only on " + others));
    }
    return readyLine
        .filter(pattern -> !hasLoggedReady)
        .map(pattern -> "has logged no line that matches '" + pattern + "'");
  }
}
