package dev.faultline.protocols.mqtt.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.protocols.mqtt.MqttFact.BackingOff;
import dev.faultline.protocols.mqtt.MqttFact.Cause;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.Connecting;
import dev.faultline.protocols.mqtt.MqttFact.PacketReceived;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * No keep-alive, connect timeout or backoff ends early on its node's clock. A late one is no
 * violation, because any node may be paused, but a client must not choose too long a backoff.
 */
public final class TimeoutsInvariant extends NamedInvariant {
  private static final class End {
    long lastReceived;
    long connectingSince;
    long closedAt;
    int failures;
  }

  private final MqttConfig config;
  private final NodeId broker;
  private final ConnectionStateTracker<End> ends;

  public TimeoutsInvariant(MqttSetup setup) {
    super(
        "mqtt/timeouts",
        "A timeout that ends early breaks healthy connections. Too short a backoff adds load to a recovering broker, and too long a one prolongs the outage.",
        List.of(
            PacketReceived.class,
            BackingOff.class,
            Connecting.class,
            Connected.class,
            Closed.class,
            Crashed.class));
    this.config = setup.config();
    this.broker = setup.broker();
    this.ends = new ConnectionStateTracker<>(broker, client -> new End());
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case PacketReceived received ->
          ends.of(node, received.peer()).lastReceived = received.localNanos();
      case BackingOff(long wait) -> backingOff(ends.of(node, broker), wait, verdicts);
      case Connecting(long now) -> connecting(ends.of(node, broker), now, verdicts);
      case Connected connected -> {
        End end = ends.of(node, connected.peer());
        end.lastReceived = connected.localNanos();
        end.failures = 0;
      }
      case Closed closed -> closed(ends.of(node, closed.peer()), closed, verdicts);
      case Crashed() -> ends.of(node, broker).failures = 0;
      default -> {}
    }
  }

  private double backoffNanos(End end) {
    DurationRange range = config.reconnectBackoff();
    return Math.min(
        Math.scalb((double) range.min().toNanos(), end.failures - 1),
        (double) range.max().toNanos());
  }

  private void backingOff(End end, long wait, Verdicts verdicts) {
    long most = (long) backoffNanos(end);
    if (wait > most) {
      Sighting seen = verdicts.sighting();
      verdicts.violated(
          List.of(seen),
          "%s chose a backoff of %s instead of at most %s",
          seen.node(),
          Durations.format(wait),
          Durations.format(most));
    }
  }

  private void connecting(End end, long now, Verdicts verdicts) {
    end.connectingSince = now;
    if (end.failures > 0) {
      double backoff = backoffNanos(end);
      require(
          "backoff",
          now - end.closedAt,
          (long) (backoff * (1 - config.jitter().value())),
          verdicts);
    }
  }

  private void closed(End end, Closed closed, Verdicts verdicts) {
    end.closedAt = closed.localNanos();
    end.failures++;
    if (closed.cause() == Cause.KEEP_ALIVE) {
      long keepAlive = config.keepAlive().toNanos();
      require(
          "keep-alive",
          end.closedAt - end.lastReceived,
          closed.peer().equals(broker) ? keepAlive : keepAlive + keepAlive / 2,
          verdicts);
    } else if (closed.cause() == Cause.CONNECT_TIMEOUT) {
      require(
          "connect timeout",
          end.closedAt - end.connectingSince,
          config.connectTimeout().toNanos(),
          verdicts);
    }
  }

  private static void require(String timeout, long waited, long least, Verdicts verdicts) {
    if (waited < least) {
      Sighting seen = verdicts.sighting();
      verdicts.violated(
          List.of(seen),
          ViolationMessage.of(
              "the %s timer of %s expired after only %s, but it must last at least %s",
              timeout, seen.node(), Durations.format(waited), Durations.format(least)));
    }
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof Connecting || fact instanceof BackingOff || fact instanceof Closed
        ? Optional.of(new FactAssertion("the connections of " + node, fact.describe()))
        : Optional.empty();
  }
}
