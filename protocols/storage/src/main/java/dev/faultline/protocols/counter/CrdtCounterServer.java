package dev.faultline.protocols.counter;

import dev.faultline.node.Context;
import dev.faultline.protocols.counter.CounterCommand.Add;
import dev.faultline.protocols.counter.CounterMessage.CounterAnswer;
import dev.faultline.protocols.counter.CounterMessage.CounterRequest;
import dev.faultline.protocols.counter.CounterMessage.OfGossip;
import dev.faultline.protocols.counter.CounterMessage.OfLog;
import dev.faultline.protocols.counter.CounterMessage.Rumour;
import dev.faultline.protocols.gossip.Gossip;
import dev.faultline.protocols.gossip.GossipMessage;
import dev.faultline.protocols.gossip.GossipSettings;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A CRDT replica that gossips its full state. It persists only its own changes, and relearns the
 * others' after a restart. It gossips only durable changes; otherwise a later incarnation would
 * reuse a count, and peers would discard that update as stale.
 */
final class CrdtCounterServer extends DurableCounterServer {
  private final NodeId slot;
  private final Gossip gossip;
  private final Map<String, PnCounter> counters = new LinkedHashMap<>();

  /** The cached gossip message; null if it must be rebuilt. */
  private @Nullable Rumour rumour;

  CrdtCounterServer(
      Context<CounterMessage> context,
      List<NodeId> servers,
      GossipSettings settings,
      CounterRules rules,
      int compactEvery) {
    super(context, compactEvery);
    this.slot = rules.slotOf(context.self(), servers);
    this.gossip = new Gossip(context.embed(OfGossip::new), servers, settings, this::gossipTo);
  }

  @Override
  long valueOf(String counter) {
    PnCounter known = counters.get(counter);
    return known == null ? 0 : known.value();
  }

  @Override
  void onNewRequest(CounterRequest request) {
    change(request, () -> {});
  }

  @Override
  void update(CounterCommand command, long value) {
    Add add = (Add) command;
    counters.computeIfAbsent(add.counter(), PnCounter::new).add(slot, add.delta());
    rumour = null;
  }

  @Override
  Set<String> counters() {
    return counters.keySet();
  }

  @Override
  List<CounterCommand> commandsFor(String counter) {
    PnCounter.State state = Objects.requireNonNull(counters.get(counter)).state();
    return Stream.concat(ownCount(state.added()), ownCount(state.taken()).map(count -> -count))
        .<CounterCommand>map(delta -> new Add(counter, delta))
        .toList();
  }

  private Stream<Long> ownCount(List<GCounter.Slot> slots) {
    return slots.stream().filter(each -> each.server().equals(slot)).map(GCounter.Slot::count);
  }

  @Override
  void ready() {
    gossip.start();
  }

  private void gossipTo(NodeId peer) {
    if (rumour == null) {
      rumour = new Rumour(counters.values().stream().map(PnCounter::state).toList());
    }
    if (!counters.isEmpty()) {
      context.send(peer, rumour);
    }
  }

  @Override
  protected void handle(NodeId from, CounterMessage message) {
    switch (message) {
      case Rumour heard -> heard.counters().forEach(this::merge);
      case OfGossip(GossipMessage content) -> gossip.receive(from, content);
      case CounterRequest request -> super.handle(from, request);
      case CounterAnswer answer -> {} // for clients
      case OfLog other -> {}
    }
  }

  private void merge(PnCounter.State state) {
    if (counters.computeIfAbsent(state.counter(), PnCounter::new).merge(state)) {
      rumour = null;
      reportValue(state.counter());
    }
  }

  private record View(int counters, Gossip.View gossip) {}

  @Override
  public Record view() {
    return new View(counters.size(), gossip.view());
  }
}
