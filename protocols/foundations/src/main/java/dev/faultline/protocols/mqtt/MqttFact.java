package dev.faultline.protocols.mqtt;

import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.List;

/** What the nodes report. A {@code localNanos} is the reporter's monotonic time. */
public sealed interface MqttFact extends Fact {
  /** Why one end closed a connection or abandoned an attempt to connect. */
  enum Cause {
    RESET("it was reset or refused"),
    KEEP_ALIVE("the keep-alive expired"),
    CONNECT_TIMEOUT("no CONNACK arrived in time"),
    TAKEOVER("the client connected again"),
    PACKET_LOST("a packet was lost");

    private final String words;

    Cause(String words) {
      this.words = words;
    }
  }

  record Published(ApplicationMessage message) implements MqttFact {
    @Override
    public String describe() {
      return "published " + message.payload();
    }
  }

  /** The device got PUBACK or PUBCOMP, or has written a message of QoS 0 to its connection. */
  record PublishCompleted(ApplicationMessage message) implements MqttFact {
    @Override
    public String describe() {
      return "completed the publication of " + message.payload();
    }
  }

  record Delivered(ApplicationMessage message, int packetId) implements MqttFact {
    @Override
    public String describe() {
      return "delivered " + message.payload() + " to its application";
    }
  }

  record Subscribed() implements MqttFact {
    @Override
    public String describe() {
      return "subscribed";
    }
  }

  record Connecting(long localNanos) implements MqttFact, SilentFact {
    @Override
    public String describe() {
      return "sent CONNECT";
    }
  }

  /** The broker accepted a CONNECT, or a client got its CONNACK. */
  record Connected(NodeId peer, boolean sessionPresent, long localNanos) implements MqttFact {
    @Override
    public String describe() {
      return (sessionPresent ? "resumed its session with " : "began a session with ") + peer;
    }
  }

  record Closed(NodeId peer, Cause cause, long localNanos) implements MqttFact {
    @Override
    public String describe() {
      return "closed its connection to " + peer + " because " + cause.words;
    }
  }

  /** A client has chosen its wait before the next CONNECT. */
  record BackingOff(long waitNanos) implements MqttFact, SilentFact {
    @Override
    public String describe() {
      return "chose to reconnect in " + Durations.format(waitNanos);
    }
  }

  /** A message waits at the broker, as the last of {@code length} in a subscriber's queue. */
  record Enqueued(int length) implements MqttFact, SilentFact {}

  /** A publication waits at its device, as the last of {@code length}. */
  record Buffered(int length) implements MqttFact, SilentFact {}

  /** The broker discarded a message for a subscriber whose queue held {@code length}. */
  record MessageDropped(ApplicationMessage message, NodeId subscriber, int length)
      implements MqttFact {
    @Override
    public String describe() {
      return "dropped " + message.payload() + ", because the queue of " + subscriber + " was full";
    }
  }

  /** Tells checks and figures which version's rules apply. */
  record BrokerStarted() implements MqttFact, SilentFact {}

  /** The broker's last save had a subscription, with these undelivered messages. */
  record SubscriptionRestored(NodeId subscriber, List<ApplicationMessage> messages)
      implements MqttFact, SilentFact {
    public SubscriptionRestored {
      messages = List.copyOf(messages);
    }
  }

  /** The broker exits, and its disk has all its sessions. */
  record SavedAtShutdown() implements MqttFact {
    @Override
    public String describe() {
      return "saved its sessions before it exited";
    }
  }

  record PacketSent(NodeId peer, Packet packet) implements MqttFact, SilentFact {
    @Override
    public String describe() {
      return "sent " + packet + " to " + peer;
    }
  }

  record PacketReceived(NodeId peer, Packet packet, long localNanos)
      implements MqttFact, SilentFact {
    @Override
    public String describe() {
      return "received " + packet + " from " + peer;
    }
  }
}
