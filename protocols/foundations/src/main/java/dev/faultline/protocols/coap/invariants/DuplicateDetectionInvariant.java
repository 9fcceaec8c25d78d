package dev.faultline.protocols.coap.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.protocols.coap.CoapConfig.Deduplication;
import dev.faultline.protocols.coap.CoapFact.DuplicateDetected;
import dev.faultline.protocols.coap.CoapFact.ReadingStored;
import dev.faultline.protocols.coap.CoapFact.RequestFact;
import dev.faultline.protocols.coap.CoapFact.ServerStarted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.List;

/**
 * §4.5: a server processes a request once within EXCHANGE_LIFETIME, unless a restart emptied its
 * volatile cache, and treats as a duplicate only what has the client and ID of such a request.
 */
final class DuplicateDetectionInvariant extends NamedInvariant {
  private final long lifetimeNanos;
  private final boolean durable;
  private final NodeIdMap<ServerState> servers = new NodeIdMap<>();

  private record Reading(ReadingStored fact, long uptime) {}

  /** Uptime adds up the server's incarnations, each until its last fact. */
  private final class ServerState {
    final List<Reading> readings = new ArrayList<>();
    final RecentFactIndex byToken = new RecentFactIndex(lifetimeNanos);
    int firstCached = 1;
    long uptime;
    long uptimeAtStart;
    long nanoTimeAtStart;
  }

  DuplicateDetectionInvariant(CoapConfig config) {
    super(
        CoapInvariants.GROUP,
        "deduplication",
        "A client retransmits when only the acknowledgement was lost. A server that misses the duplicate repeats its effect, and one that mistakes a new request for it drops that request.",
        List.of(ServerStarted.class, ReadingStored.class, DuplicateDetected.class));
    this.lifetimeNanos = config.exchangeLifetime().toNanos();
    this.durable = config.deduplication() == Deduplication.DURABLE;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    ServerState server = servers.computeIfAbsent(node, id -> new ServerState());
    if (fact instanceof ServerStarted started) {
      onStart(server, started);
      return;
    }
    RequestFact copy = (RequestFact) fact;
    server.uptime = server.uptimeAtStart + copy.nanoTime() - server.nanoTimeAtStart;
    if (copy instanceof ReadingStored stored) {
      onStored(server, stored, verdicts);
    } else if (!mayBeCached(server, copy)) {
      CoapInvariants.report(
          verdicts,
          ViolationMessage.of(
              ", although no unexpired entry of its deduplication cache should match it"),
          verdicts.sighting());
    }
  }

  private void onStart(ServerState server, ServerStarted started) {
    while (server.readings.size() > started.readings()) {
      server.byToken.remove(server.readings.removeLast().fact().token());
    }
    if (!durable) {
      server.firstCached = started.readings() + 1;
      server.byToken.clear();
    }
    server.uptimeAtStart = server.uptime;
    server.nanoTimeAtStart = started.nanoTime();
  }

  private static void onStored(ServerState server, ReadingStored stored, Verdicts verdicts) {
    server.readings.add(new Reading(stored, server.uptime));
    Sighting earlier =
        server.byToken.putIfAbsent(stored.token(), verdicts.sighting(), server.uptime);
    if (earlier != null) {
      CoapInvariants.report(
          verdicts,
          ViolationMessage.of(
              ", although it had already stored a copy of that request within EXCHANGE_LIFETIME"),
          earlier,
          verdicts.sighting());
    }
  }

  private boolean mayBeCached(ServerState server, RequestFact copy) {
    if (copy.reading() < server.firstCached || copy.reading() > server.readings.size()) {
      return false;
    }
    Reading original = server.readings.get(copy.reading() - 1);
    return original.fact().client().equals(copy.client())
        && original.fact().messageId() == copy.messageId()
        && server.uptime - Math.max(original.uptime(), server.uptimeAtStart) < lifetimeNanos;
  }
}
