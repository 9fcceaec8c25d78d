package dev.faultline.protocols.coap.invariants;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.protocols.coap.CoapConfig.Deduplication;
import dev.faultline.protocols.coap.CoapFact.DuplicateDetected;
import dev.faultline.protocols.coap.CoapFact.ReadingStored;
import dev.faultline.protocols.coap.CoapFact.RequestFact;
import dev.faultline.protocols.coap.CoapFact.ServerStarted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * §4.5: a server processes a request once within EXCHANGE_LIFETIME, unless a restart emptied its
 * volatile cache, and treats as a duplicate only what has the client and ID of such a request.
 */
final class DuplicateDetection extends CoapInvariant {
  private final long lifetimeNanos;
  private final boolean durable;
  private final NodeTable<ServerState> servers = new NodeTable<>();

  private record Reading(ReadingStored fact, Sighting sighting, long uptime) {}

  /** Uptime adds up the server's incarnations, each until its last fact. */
  private static final class ServerState {
    final List<Reading> readings = new ArrayList<>();
    final Map<Long, Reading> byToken = new HashMap<>();
    int firstCached = 1;
    long uptime;
    long uptimeAtStart;
    long nanoTimeAtStart;
  }

  DuplicateDetection(CoapConfig config) {
    super(
        "deduplication",
        "A client retransmits when only the acknowledgement was lost. A server that misses the duplicate repeats its effect, and one that mistakes a new request for it drops that request.",
        List.of(ServerStarted.class, ReadingStored.class, DuplicateDetected.class));
    this.lifetimeNanos = config.exchangeLifetime().toNanos();
    this.durable = config.deduplication() == Deduplication.DURABLE;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    ServerState server = servers.computeIfAbsent(node, unused -> new ServerState());
    if (fact instanceof ServerStarted started) {
      onStart(server, started);
      return;
    }
    RequestFact copy = (RequestFact) fact;
    server.uptime = server.uptimeAtStart + copy.nanoTime() - server.nanoTimeAtStart;
    if (copy instanceof ReadingStored stored) {
      onStored(server, stored, verdicts);
    } else if (!mayBeCached(server, copy)) {
      violated(verdicts, ", but should have had no cache entry for it", verdicts.sighting());
    }
  }

  private void onStart(ServerState server, ServerStarted started) {
    while (server.readings.size() > started.readings()) {
      server.byToken.remove(server.readings.removeLast().fact().token());
    }
    server.firstCached = durable ? 1 : started.readings() + 1;
    server.uptimeAtStart = server.uptime;
    server.nanoTimeAtStart = started.nanoTime();
  }

  private void onStored(ServerState server, ReadingStored stored, Verdicts verdicts) {
    Reading reading = new Reading(stored, verdicts.sighting(), server.uptime);
    server.readings.add(reading);
    Reading earlier = server.byToken.put(stored.token(), reading);
    if (earlier != null
        && earlier.fact().reading() >= server.firstCached
        && server.uptime - earlier.uptime() < lifetimeNanos) {
      violated(
          verdicts,
          ", its second copy within EXCHANGE_LIFETIME",
          earlier.sighting(),
          reading.sighting());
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
