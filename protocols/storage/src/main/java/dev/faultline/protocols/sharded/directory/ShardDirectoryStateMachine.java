package dev.faultline.protocols.sharded.directory;

import dev.faultline.network.Topology;
import dev.faultline.order.OrderOutcome;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.protocols.sharded.Change;
import dev.faultline.protocols.sharded.Change.Phase;
import dev.faultline.protocols.sharded.ShardAudit.PlacementRequested;
import dev.faultline.protocols.sharded.ShardFact.MembersChanged;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.AdminReply;
import dev.faultline.protocols.sharded.ShardMessage.AdminRequest;
import dev.faultline.protocols.sharded.ShardMessage.PhaseDone;
import dev.faultline.protocols.sharded.ShardMessage.ScheduleAccepted;
import dev.faultline.protocols.sharded.ShardMessage.ScheduleDue;
import dev.faultline.protocols.sharded.ShardMessage.SizeRecorded;
import dev.faultline.protocols.sharded.ShardMessage.SizeReport;
import dev.faultline.protocols.sharded.ShardMessage.ToDirectory;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The directory's state machine. It also decides which changes begin, so a new leader only has to
 * repeat the current phase of each. The result of a command is the response to its sender.
 */
final class ShardDirectoryStateMachine
    implements StateMachine<ToDirectory, Optional<ShardMessage>> {
  private final ShardedClusterSetup cluster;
  private final Topology topology;
  private final Consumer<Fact> facts;
  private final Consumer<Change> phaseBegan;
  private ShardRoutingCatalog catalog;
  private ShardSplitMergePlanner resizer;
  private Rebalancer rebalancer;
  private Roster roster;
  private MembersChanged inUse;

  private record State(
      ShardRoutingCatalog.State catalog,
      ShardSplitMergePlanner.State resizer,
      Rebalancer.State rebalancer,
      Roster roster,
      MembersChanged inUse) {}

  ShardDirectoryStateMachine(
      ShardedClusterSetup cluster,
      Topology topology,
      Consumer<Fact> facts,
      Consumer<Change> phaseBegan) {
    this.cluster = cluster;
    this.topology = topology;
    this.facts = facts;
    this.phaseBegan = phaseBegan;
    load(
        new State(
            ShardRoutingCatalog.State.initial(cluster.initialShards(topology)),
            ShardSplitMergePlanner.State.INITIAL,
            Rebalancer.State.INITIAL,
            Roster.initial(cluster.servers()),
            membership(0, cluster.servers().stream())));
  }

  private void load(State state) {
    catalog = new ShardRoutingCatalog(state.catalog(), cluster.rules(), facts, this::onPhase);
    resizer = new ShardSplitMergePlanner(state.resizer(), catalog, cluster.config());
    rebalancer = new Rebalancer(state.rebalancer(), cluster, topology, catalog, facts);
    roster = state.roster();
    inUse = state.inUse();
  }

  ShardRoutingCatalog catalog() {
    return catalog;
  }

  List<NodeId> members() {
    return roster.members();
  }

  @Override
  public boolean isRead(ToDirectory command) {
    return false;
  }

  @Override
  public Optional<ShardMessage> execute(ToDirectory command) {
    Optional<ShardMessage> response =
        switch (command) {
          case PhaseDone done -> {
            if (catalog.awaits(done)) {
              catalog.advance(done).ifPresent(this::succeeded);
            }
            yield Optional.empty();
          }
          case SizeReport report ->
              resizer.record(report) ? Optional.of(new SizeRecorded(report)) : Optional.empty();
          case AdminRequest request -> Optional.of(administer(request));
          case ScheduleDue(int count) -> {
            rebalancer.markDue(count);
            yield Optional.of(new ScheduleAccepted(count));
          }
        };
    rebalancer.beginScheduled(roster);
    resizer.beginMerges(rebalancer::mayMove, roster);
    if (resizer.isColocating()) {
      rebalancer.invalidatePlan(); // It could move the neighbour away.
    }
    rebalancer.beginPlanned(roster);
    if (catalog.movesInProgress() == 0 && roster.hasRemovedAny(inUse.members())) {
      reportInUse(
          Stream.concat(
              roster.members().stream(),
              catalog.routes().shards().stream().flatMap(shard -> shard.replicas().stream())));
    }
    return response;
  }

  private void succeeded(Change change) {
    resizer.succeeded(change);
    if (change.phase() == Phase.RESHAPE) {
      rebalancer.invalidatePlan();
    }
  }

  private AdminReply administer(AdminRequest request) {
    if (request.number() > roster.lastReply().number()) {
      roster = roster.after(request, cluster);
      if (roster.lastReply().outcome() instanceof OrderOutcome.Done) {
        facts.accept(new PlacementRequested(request.number(), roster.members()));
        use(roster.members());
        abortMovesToRemovedNodes();
        rebalancer.invalidatePlan();
      }
    }
    return roster.lastReply();
  }

  private void abortMovesToRemovedNodes() {
    for (Change change : catalog.changes()) {
      if (change.phase() == Phase.COPY && roster.hasRemovedAny(change.destination().replicas())) {
        catalog.abort(change);
        resizer.aborted(change);
      }
    }
  }

  private void onPhase(Change change) {
    use(change.destination().replicas());
    phaseBegan.accept(change);
  }

  private void use(List<NodeId> nodes) {
    if (!inUse.members().containsAll(nodes)) {
      reportInUse(Stream.concat(inUse.members().stream(), nodes.stream()));
    }
  }

  /** For faults and the recovery phase, a removed node stays a member until it is drained. */
  private void reportInUse(Stream<NodeId> storageNodes) {
    MembersChanged next = membership(inUse.position() + 1, storageNodes);
    if (!next.members().equals(inUse.members())) {
      inUse = next;
      facts.accept(next);
    }
  }

  private MembersChanged membership(long position, Stream<NodeId> storageNodes) {
    List<NodeId> all =
        Stream.concat(cluster.directory().stream(), storageNodes).distinct().sorted().toList();
    return new MembersChanged(position, all, all.size() - cluster.toleratedFailures());
  }

  @Override
  public List<Item> snapshot() {
    return List.of(
        new Item.Piece(
            new State(catalog.state(), resizer.state(), rebalancer.state(), roster, inUse)));
  }

  @Override
  public void restore(List<Item> snapshot) {
    load((State) ((Item.Piece) snapshot.getFirst()).state());
  }
}
