package dev.faultline.protocols.coap.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantGroupSettings;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.protocols.coap.CoapFact.Acknowledged;
import dev.faultline.protocols.coap.CoapFact.ExchangeFact;
import dev.faultline.protocols.coap.CoapFact.RequestFact;
import dev.faultline.protocols.coap.CoapMessage.Acknowledgement;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The invariants of CoAP, whose evidence is about one message of one client. */
public final class CoapInvariants {
  static final InvariantGroupSettings GROUP =
      InvariantGroupSettings.of("coap", CoapInvariants::claim);

  private CoapInvariants() {}

  /** Creates all invariants for one run. */
  public static List<Invariant> all(CoapConfig config) {
    return List.of(
        new DuplicateDetectionInvariant(config),
        new RequestOutcomeInvariant(),
        new DuplicateAckInvariant(),
        new CongestionControlInvariant(config),
        new MessageIdReuseInvariant(config),
        new SyncBeforeAckInvariant("coap", List.of(Acknowledgement.class)));
  }

  private static Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case RequestFact copy -> about(copy.client(), copy.messageId(), "reading " + copy.reading());
      case Acknowledged ack -> about(node, ack.messageId(), "reading " + ack.reading());
      case ExchangeFact step -> about(node, step.messageId(), "token " + step.token());
      default -> Optional.empty();
    };
  }

  private static Optional<FactAssertion> about(NodeId client, int messageId, String value) {
    return Optional.of(new FactAssertion("message " + messageId + " of " + client, value));
  }

  /** Reports a violation: the last fact of the evidence, followed by what is wrong with it. */
  static void report(Verdicts verdicts, ViolationMessage problem, Sighting... evidence) {
    Sighting last = evidence[evidence.length - 1];
    verdicts.violated(
        List.of(evidence), problem.withPrefix(last.node() + " " + last.fact().describe()));
  }
}
