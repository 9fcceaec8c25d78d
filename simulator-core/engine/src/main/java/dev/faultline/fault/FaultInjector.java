package dev.faultline.fault;

import dev.faultline.engine.Engine;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.LeaderSpan;
import dev.faultline.network.Network;
import dev.faultline.node.Machine;
import dev.faultline.random.Choices;
import dev.faultline.trace.Appointment;
import dev.faultline.trace.CodeProfile;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.FaultStarted;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Membership;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults of a run, and records them with concrete times and targets so that a replay
 * can run the recorded list instead.
 */
public final class FaultInjector {
  /** The pseudo-node to which fault events are attributed. */
  private static final NodeId FAULTS = NodeId.of("faults");

  private static final String UNFINISHED_SET_UP =
      "the fault phase ends before the nodes are set up";

  private final Cluster cluster;
  private final Engine engine;
  private final Recorder recorder;
  private final Network network;
  private final Effects effects;
  private final FaultTargetResolver targets;
  private final TriggerRegistry triggers = new TriggerRegistry(this::observeMessages);
  private final CallFaultScheduler calls;
  private final long end;
  private final List<FaultRecord> active = new ArrayList<>();
  private final List<AwaitingLeader> waitingForLeader = new ArrayList<>();
  private final List<FaultRecord> records = new ArrayList<>();
  private final List<FaultSpan> scheduled = new ArrayList<>();
  private final IneffectiveFaultTracker unusedFaults = new IneffectiveFaultTracker();
  private final LeaderTracker leaders = new LeaderTracker();
  private final FaultTimes times = new FaultTimes();

  /** The faults that have become due since {@link #hold}; null unless faults are held. */
  private @Nullable List<Runnable> postponed;

  private @Nullable GatedRestartScheduler gatedRestarts;
  private ContainerGroupReachability reachability = (groups, from) -> Optional.empty();

  /** A fault that targets the leader, and is waiting until there is a leader. */
  private record AwaitingLeader(FaultAction action, long until, Runnable whenOver) {}

  /** A fault that was injected or skipped. */
  private static final class FaultRecord {
    private final FaultAction recorded;
    private final FaultSpan span;
    private long to;
    private long beginEvent;
    private Effects.Undo undo = cause -> {};

    private FaultEnd end = FaultEnd.COMPLETED;

    FaultRecord(FaultAction recorded, FaultSpan span) {
      this.recorded = recorded;
      this.span = span;
      this.to = span.to();
    }

    FaultSpan toSpan() {
      long spent = Math.min(to, undo.spent());
      return new FaultSpan(
          span.id(),
          span.kind(),
          end.describe().isEmpty() ? span.label() : span.label() + ": " + end.describe(),
          span.nodes(),
          span.from(),
          to,
          span.skipped().isEmpty() ? undo.skipped() : span.skipped(),
          spent,
          span.affected(),
          span.extent(),
          undo.settled() > to ? undo.settled() : spent,
          // Not whyIdle: the pods of a service that nobody calls still take room from others.
          !undo.idle().isEmpty(),
          FailedAdminCommand.of(span.label(), end));
    }
  }

  /** Creates an injector whose faults all end by {@code end}, in virtual nanoseconds. */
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
    this.targets = new FaultTargetResolver(cluster, choices);
    this.calls = new CallFaultScheduler(this, cluster, engine);
    this.end = end;
  }

  public CallFaultScheduler calls() {
    return calls;
  }

  /** Enables {@link Effect.Traitor}; call before any fault is scheduled. */
  public void supportTraitors(ByzantineFaultInjector traitors) {
    effects.supportTraitors(traitors);
  }

  /** Enables {@link GatedRollingRestart}; call before any fault is scheduled. */
  public void supportGatedRestarts(ReadinessProbe probe) {
    gatedRestarts = new GatedRestartScheduler(this, engine, probe);
  }

  /** Makes faults on container groups that no request reaches count as having no effect. */
  public void watchTraffic(ContainerGroupReachability observed) {
    reachability = observed;
  }

  /**
   * Schedules the faults that a scenario lists individually.
   *
   * @throws IllegalArgumentException when one names a node that does not exist
   */
  public void plan(List<FaultAction> actions) {
    actions.forEach(this::plan);
  }

  private void plan(FaultAction action) {
    requireKnown(action.effect());
    switch (action.start()) {
      case StartCondition.At(Duration time) -> {
        unusedFaults.at(action, time.toNanos());
        if (time.toNanos() < end) {
          at(time.toNanos(), () -> begin(action, durationNanos(action), null));
        }
      }
      case StartCondition.OnEvent onCall when CallTrigger.of(onCall).isPresent() ->
          unusedFaults.onFact(
              action, onCall, calls.await(action, onCall, CallTrigger.of(onCall).orElseThrow()));
      case StartCondition.OnEvent onFact ->
          unusedFaults.onFact(
              action,
              onFact,
              triggers.await(
                  onFact,
                  (node, now) ->
                      at(
                          now + Math.max(1, onFact.offset().toNanos()),
                          () -> begin(bindReporter(action, node), durationNanos(action), null))));
      case StartCondition.OnDisk onDisk ->
          unusedFaults.onDisk(
              action,
              onDisk,
              triggers.await(onDisk, (node, now) -> begin(bindReporter(action, node), 0, null)));
    }
  }

  /** Registers a recurring fault, so that it is reported if it never has an effect. */
  void expect(FaultRule rule) {
    unusedFaults.rule(rule);
  }

  /** Checks that the effect's nodes and groups exist, and that the system supports the effect. */
  void requireKnown(Effect effect) {
    effect.named().forEach(cluster::requireKnown);
    FaultNodeNameCollector.group(effect).ifPresent(cluster::group);
    if (effect instanceof Effect.Order) {
      cluster.administrator();
    }
    if (effect instanceof Effect.Rollout || effect instanceof Effect.Drain) {
      cluster.operator();
    }
    if (effect instanceof Effect.Traitor traitor) {
      effects.traitors().requireKnown(traitor.lies());
    }
    if (effect instanceof Effect.Upgrade) {
      cluster.servers().forEach(Machine::requireUpgrade);
    }
  }

  /**
   * Aims a fault with the target {@link Target.Reporter} at the node that triggered it. That node
   * must be a server or, if the system has server groups and the fault stops or pauses, a client.
   */
  FaultAction bindReporter(FaultAction action, NodeId reporter) {
    boolean stops =
        action.effect() instanceof Effect.Pause
            || (action.effect().keepsDown() && action.effect().kind() != FaultKind.WIPE);
    return cluster.isServer(reporter)
            || (stops
                && cluster.hasGroups()
                && cluster.group(Target.Group.CLIENTS).contains(reporter))
        ? new FaultAction(
            action.id(),
            action.start(),
            action.duration(),
            FaultTargetAccessor.atReporter(action.effect(), reporter))
        : action;
  }

  private void observeMessages() {
    recorder.observeMessages(
        (message, isSent, node) -> triggers.onMessage(message, isSent, node, engine.now()));
  }

  void subscribe(FaultRule.Trigger trigger, TriggerRegistry.Listener listener) {
    triggers.subscribe(trigger, listener);
  }

  private long durationNanos(FaultAction action) {
    return action.duration().map(Duration::toNanos).orElse(end);
  }

  void at(long time, Runnable begin) {
    if (time < end) {
      engine.scheduleFault(
          time,
          event -> {
            if (postponed == null) {
              begin.run();
            } else {
              postponed.add(begin);
            }
          });
    }
  }

  /** Postpones the faults that become due until {@link #release}. Each keeps its length. */
  public void hold() {
    postponed = new ArrayList<>();
  }

  /** Begins the postponed faults after the current event, unless the fault phase is over. */
  public void release() {
    if (postponed != null && engine.now() < end) {
      List<Runnable> due = postponed;
      postponed = null;
      due.forEach(begin -> at(engine.now(), begin));
    }
  }

  /**
   * Runs a step of a schedule as the event of a fault, and lists it among the {@link #spans}. It is
   * not part of the {@link #recording}, because a replay has the schedule.
   *
   * @return ends the span at the time of its call; until then it lasts to the end of the run
   */
  public Runnable applyScheduled(
      String id, FaultKind kind, NodeId node, String label, Runnable step) {
    long now = engine.now();
    begin(EventKind.FAULT, node, kind.word(), 0);
    step.run();
    recorder.end();
    int index = scheduled.size();
    LongFunction<FaultSpan> until =
        to -> new FaultSpan(id, kind, label, List.of(node), now, to, "");
    scheduled.add(until.apply(end));
    return () -> scheduled.set(index, until.apply(engine.now()));
  }

  /** Ends a fault at a later time, as if it had been planned to end then. */
  public void planEnd(String id, long time) {
    engine.scheduleFaultEnd(
        time,
        due ->
            List.copyOf(active).stream()
                .filter(each -> each.span.id().equals(id))
                .forEach(this::finish));
  }

  /** Injects a fault now. For tests and debuggers; scheduled faults begin by themselves. */
  public void apply(FaultAction action) {
    begin(action, 0, null);
  }

  /**
   * Injects a fault if its target can be resolved to nodes.
   *
   * @param leaderTimeout how long to wait for a leader if there is none, in nanoseconds
   * @param whenOver called when the fault has ended or was skipped
   */
  void begin(FaultAction action, long leaderTimeout, @Nullable Runnable whenOver) {
    Runnable over = whenOver == null ? () -> {} : whenOver;
    long now = engine.now();
    Optional<Target> target = action.effect().aim();
    List<NodeId> nodes =
        target.map(found -> targets.resolve(found, action.id(), now)).orElse(List.of());
    Optional<Effect> linked = targets.withLinks(action.effect(), action.id(), now);
    boolean lacksLeader =
        LinkEnds.uses(action.effect(), new Target.Leader()) && cluster.leader() == null;
    if (lacksLeader && leaderTimeout > 0) {
      awaitLeader(new AwaitingLeader(action, Math.min(end - 1, now + leaderTimeout), over));
    } else if (linked.isEmpty() || (target.isPresent() && nodes.isEmpty())) {
      skip(action, "no node matched the target");
      over.run();
    } else if (action.effect() instanceof Effect.RollingRestart rolling) {
      scheduleRollingRestart(action, rolling, nodes, over);
    } else if (action.effect() instanceof GatedRollingRestart gated) {
      Objects.requireNonNull(gatedRestarts, "the system has no in-sync replicas to wait for")
          .begin(
              action.id(),
              gated.restart(),
              nodes,
              Math.min(end, now + durationNanos(action)),
              over);
    } else if (action.effect() instanceof PartitionNemesis nemesis) {
      new PartitionNemesisScheduler(this, engine, targets, action, nemesis)
          .begin(Math.min(end, now + durationNanos(action)), over);
    } else {
      inject(
          new FaultAction(action.id(), action.start(), action.duration(), linked.get()),
          nodes,
          over);
    }
  }

  /** Schedules each batch of a rolling restart; {@code over} runs when the last batch is done. */
  private void scheduleRollingRestart(
      FaultAction action, Effect.RollingRestart rolling, List<NodeId> nodes, Runnable over) {
    // Start 1 ns after a sync trigger: a replay would run a fault of that instant before the sync.
    long start = engine.now() + (action.start() instanceof StartCondition.OnDisk ? 1 : 0);
    var turns = rolling.turns(nodes, Optional.of(Duration.ofNanos(durationNanos(action))));
    for (int i = 0; i < turns.size(); i++) {
      long time = start + turns.get(i).start().toNanos();
      FaultAction turn =
          new FaultAction(
              turnId(action.id(), i + 1),
              new StartCondition.At(Duration.ofNanos(time)),
              Optional.of(rolling.down()),
              FaultTargetAccessor.at(rolling.each(), turns.get(i).nodes()));
      Runnable whenOver = i + 1 == turns.size() ? over : null;
      at(time, () -> begin(turn, 0, whenOver));
    }
  }

  /**
   * Returns the id for the restart of one batch in a rolling restart. Batches are numbered like the
   * occurrences of a recurring fault, so that they all count as one fault of the scenario.
   */
  static String turnId(String id, int turn) {
    return FaultRule.idOf(id).equals(id) ? id + "." + turn : id + (1_000_000 + turn);
  }

  private void inject(FaultAction action, List<NodeId> nodes, Runnable over) {
    Effect bound =
        nodes.isEmpty() ? action.effect() : action.effect().aimedAt(new Target.Named(nodes));
    Optional<Effect> resolved = targets.withSpare(bound, action.id(), engine.now());
    if (resolved.isPresent()) {
      inject(action, resolved.get(), nodes, over);
    } else {
      skip(action, "no spare is up");
      over.run();
    }
  }

  private void inject(FaultAction action, Effect effect, List<NodeId> nodes, Runnable over) {
    long now = engine.now();
    long until = Math.min(end, now + durationNanos(action));
    long event =
        begin(EventKind.FAULT, nodes.isEmpty() ? null : nodes.get(0), effect.kind().word(), 0);
    recorder.reportOwn(FAULTS, new FaultStarted());
    Optional<CodeProfile.Visit> site = CallFaultScheduler.callOf(action);
    FaultLabelDetails extent =
        new FaultLabelDetails(
            FaultLabels.domains(effect, nodes, network.sites()),
            FaultSideEffectDescriber.connected(effect, nodes, cluster),
            FaultSideEffectDescriber.of(effect, nodes, cluster),
            site,
            FaultSideEffectDescriber.sides(effect, nodes));
    FaultSpan span =
        new FaultSpan(
            action.id(),
            effect.kind(),
            FaultLabels.label(effect, nodes, network.sites())
                + extent.note()
                + site.map(call -> FaultLabels.at(call, nodes)).orElse(""),
            nodes.isEmpty() ? named(effect) : nodes,
            now,
            until,
            "",
            until,
            Affected.by(effect, nodes),
            extent,
            until,
            /* isIdle= */ false,
            Optional.empty());
    FaultRecord record = new FaultRecord(recorded(action, effect, now), span);
    record.beginEvent = event;
    Runnable finish =
        () -> {
          if (finish(record) && action.duration().isPresent()) {
            over.run();
          }
        };
    record.undo = effect.begin(effects, nodes, how -> ended(record, how, finish));
    recorder.end();
    records.add(record);
    times.began(now);
    active.add(record);
    if (action.duration().isEmpty()) {
      over.run();
    } else if (until < end) {
      engine.scheduleFaultEnd(until, due -> finish.run());
    }
  }

  /** Handles a fault that has ended by itself, or that was abandoned when its duration ran out. */
  private void ended(FaultRecord fault, FaultEnd how, Runnable finish) {
    fault.end = how;
    if (active.contains(fault)) {
      engine.scheduleFaultEnd(engine.now(), due -> finish.run());
    }
  }

  private long begin(EventKind kind, @Nullable NodeId node, String fault, long cause) {
    TypeName type = TypeName.of(fault);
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

  /** Returns a copy of a fault with a concrete time and concrete targets, for replays. */
  private static FaultAction recorded(FaultAction action, Effect effect, long now) {
    StartCondition anchor =
        action.start() instanceof StartCondition.OnDisk || hasHaltedProcess(action)
            ? action.start()
            : new StartCondition.At(Duration.ofNanos(now));
    return new FaultAction(action.id(), anchor, action.duration(), effect);
  }

  private static boolean hasHaltedProcess(FaultAction action) {
    return CallTrigger.of(action.start()).isPresent();
  }

  /** Ends a fault; returns false if it had already ended. */
  private boolean finish(FaultRecord fault) {
    if (!active.remove(fault)) {
      return false;
    }
    fault.to = Math.min(engine.now(), end);
    times.ended(fault.to);
    long event =
        begin(EventKind.FAULT_END, null, fault.recorded.effect().kind().word(), fault.beginEvent);
    recorder.end();
    fault.undo.run(event);
    return true;
  }

  void skip(FaultAction action, String why) {
    long now = engine.now();
    Effect effect = action.effect();
    FaultSpan span =
        new FaultSpan(
            action.id(),
            effect.kind(),
            effect.kind().word() + " skipped",
            List.of(),
            now,
            now,
            why);
    records.add(new FaultRecord(recorded(action, effect, now), span));
  }

  private void awaitLeader(AwaitingLeader waiting) {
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

  /** Tracks membership and leadership from a fact, and fires the triggers that wait for it. */
  public void on(Fact fact, NodeId node, long now) {
    if (fact instanceof Membership membership) {
      cluster.membershipReported(membership);
    }
    if (fact instanceof Leadership leadership) {
      leaders.becameLeader(node, leadership.term(), now);
      if (cluster.elected(node)) {
        beginAwaitingLeader(now);
      }
    } else if (fact instanceof Appointment && cluster.appointed(node)) {
      beginAwaitingLeader(now);
    }
    if (fact instanceof Following) {
      cluster.steppedDown(node);
      if (leaders.isLeader(node)) {
        leaders.stepsDown(node, now);
      }
    }
    triggers.on(fact, node, now);
    if (gatedRestarts != null) {
      gatedRestarts.on(fact, node);
    }
  }

  private void beginAwaitingLeader(long now) {
    List<AwaitingLeader> waiting = List.copyOf(waitingForLeader);
    waitingForLeader.clear();
    for (AwaitingLeader each : waiting) {
      at(now + 1, () -> begin(each.action(), each.until() - now - 1, each.whenOver()));
    }
  }

  /** Fires the triggers that wait for the point just before or just after a sync completes. */
  public void atSyncPoint(NodeId node, boolean complete) {
    triggers.atSyncPoint(node, complete, engine.now());
  }

  /**
   * Ends all faults, and restarts members until enough are up; other permanently stopped nodes stay
   * down. If the membership is uncertain, all restart. At least one client is kept up, to show that
   * the system works.
   *
   * @param core the minimum number of members up, unless the membership has changed
   */
  public void heal(int core) {
    endPending();
    List<FaultRecord> held = new ArrayList<>();
    for (FaultRecord each : List.copyOf(active)) {
      boolean endless = each.recorded.effect().keepsDown() && each.recorded.duration().isEmpty();
      if (endless) {
        held.add(each);
      } else {
        finish(each);
      }
    }
    restartServers();
    int enough = cluster.core(core);
    for (FaultRecord each : held) {
      List<NodeId> nodes = each.span.nodes();
      boolean ofMembers = nodes.stream().anyMatch(cluster.members()::contains);
      if (!cluster.isMembershipKnown()
          || (ofMembers && cluster.membersUp() < enough)
          || cluster.isAnyGroupBelowCore(nodes)
          || nodes.stream().anyMatch(cluster::isOrchestrated)) {
        finish(each);
      }
    }
  }

  /**
   * Performs a partial recovery: heals only a core of members, chosen so that little has to be
   * healed. Cuts, clogs, crashes and pauses outside the core remain; all other faults end.
   *
   * @param size the number of members in the core, unless the membership has changed
   * @return the members of the core, sorted
   */
  public List<NodeId> healCore(int size) {
    endPending();
    List<NodeId> core = new RecoveryQuorumSelector(cluster, network).of(cluster.core(size));
    effects.keepOutside(core);
    List.copyOf(active).forEach(this::finish);
    restartServers();
    return core;
  }

  private void restartServers() {
    cluster.servers().stream()
        .filter(machine -> !machine.isUp() && !effects.isHeldDown(machine.id()))
        .forEach(machine -> machine.start(0));
  }

  /**
   * Ends the server faults that {@link #heal} and {@link #healCore} left, so that all servers are
   * up and connected. Permanently stopped clients stay down.
   */
  public void healServers() {
    for (FaultRecord each : List.copyOf(active)) {
      if (each.span.nodes().stream().anyMatch(cluster::isServer)) {
        finish(each);
      }
    }
    effects.healOutside();
    network.retransmitNow();
  }

  /**
   * Clears what faults have left pending before the recovery phase: it cancels waiting faults and
   * triggers, kills nodes that are still shutting down, and makes TCP retransmit now. The recovery
   * phase must know which nodes are down, and its deadline does not allow for a TCP back-off that
   * grew during a partition.
   */
  private void endPending() {
    waitingForLeader.clear();
    triggers.clear();
    cluster.all().forEach(Machine::endGrace);
    network.retransmitNow();
  }

  /** Returns how often any node has become the leader so far. */
  public long leaderships() {
    return cluster.leaderships();
  }

  /**
   * Returns the injected faults in order, for a replay. Skipped faults are left out, because a
   * replay might be able to resolve their targets and would then inject them. Those for which a
   * process has stood still are always listed.
   */
  public List<FaultAction> recording() {
    Stream<FaultAction> begun =
        records.stream()
            .filter(each -> each.span.skipped().isEmpty() || hasHaltedProcess(each.recorded))
            .map(each -> each.recorded);
    return Stream.concat(begun, calls.triggered().stream()).toList();
  }

  /** Returns a live view of the times at which faults began and ended. */
  public FaultTimes times() {
    return times;
  }

  /** Returns the faults as they happened, in order. */
  public List<FaultSpan> spans() {
    return Stream.concat(scheduled.stream(), records.stream().map(FaultRecord::toSpan)).toList();
  }

  /** Returns the scenario's faults that had no effect, in scenario order. */
  public List<IdleFault> idle() {
    if (postponed != null && records.isEmpty()) {
      return unusedFaults.all(UNFINISHED_SET_UP);
    }
    return unusedFaults.idle(
        records.stream()
            .map(each -> new IneffectiveFaultTracker.Occurrence(each.span.id(), whyIdle(each)))
            .toList());
  }

  /** Returns the scenario's faults if none took place, and none depends on chance. */
  public Optional<UntestedFaults> untested() {
    if (postponed != null && records.isEmpty()) {
      return Optional.of(unusedFaults.all(UNFINISHED_SET_UP + "; raise 'duration'"))
          .filter(all -> !all.isEmpty())
          .map(UntestedFaults::new);
    }
    List<IneffectiveFaultTracker.Miss> misses = new ArrayList<>();
    for (FaultRecord each : records) {
      Optional<String> why = whyMissed(each);
      if (why.isEmpty()) {
        return Optional.empty();
      }
      misses.add(
          new IneffectiveFaultTracker.Miss(
              each.span.id(), why.get(), each.span.skipped().isEmpty()));
    }
    return unusedFaults.untested(misses, cluster.hasHadLeader());
  }

  /** Returns why a fault did not {@linkplain UntestedFaults take place}, and what to change. */
  private Optional<String> whyMissed(FaultRecord fault) {
    if (!fault.span.skipped().isEmpty()) {
      return Optional.of(fault.span.skipped() + "; change its target, its time or the servers");
    }
    Effect effect = fault.recorded.effect();
    if (effect instanceof Effect.MessageFault
        || effect instanceof MessageClog
        || effect instanceof ConnectionReset
        || effect instanceof ThreadStall) {
      return Optional.of(fault.undo.skipped())
          .filter(why -> !why.isEmpty())
          .map(why -> why + "; change what it selects, or its time");
    }
    if (effect instanceof Effect.Slow slow
        && effects
            .slowdowns()
            .hasNothingToMultiply(fault.span.nodes(), slow.factor(), slow.by().toNanos())) {
      return Optional.of(fault.undo.idle()).filter(why -> !why.isEmpty());
    }
    return effect instanceof Effect.Order || effect instanceof AddPartitions
        ? fault.toSpan().failedCommand().map(FailedAdminCommand::withRemedy)
        : Optional.empty();
  }

  /** Returns why a fault had no effect, or an empty string if it had one. */
  private String whyIdle(FaultRecord fault) {
    if (!fault.span.skipped().isEmpty()) {
      return fault.span.skipped();
    }
    return Optional.of(cluster.containers().groupsHitBy(fault.recorded.effect()))
        .filter(groups -> !groups.isEmpty())
        .flatMap(groups -> reachability.whyUnreached(groups, fault.span.from()))
        .orElseGet(fault.undo::idle);
  }

  /** Returns the periods of leadership up to {@code until}, in virtual nanoseconds, in order. */
  public List<LeaderSpan> leaders(long until) {
    return leaders(spans(), until);
  }

  /** Like {@link #leaders(long)}, for a caller that already has the {@link #spans}. */
  public List<LeaderSpan> leaders(List<FaultSpan> spans, long until) {
    return leaders.spans(spans, until);
  }

  /** Returns when the fault phase ends, virtual nanoseconds. */
  long end() {
    return end;
  }
}
