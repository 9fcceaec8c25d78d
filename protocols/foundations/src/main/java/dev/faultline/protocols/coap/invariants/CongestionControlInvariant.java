package dev.faultline.protocols.coap.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.protocols.coap.CoapFact.Acknowledged;
import dev.faultline.protocols.coap.CoapFact.ExchangeFact;
import dev.faultline.protocols.coap.CoapFact.GaveUp;
import dev.faultline.protocols.coap.CoapFact.Transmitted;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * §4.2 and §4.7: a client backs off exponentially, uses all its retransmissions and no more, and
 * keeps to NSTART. A late timer is no violation, because a client may be paused.
 */
final class CongestionControlInvariant extends NamedInvariant {
  private final CoapConfig config;
  private final long spanNanos;

  /** The outstanding exchanges, by client, server and token. */
  private final NodeIdMap<NodeIdMap<Map<Long, Exchange>>> clients = new NodeIdMap<>();

  private record Exchange(long started, Transmitted last) {}

  CongestionControlInvariant(CoapConfig config) {
    super(
        CoapInvariants.GROUP,
        "congestion-control",
        "Backoff and NSTART are all the congestion control that CoAP has. A client that sends more can overload the network, and one that gives up early loses readings.",
        List.of(Transmitted.class, Acknowledged.class, GaveUp.class, Crashed.class));
    this.config = config;
    this.spanNanos = config.maxTransmitSpan().toNanos() + CoapConfig.TIMER_TOLERANCE_NANOS;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (!(fact instanceof ExchangeFact step)) {
      clients.remove(node);
      return;
    }
    Map<Long, Exchange> outstanding =
        clients
            .computeIfAbsent(node, id -> new NodeIdMap<>())
            .computeIfAbsent(step.server(), id -> new HashMap<>());
    Exchange exchange = outstanding.remove(step.token());
    ViolationMessage problem = null;
    if (step instanceof Transmitted sent && sent.retransmission() == 0) {
      problem = checkStart(sent, outstanding.size());
      outstanding.put(sent.token(), new Exchange(sent.nanoTime(), sent));
    } else if (exchange == null) {
      problem = ViolationMessage.of(" after the exchange had ended");
    } else if (step instanceof Transmitted sent) {
      problem = checkRetransmission(exchange, sent);
      outstanding.put(sent.token(), new Exchange(exchange.started(), sent));
    } else if (step instanceof GaveUp end
        && (isEarly(exchange, end.nanoTime()) || !isExhausted(exchange, end.nanoTime()))) {
      problem = ViolationMessage.of(" before its last timeout");
    }
    if (problem != null) {
      CoapInvariants.report(verdicts, problem, verdicts.sighting());
    }
  }

  private @Nullable ViolationMessage checkStart(Transmitted sent, int outstanding) {
    if (outstanding >= config.nstart()) {
      return ViolationMessage.of(
          ", although it already had NSTART requests outstanding, which is the limit");
    }
    long least = config.ackTimeout().toNanos();
    return sent.timeoutNanos() < least
            || sent.timeoutNanos() > Math.round((double) least * config.ackRandomFactor())
        ? ViolationMessage.of(
            " with an initial timeout that is not between ACK_TIMEOUT and ACK_TIMEOUT times ACK_RANDOM_FACTOR")
        : null;
  }

  private @Nullable ViolationMessage checkRetransmission(Exchange exchange, Transmitted sent) {
    Transmitted last = exchange.last();
    if (sent.messageId() != last.messageId()) {
      return ViolationMessage.of(
          ", although the first transmission of that request had a different message ID");
    }
    if (isEarly(exchange, sent.nanoTime())) {
      return ViolationMessage.of(" before the timeout of its previous transmission had expired");
    }
    if (isExhausted(exchange, sent.nanoTime())) {
      return ViolationMessage.of(" beyond MAX_RETRANSMIT or MAX_TRANSMIT_SPAN");
    }
    return sent.timeoutNanos() != 2 * last.timeoutNanos()
            || sent.retransmission() != last.retransmission() + 1
        ? ViolationMessage.of(" without doubling its timeout and incrementing its counter")
        : null;
  }

  private static boolean isEarly(Exchange exchange, long now) {
    return now - exchange.last().nanoTime() < exchange.last().timeoutNanos();
  }

  private boolean isExhausted(Exchange exchange, long now) {
    return exchange.last().retransmission() >= config.maxRetransmit()
        || now - exchange.started() > spanNanos;
  }
}
