package dev.faultline.protocols.clocks;

import dev.faultline.node.Context;
import dev.faultline.protocols.clocks.ClockFact.EventType;
import dev.faultline.protocols.clocks.ClockFact.Recovered;
import dev.faultline.protocols.clocks.ClockFact.Rejected;
import dev.faultline.protocols.clocks.ClockFact.Stamped;
import dev.faultline.protocols.clocks.ClockMessage.PeerMessage;
import dev.faultline.protocols.clocks.ClockMessage.Reply;
import dev.faultline.protocols.clocks.ClockMessage.Request;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.values.NodeId;
import java.time.Instant;
import java.util.List;

/**
 * A server that stamps its events. It logs every timestamp and syncs before one leaves the server,
 * so a crash rolls back only events that no other node knows of.
 */
public final class LogicalClockServer extends DurableServer<ClockMessage, Timestamps> {
  private static final int COMPACT_EVERY = 100;

  private final List<NodeId> servers;
  private final int self;
  private final LogicalClockRules rules;
  private final long resolutionMicros;
  private final long maxOffsetMicros;
  private Timestamps latest;

  public LogicalClockServer(
      Context<ClockMessage> context,
      List<NodeId> servers,
      ClocksConfig config,
      LogicalClockRules rules) {
    super(context, COMPACT_EVERY);
    this.servers = servers;
    this.self = servers.indexOf(context.self());
    this.rules = rules;
    this.resolutionMicros = config.resolutionMicros();
    this.maxOffsetMicros = config.maxOffsetMicros();
    this.latest = Timestamps.initial(servers.size());
  }

  @Override
  protected void handle(NodeId from, ClockMessage message) {
    switch (message) {
      case Request request -> onRequest(from, request);
      case PeerMessage(Timestamps sent) -> onPeerMessage(from, sent);
      case Reply forClients -> {}
    }
  }

  private void onRequest(NodeId client, Request request) {
    EventType type =
        switch (request.operation()) {
          case TimestampOperation.Tick() -> EventType.LOCAL;
          case TimestampOperation.Send() -> EventType.SEND;
        };
    Timestamps timestamps = rules.tick(latest, self, wallMicros());
    stamp(type, timestamps);
    log.sync(() -> {
      if (type == EventType.SEND) {
        context.send(randomPeer(), new PeerMessage(timestamps));
      }
      context.send(client, new Reply(request.id(), timestamps));
    });
  }

  private void onPeerMessage(NodeId peer, Timestamps sent) {
    long now = wallMicros();
    if (rules.accepts(sent.hybrid(), now, maxOffsetMicros)) {
      stamp(EventType.RECEIVE, rules.receive(latest, self, sent, servers.indexOf(peer), now));
    } else {
      context.report(new Rejected(now));
    }
  }

  private void stamp(EventType type, Timestamps timestamps) {
    log.append(timestamps);
    context.report(new Stamped(type, timestamps));
  }

  private long wallMicros() {
    Instant now = context.clock().instant();
    long micros = now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000;
    return micros - Math.floorMod(micros, resolutionMicros);
  }

  private NodeId randomPeer() {
    return servers.get((self + 1 + context.random().nextInt(servers.size() - 1)) % servers.size());
  }

  @Override
  protected void apply(Timestamps logged) {
    latest = logged;
  }

  @Override
  protected List<Timestamps> snapshot() {
    return List.of(latest);
  }

  @Override
  protected void recovered() {
    context.report(new Recovered(latest.vector().get(self)));
    latest = rules.restore(latest);
  }

  @Override
  public Record view() {
    return latest;
  }
}
