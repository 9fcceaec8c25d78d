package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.LeaderSpan;
import dev.faultline.network.Network;
import dev.faultline.node.Machine;
import dev.faultline.random.Choices;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Membership;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Carries the faults of a run out, and writes down what it did: the list of actions with concrete
 * times and targets that a replay runs instead.
 */
public final class FaultInjector {
  /** The node that fault events belong to. */
  private static final NodeId FAULTS = NodeId.of("faults");

  private final Cluster cluster;
  private final Engine engine;
  private final Recorder recorder;
  private final Network network;
  private final Effects effects;
  private final TargetResolver targets;
  private final Anchors anchors;
  private final long end;
  private final List<Active> active = new ArrayList<>();
  private final List<Waiting> waitingForLeader = new ArrayList<>();
  private final List<Done> done = new ArrayList<>();
  private final Expected expected = new Expected();
  private final Leaders leaders = new Leaders();
  private final FaultTimes times = new FaultTimes();

  /** An action that is going on. */
  private static final class Active {
    private final Done done;
    private final FaultAction action;
    private final long event;
    private final Runnable whenOver;

    Active(Done done, FaultAction action, long event, Runnable whenOver) {
      this.done = done;
      this.action = action;
      this.event = event;
      this.whenOver = whenOver;
    }
  }

  /** An action whose leader does not exist yet. */
  private record Waiting(FaultAction action, long until, Runnable whenOver) {}

  /** What was done, to be told when the run is over. */
  private static final class Done {
    private final FaultAction recorded;
    private final FaultSpan span;
    private long to;
    private Effects.Undo undo = cause -> {};

    /** How it ended, if that is worth telling. */
    private String end = "";

    Done(FaultAction recorded, FaultSpan span) {
      this.recorded = recorded;
      this.span = span;
      this.to = span.to();
    }

    FaultSpan told() {
      String label = end.isEmpty() ? span.label() : span.label() + ": " + end;
      String skipped = span.skipped().isEmpty() ? undo.idle() : span.skipped();
      return new FaultSpan(
          span.id(),
          span.kind(),
          label,
          span.nodes(),
          span.from(),
          to,
          skipped,
          Math.min(to, undo.spent()),
          span.affected());
    }
  }

  /**
   * @param end when the fault phase ends, virtual nanoseconds: nothing begins or lasts longer
   */
  public FaultInjector(
      Cluster cluster,
      Engine engine,
      Network network,
      Recorder recorder,
      Choices choices,
      long end) {
    this.cluster = cluster;
    this.engine = engine;
    this.recorder = recorder;
    this.network = network;
    this.effects = new Effects(cluster, network, engine);
    this.targets = new TargetResolver(cluster, choices);
    this.anchors = new Anchors();
    this.end = end;
  }

  /**
   * Schedules explicit actions.
   *
   * @throws IllegalArgumentException when one names a node that does not exist
   */
  public void plan(List<FaultAction> actions) {
    actions.forEach(this::plan);
  }

  private void plan(FaultAction action) {
    requireKnown(action.effect());
    switch (action.anchor()) {
      case Anchor.At(Duration time) -> {
        expected.at(action, time.toNanos());
        if (time.toNanos() < end) {
          at(time.toNanos(), () -> begin(action, patience(action), null));
        }
      }
      case Anchor.OnFact onFact ->
          expected.onFact(
              action,
              onFact,
              anchors.await(
                  onFact,
                  (node, now) ->
                      at(
                          now + Math.max(1, onFact.offset().toNanos()),
                          () -> begin(aimed(action, node), patience(action), null))));
      case Anchor.OnDisk onDisk ->
          expected.onDisk(
              action,
              onDisk,
              anchors.await(onDisk, (node, now) -> begin(aimed(action, node), 0, null)));
    }
  }

  /** A rule is about to be expanded. */
  void expect(FaultRule rule) {
    expected.rule(rule);
  }

  /** Every node and group that the effect names exists, and somebody can carry it out. */
  void requireKnown(Effect effect) {
    effect.named().forEach(cluster::get);
    Mentions.group(effect).ifPresent(cluster::group);
    if (effect instanceof Effect.Order) {
      cluster.administrator();
    }
    if (effect instanceof Effect.Upgrade) {
      cluster.servers().forEach(Machine::requireUpgrade);
    }
  }

  /**
   * The action at something that happened on this node. Servers can be hit; in a system whose nodes
   * do different things clients too, by a crash or a pause.
   */
  FaultAction aimed(FaultAction action, NodeId reporter) {
    boolean stops =
        action.effect() instanceof Effect.Pause
            || (action.effect().keepsDown() && !action.effect().kind().equals("wipe"));
    return cluster.isServer(reporter)
            || (stops
                && cluster.hasGroups()
                && cluster.group(Target.Group.CLIENTS).contains(reporter))
        ? new FaultAction(
            action.id(), action.anchor(), action.lasts(), Aim.atReporter(action.effect(), reporter))
        : action;
  }

  /** Tells each time until the faults end. */
  void watch(FaultRule.Trigger trigger, Anchors.Watcher watcher) {
    anchors.watch(trigger, watcher);
  }

  private long patience(FaultAction action) {
    return action.lasts().map(Duration::toNanos).orElse(end);
  }

  void at(long time, Runnable begin) {
    if (time < end) {
      engine.scheduleFault(time, event -> begin.run());
    }
  }

  /** Begins an action now. For tests and debuggers; scheduled actions begin by themselves. */
  public void apply(FaultAction action) {
    begin(action, 0, null);
  }

  /**
   * Begins an action if its target can be found.
   *
   * @param patience how long to wait for a leader when there is none
   * @param whenOver called when the action has ended, or did nothing
   */
  void begin(FaultAction action, long patience, @Nullable Runnable whenOver) {
    Runnable over = whenOver == null ? () -> {} : whenOver;
    long now = engine.now();
    Optional<Target> target = action.effect().aim();
    List<NodeId> nodes =
        target.map(found -> targets.resolve(found, action.id(), now)).orElse(List.of());
    boolean nobody = target.isPresent() && nodes.isEmpty();
    if (nobody && target.get() instanceof Target.Leader && patience > 0) {
      wait(new Waiting(action, Math.min(end - 1, now + patience), over));
    } else if (nobody) {
      skip(action, "nobody to hit");
      over.run();
    } else if (action.effect() instanceof Effect.RollingRestart rolling) {
      roll(action, rolling, nodes, over);
    } else {
      strike(action, nodes, over);
    }
  }

  /** The action is over with the last turn that begins while it lasts. */
  private void roll(
      FaultAction action, Effect.RollingRestart rolling, List<NodeId> nodes, Runnable over) {
    // A replay has a fault of the same instant before the sync, and not after it.
    long start = engine.now() + (action.anchor() instanceof Anchor.OnDisk ? 1 : 0);
    long every = rolling.every().toNanos();
    List<List<NodeId>> batches = rolling.batches(nodes);
    long turns = Math.clamp(Math.ceilDiv(patience(action), every), 1, batches.size());
    for (int i = 0; i < turns; i++) {
      long time = start + i * every;
      FaultAction turn =
          new FaultAction(
              turnId(action.id(), i + 1),
              new Anchor.At(Duration.ofNanos(time)),
              Optional.of(rolling.down()),
              Aim.at(rolling.each(), batches.get(i)));
      Runnable whenOver = i + 1 == turns ? over : null;
      at(time, () -> begin(turn, 0, whenOver));
    }
  }

  /** Like those of a rule's actions, so that all turns count as one fault of the scenario. */
  private static String turnId(String id, int turn) {
    return FaultRule.idOf(id).equals(id) ? id + "." + turn : id + (1_000_000 + turn);
  }

  private void strike(FaultAction action, List<NodeId> nodes, Runnable over) {
    Effect aimed = Aim.at(action.effect(), nodes);
    Optional<Effect> settled = targets.settled(aimed, action.id(), engine.now());
    if (settled.isPresent()) {
      strike(action, settled.get(), nodes, over);
    } else {
      skip(action, "no spare is up");
      over.run();
    }
  }

  private void strike(FaultAction action, Effect effect, List<NodeId> nodes, Runnable over) {
    long now = engine.now();
    long until = Math.min(end, now + action.lasts().map(Duration::toNanos).orElse(end));
    long event = begin(EventKind.FAULT, nodes.isEmpty() ? null : nodes.get(0), effect, 0);
    FaultSpan span =
        new FaultSpan(
            action.id(),
            effect.kind(),
            FaultLabels.label(effect, nodes, network.sites()),
            nodes.isEmpty() ? named(effect) : nodes,
            now,
            until,
            "",
            until,
            Affected.by(effect, nodes));
    Done told = new Done(recorded(action, effect, now), span);
    Active begun = new Active(told, action, event, action.lasts().isEmpty() ? () -> {} : over);
    told.undo = effect.begin(effects, nodes, how -> ended(begun, how));
    recorder.end();
    done.add(told);
    times.began(now);
    active.add(begun);
    if (action.lasts().isEmpty()) {
      over.run();
    } else if (until < end) {
      engine.scheduleFaultEnd(until, due -> finishAndGoOn(begun));
    }
  }

  /** An effect has ended by itself, or was given up at its end. */
  private void ended(Active which, String how) {
    which.done.end = how;
    if (active.contains(which)) {
      engine.scheduleFaultEnd(engine.now(), due -> finishAndGoOn(which));
    }
  }

  private void finishAndGoOn(Active begun) {
    if (active.remove(begun)) {
      end(begun);
      begun.whenOver.run();
    }
  }

  private long begin(EventKind kind, @Nullable NodeId node, Effect effect, long cause) {
    TypeName type = FaultLabels.type(effect);
    long peer = node == null ? 0 : node.key();
    long event = recorder.begin(engine.now(), kind, FAULTS.key(), peer, type);
    if (recorder.wantsDescriptions()) {
      recorder.describe(kind, FAULTS, node, type, null, cause, 0);
    }
    return event;
  }

  private static List<NodeId> named(Effect effect) {
    return effect instanceof Effect.Partition(Cut.Groups(List<List<NodeId>> groups))
        ? groups.stream().flatMap(List::stream).toList()
        : List.of();
  }

  /** The action as a replay carries it out: a time instead of a fact, nodes instead of roles. */
  private static FaultAction recorded(FaultAction action, Effect effect, long now) {
    Anchor anchor =
        action.anchor() instanceof Anchor.OnDisk
            ? action.anchor()
            : new Anchor.At(Duration.ofNanos(now));
    return new FaultAction(action.id(), anchor, action.lasts(), effect);
  }

  private void finish(Active begun) {
    if (active.remove(begun)) {
      end(begun);
    }
  }

  private void end(Active begun) {
    begun.done.to = Math.min(engine.now(), end);
    times.ended(begun.done.to);
    long event = begin(EventKind.FAULT_END, null, begun.action.effect(), begun.event);
    recorder.end();
    begun.done.undo.run(event);
  }

  private void skip(FaultAction action, String why) {
    long now = engine.now();
    Effect effect = action.effect();
    FaultSpan span =
        new FaultSpan(
            action.id(), effect.kind(), effect.kind() + " skipped", List.of(), now, now, why);
    done.add(new Done(recorded(action, effect, now), span));
    times.began(now);
  }

  private void wait(Waiting waiting) {
    waitingForLeader.add(waiting);
    at(
        waiting.until(),
        () -> {
          if (waitingForLeader.remove(waiting)) {
            skip(waiting.action(), "there was no leader");
            waiting.whenOver().run();
          }
        });
  }

  /** A node reported a fact. */
  public void on(Fact fact, NodeId node, long now) {
    if (fact instanceof Membership membership) {
      cluster.joined(membership);
    }
    if (fact instanceof Leadership leadership) {
      leads(node, leadership.term(), now);
    }
    if (fact instanceof Following && leaders.isOneOf(node)) {
      leaders.stepsDown(node, now);
    }
    anchors.on(fact, node, now);
  }

  private void leads(NodeId node, long term, long now) {
    cluster.leads(node);
    leaders.leads(node, term, now);
    List<Waiting> waiting = List.copyOf(waitingForLeader);
    waitingForLeader.clear();
    for (Waiting each : waiting) {
      at(now + 1, () -> begin(each.action(), each.until() - now - 1, each.whenOver()));
    }
  }

  /** A node's disk is about to complete a sync, or just did. */
  public void atSyncPoint(NodeId node, boolean complete) {
    anchors.atSyncPoint(node, complete, engine.now());
  }

  /**
   * Ends every fault, and starts members again until enough are up: those that a fault without an
   * end holds down stay down beyond that. Where it is not sure who the members are, all start. One
   * client has to be up, to show that the system works.
   *
   * @param core how many are to be up at least, unless the members have changed
   */
  public void heal(int core) {
    endPending();
    List<Active> held = new ArrayList<>();
    for (Active each : List.copyOf(active)) {
      boolean endless = each.action.effect().keepsDown() && each.action.lasts().isEmpty();
      if (endless) {
        held.add(each);
      } else {
        finish(each);
      }
    }
    cluster.servers().stream()
        .filter(machine -> !machine.isUp() && !effects.isHeldDown(machine.id()))
        .forEach(machine -> machine.start(0));
    int enough = cluster.core(core);
    for (Active each : held) {
      List<NodeId> nodes = each.done.span.nodes();
      boolean ofMembers = nodes.stream().anyMatch(cluster.members()::contains);
      if (!cluster.knowsWhoDecides()
          || (ofMembers && cluster.membersUp() < enough)
          || cluster.isShortOf(nodes)) {
        finish(each);
      }
    }
  }

  /**
   * Ends every fault, but for cuts, clogs, crashes and pauses that have nothing to do with a core
   * of members: those stay. The core is made of members for which little has to end.
   *
   * @param size of the core, unless the members have changed
   * @return the core, sorted
   */
  public List<NodeId> healCore(int size) {
    endPending();
    List<NodeId> core = new CoreChoice(cluster, network).of(cluster.core(size));
    effects.keepOutside(core);
    List.copyOf(active).forEach(this::finish);
    cluster.servers().stream()
        .filter(machine -> !machine.isUp() && !effects.isHeldDown(machine.id()))
        .forEach(machine -> machine.start(0));
    return core;
  }

  /**
   * Ends what {@link #heal} and {@link #healCore} leave to the servers: each is up and hears all
   * others. A client that was stopped for good stays so.
   */
  public void healServers() {
    for (Active each : List.copyOf(active)) {
      if (each.done.span.nodes().stream().anyMatch(cluster::isServer)) {
        finish(each);
      }
    }
    effects.healOutside();
    network.retransmitNow();
  }

  /**
   * Nothing that a fault has begun acts later: a recovery has to know who is down, and its bound
   * does not allow for a back-off that grew during a partition.
   */
  private void endPending() {
    waitingForLeader.clear();
    anchors.clear();
    cluster.all().forEach(Machine::endGrace);
    network.retransmitNow();
  }

  /** How often a node came to lead so far. */
  public long leaderships() {
    return cluster.leaderships();
  }

  /**
   * The actions as they were carried out, in order: a replay's list. One that did nothing is left
   * out: in a replay its target might be found after all.
   */
  public List<FaultAction> recording() {
    return done.stream()
        .filter(each -> each.span.skipped().isEmpty())
        .map(each -> each.recorded)
        .toList();
  }

  /** When faults began and ended; it is kept up to date. */
  public FaultTimes times() {
    return times;
  }

  /** The faults as they happened, in order. */
  public List<FaultSpan> spans() {
    return done.stream().map(Done::told).toList();
  }

  /** The faults of the scenario that did nothing, in its order. */
  public List<IdleFault> idle() {
    return expected.idle(spans());
  }

  /**
   * Who led when, in order of time.
   *
   * @param until when the run ended, virtual nanoseconds
   */
  public List<LeaderSpan> leaders(long until) {
    return leaders.spans(spans(), until);
  }

  /** When the fault phase ends, virtual nanoseconds. */
  long end() {
    return end;
  }
}
