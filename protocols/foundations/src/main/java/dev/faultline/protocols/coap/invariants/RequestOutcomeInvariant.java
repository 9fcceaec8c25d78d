package dev.faultline.protocols.coap.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coap.CoapFact.Acknowledged;
import dev.faultline.protocols.coap.CoapFact.GaveUp;
import dev.faultline.protocols.coap.CoapFact.ReadingStored;
import dev.faultline.protocols.coap.CoapFact.ServerStarted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.List;

/** An acknowledged request is stored and stays stored, and giving up has an unknown outcome. */
final class RequestOutcomeInvariant extends NamedInvariant {
  /** The last fact about each reading of each server: that it was stored, or acknowledged. */
  private final NodeIdMap<List<Sighting>> readings = new NodeIdMap<>();

  RequestOutcomeInvariant() {
    super(
        CoapInvariants.GROUP,
        "correct-outcomes",
        "A device discards a reading after a success and posts it again after a failure. A wrong outcome loses the reading or stores it twice.",
        List.of(ServerStarted.class, ReadingStored.class, Acknowledged.class, GaveUp.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof ReadingStored) {
      readingsOf(node).add(verdicts.sighting());
    } else if (fact instanceof Acknowledged ack) {
      onAcknowledged(ack, readingsOf(ack.server()), verdicts);
    } else if (fact instanceof ServerStarted started) {
      onStart(started, readingsOf(node), verdicts);
    } else if (fact instanceof GaveUp gaveUp && !gaveUp.unknown()) {
      CoapInvariants.report(
          verdicts,
          ViolationMessage.of(
              " and reported a definite outcome, although it cannot know whether the server stored the reading"),
          verdicts.sighting());
    }
  }

  private List<Sighting> readingsOf(NodeId server) {
    return readings.computeIfAbsent(server, id -> new ArrayList<>());
  }

  private static void onAcknowledged(Acknowledged ack, List<Sighting> known, Verdicts verdicts) {
    int index = ack.reading() - 1;
    if (index >= 0
        && index < known.size()
        && known.get(index).fact() instanceof ReadingStored stored
        && stored.token() == ack.token()) {
      known.set(index, verdicts.sighting());
    } else {
      CoapInvariants.report(
          verdicts,
          ViolationMessage.of(", but that reading is missing or from another request"),
          verdicts.sighting());
    }
  }

  private static void onStart(ServerStarted started, List<Sighting> known, Verdicts verdicts) {
    while (known.size() > started.readings()) {
      Sighting lost = known.removeLast();
      if (lost.fact() instanceof Acknowledged) {
        CoapInvariants.report(
            verdicts, ViolationMessage.of(", but the server lost it in a restart"), lost);
      }
    }
  }
}
