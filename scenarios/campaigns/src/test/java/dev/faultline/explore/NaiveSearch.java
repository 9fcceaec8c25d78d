package dev.faultline.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.disk.CrashOutcome;
import dev.faultline.scenario.ExploreSection;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.HandlerInputs;
import dev.faultline.schedule.MessageSelector;
import dev.faultline.schedule.Schedule;
import dev.faultline.schedule.ScheduleStep;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import dev.faultline.values.Sections;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reference for the search, with which it shares no code. It runs every schedule in the engine,
 * from the start, and finds out by trying which steps are possible. It hashes no state, and skips
 * only a schedule in which each node gets the same inputs as in an earlier one.
 */
final class NaiveSearch {
  private static final int MAX_SCHEDULES = 8000;

  /** The snapshots of the nodes in each state. */
  final Set<List<Optional<Record>>> views = new HashSet<>();

  /** The snapshots in the states without a message in flight. */
  final Set<List<Optional<Record>>> viewsWithoutMessages = new HashSet<>();

  /** The fewest steps that violate each check, without those that follow another at once. */
  final Map<String, Integer> violations = new TreeMap<>();

  private final PreparedRun run;
  private final ExploreSection bounds;
  private final Setup setup;
  private final List<NodeId> nodes;
  private final Set<List<Object>> impossible = new HashSet<>();

  /**
   * @param timeouts the names of the timers that count as timeouts
   * @param immediate the names of those that have no delay
   * @param stores the names of the cells and journals
   * @param delaysOwnMessages whether a node's messages to itself are like any others
   */
  record Setup(
      List<String> timeouts,
      List<String> immediate,
      List<String> stores,
      boolean delaysOwnMessages) {}

  private record Message(NodeId from, NodeId to, String type, Object content) {}

  /** A schedule, and what the engine made of it. */
  private static final class Path {
    final List<ScheduleStep> steps = new ArrayList<>();
    final Map<NodeId, List<Object>> inputs = new HashMap<>();
    final List<Message> inFlight = new ArrayList<>();
    final List<String> spent = new ArrayList<>();
    Observer seen = new Observer();
    List<Optional<Record>> views = List.of();
    List<Violation> violations = List.of();

    Path copy() {
      Path copy = new Path();
      copy.steps.addAll(steps);
      copy.inputs.putAll(inputs);
      copy.inFlight.addAll(inFlight);
      copy.spent.addAll(spent);
      copy.seen = seen;
      return copy;
    }

    List<Object> inputsOf(NodeId node) {
      return inputs.getOrDefault(node, List.of());
    }

    boolean allows(String budget, int limit) {
      return Collections.frequency(spent, budget) < limit;
    }
  }

  NaiveSearch(SearchCase searched, Setup setup) {
    Scenario scenario = searched.scenario();
    this.run = scenario.prepare(searched.protocols());
    this.bounds = scenario.extensions().get(ExploreSection.class).orElseThrow();
    this.setup = setup;
    this.nodes =
        Stream.concat(run.settings().servers().stream(), run.settings().clients().stream())
            .toList();
    search();
  }

  private Path start(int serverOfClients) {
    Path root = new Path();
    // A clock that is set remembers the deadlines of timers, even if the node never reads it.
    for (NodeId node : nodes) {
      List<Integer> choices =
          run.settings().clients().contains(node) ? List.of(serverOfClients) : List.of();
      HandlerInputs inputs =
          new HandlerInputs(choices, 0, OptionalLong.of(0), OptionalLong.empty());
      root.steps.add(new ScheduleStep(new Action.Start(node), inputs, Optional.empty()));
      root.inputs.put(node, List.of(choices));
    }
    assertThat(execute(root)).isTrue();
    return root;
  }

  private void search() {
    // A client may draw the server that it contacts first.
    List<Path> level =
        IntStream.range(0, run.settings().servers().size()).mapToObj(this::start).toList();
    for (NodeId node : nodes) {
      level = settle(level, node);
    }
    Set<Object> visited = new HashSet<>();
    for (int depth = 0; !level.isEmpty(); depth++) {
      List<Path> next = new ArrayList<>();
      for (Path path : level) {
        if (visited.add(List.of(path.inputs, new HashSet<>(path.inFlight)))) {
          assertThat(visited.size()).as("schedules").isLessThan(MAX_SCHEDULES);
          views.add(path.views);
          if (path.inFlight.isEmpty()) {
            viewsWithoutMessages.add(path.views);
          }
          for (Violation violation : path.violations) {
            violations.putIfAbsent(violation.check(), depth);
          }
          addDeliveries(path, next);
          nodes.forEach(node -> addOwnSteps(path, node, next));
        }
      }

      level = next;
    }
  }

  private void addDeliveries(Path path, List<Path> next) {
    Set<List<NodeId>> links = new HashSet<>();
    for (int i = 0; i < path.inFlight.size(); i++) {
      Message message = path.inFlight.get(i);
      if (links.add(List.of(message.from(), message.to())) || !isFifo()) {
        next.addAll(settle(transmit(path, i, Action.Fate.DELIVER), message.to()));
        if (path.allows("losses", bounds.losses().orElse(0))) {
          next.addAll(spend("losses", transmit(path, i, Action.Fate.DROP)));
        }
        if (path.allows("duplicates", bounds.duplicates().orElse(0))) {
          next.addAll(
              spend("duplicates", settle(transmit(path, i, Action.Fate.DUPLICATE), message.to())));
        }
      }
    }
  }

  private void addOwnSteps(Path path, NodeId node, List<Path> next) {
    next.addAll(settle(take(path, new Action.Invoke(node)), node));
    next.addAll(settle(take(path, new Action.Sync(node)), node));
    setup.immediate().forEach(timer -> next.addAll(fire(path, node, timer)));
    for (String timer : setup.timeouts()) {
      Optional<Integer> own = bounds.timers().map(limits -> limits.get(timer));
      String budget = own.isPresent() ? "timer " + timer : "timeouts";
      if (path.allows(budget, own.or(bounds::timeouts).orElse(0))) {
        next.addAll(spend(budget, fire(path, node, timer)));
      }
    }
    if (path.allows("pauses", bounds.pauses().orElse(0))) {
      next.addAll(spend("pauses", take(path, new Action.Pause(node))));
    }
    if (path.allows("crashes", bounds.crashes().orElse(0))
        && bounds.listedMayCrash().orElse(run.settings().servers()).contains(node)) {
      for (Path crashed : crash(path, node, CrashOutcome.LOSES_ALL, 0)) {
        next.addAll(
            spend(
                "crashes", settle(take(disconnect(crashed, node), new Action.Start(node)), node)));
      }
    }
  }

  private List<Path> fire(Path path, NodeId node, String timer) {
    List<Path> all = new ArrayList<>();
    for (int nth = 1; ; nth++) {
      List<Path> fired = take(path, new Action.Fire(node, timer, nth));
      if (fired.isEmpty()) {
        return all;
      }
      all.addAll(settle(fired, node));
    }
  }

  /** Keeps more and more writes of each store, until the engine finds that impossible. */
  private List<Path> crash(Path path, NodeId node, CrashOutcome decided, int index) {
    if (index == setup.stores().size()) {
      return take(path, new Action.Crash(node, decided));
    }
    String store = setup.stores().get(index);
    List<Path> all = new ArrayList<>();
    for (int kept = 0; ; kept++) {
      CrashOutcome outcome = keeping(decided, store, kept);
      List<Path> whole = crash(path, node, outcome, index + 1);
      if (whole.isEmpty()) {
        return all;
      }
      all.addAll(whole);
      if (!run.settings().disk().damage().isNone()) {
        List<String> torn = Stream.concat(decided.tear().stream(), Stream.of(store)).toList();
        all.addAll(crash(path, node, new CrashOutcome(outcome.keep(), torn), index + 1));
      }
    }
  }

  private static CrashOutcome keeping(CrashOutcome others, String store, int count) {
    SortedMap<String, Integer> keep = new TreeMap<>(others.keep());
    if (count > 0) {
      keep.put(store, count);
    }
    return new CrashOutcome(keep, others.tear());
  }

  private Path disconnect(Path path, NodeId node) {
    for (int i = 0; isFifo() && i < path.inFlight.size(); i++) {
      if (path.inFlight.get(i).from().equals(node) || path.inFlight.get(i).to().equals(node)) {
        return disconnect(transmit(path, i, Action.Fate.DROP).getFirst(), node);
      }
    }
    return path;
  }

  /** Takes the steps that the search assumes to follow at once. */
  private List<Path> settle(List<Path> paths, NodeId node) {
    List<Path> settled = new ArrayList<>();
    for (Path path : paths) {
      int own =
          path.inFlight.stream()
              .map(each -> each.from().equals(node) && each.to().equals(node))
              .toList()
              .indexOf(true);
      List<Path> next = List.of();
      if (own >= 0 && !setup.delaysOwnMessages()) {
        next = transmit(path, own, Action.Fate.DELIVER);
      } else if (!bounds.listedSlowDisks().orElse(nodes).contains(node)) {
        next = take(path, new Action.Sync(node));
      }
      settled.addAll(next.isEmpty() ? List.of(path) : settle(next, node));
    }
    return settled;
  }

  private static List<Path> spend(String budget, List<Path> paths) {
    paths.forEach(path -> path.spent.add(budget));
    return paths;
  }

  private List<Path> transmit(Path path, int index, Action.Fate fate) {
    Message message = path.inFlight.get(index);
    long nth =
        path.inFlight.subList(0, index + 1).stream()
            .filter(each ->
                each.from().equals(message.from())
                    && each.to().equals(message.to())
                    && each.type().equals(message.type()))
            .count();
    Path before = path.copy();
    if (fate != Action.Fate.DUPLICATE) {
      before.inFlight.remove(index);
    }
    MessageSelector selector =
        new MessageSelector(message.type(), message.from(), message.to(), (int) nth);
    return take(before, new Action.Transmit(fate, selector), List.of(fate, message), List.of());
  }

  private List<Path> take(Path path, Action action) {
    List<Object> attempt = List.of(path.inputsOf(action.node()), action);
    List<Path> taken =
        impossible.contains(attempt) ? List.of() : take(path, action, action, List.of());
    if (taken.isEmpty()) {
      impossible.add(attempt);
    }
    return taken;
  }

  /** Returns a path for each result of the step's choices. Each step has its own generator. */
  private List<Path> take(Path path, Action action, Object input, List<Integer> choices) {
    Path next = path.copy();
    List<Object> inputs = new ArrayList<>(path.inputsOf(action.node()));
    inputs.add(List.of(input, choices));
    next.inputs.put(action.node(), inputs);
    next.steps.add(
        new ScheduleStep(action, new HandlerInputs(choices, inputs.size()), Optional.empty()));
    if (!execute(next)) {
      return List.of();
    }
    int undecided = path.seen.draws.size() + choices.size();
    return undecided == next.seen.draws.size()
        ? List.of(next)
        : IntStream.range(0, next.seen.draws.get(undecided))
            .mapToObj(choice -> Stream.concat(choices.stream(), Stream.of(choice)).toList())
            .flatMap(more -> take(path, action, input, more).stream())
            .toList();
  }

  /** Returns whether the last step was possible. */
  private boolean execute(Path path) {
    Schedule schedule = new Schedule(path.steps);
    int sentBefore = path.seen.sent.size();
    path.seen = new Observer();
    Simulation simulation =
        new Simulation(
            run.deployment(),
            run.settings().with(Sections.NONE.with(schedule)),
            Options.DEFAULT.taping(path.seen).keepGoing(true));
    simulation.runUntil(schedule.duration());
    path.inFlight.addAll(path.seen.sent.subList(sentBefore, path.seen.sent.size()));
    path.views = nodes.stream().map(simulation::view).toList();
    path.violations = simulation.violations();
    return !simulation.isStopped();
  }

  private boolean isFifo() {
    return run.settings().network().link().fifo();
  }

  private static final class Observer implements TraceListener {
    final List<Message> sent = new ArrayList<>();
    final List<Integer> draws = new ArrayList<>();

    @Override
    public void sent(
        long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
      sent.add(new Message(from, to, type, content));
    }

    @Override
    public void reported(TraceEntry.Reported entry) {
      if (entry.fact() instanceof ToyNode.Drew(int bound)) {
        draws.add(bound);
      }
    }

    @Override
    public void handled(
        long event,
        long time,
        EventKind kind,
        NodeId node,
        @Nullable NodeId peer,
        TypeName type,
        @Nullable Object content,
        long cause,
        long message) {}

    @Override
    public void lost(TraceEntry.Lost message) {}

    @Override
    public void acted(long event, NodeId node, Supplier<Optional<Record>> view) {}
  }
}
