package dev.faultline.protocols.kafka.controller;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.KafkaFact.BrokerSessionExpired;
import dev.faultline.protocols.kafka.controller.ControllerCommand.ChangeStatus;
import dev.faultline.protocols.kafka.controller.ControllerCommand.Register;
import dev.faultline.protocols.kafka.metadata.BrokerRegistration;
import dev.faultline.protocols.kafka.metadata.MetadataImage;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.BrokerHeartbeat;
import dev.faultline.protocols.kafka.rpc.Request.RegisterBroker;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.BrokerHeartbeatResponse;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import dev.faultline.trace.SilentDetection;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The heartbeats of brokers. They are not replicated: a new controller starts all sessions anew.
 */
final class BrokerSessions {
  private static final class BrokerSession {
    long lastContact;
    long metadataVersion = -1;
    long shutdownVersion = Long.MAX_VALUE;
  }

  private final Context<?> context;
  private final long timeoutNanos;
  private final Consumer<ControllerCommand> propose;
  private final NodeIdMap<BrokerSession> sessions = new NodeIdMap<>();

  BrokerSessions(
      Context<?> context,
      Duration timeout,
      MetadataImage image,
      Consumer<ControllerCommand> propose) {
    this.context = context;
    this.timeoutNanos = timeout.toNanos();
    this.propose = propose;
    image.brokers().stream().filter(each -> !each.isFenced()).forEach(each -> touch(each.broker()));
  }

  /** A new incarnation is refused until the session of the old one has expired. */
  Response register(NodeId broker, RegisterBroker request, MetadataImage image) {
    if (isValid(broker)) {
      return new StatusResponse(ErrorCode.DUPLICATE_BROKER_REGISTRATION);
    }
    if (image.brokers().stream().anyMatch(old -> old.broker().equals(broker) && !old.isFenced())) {
      // The periodic check has not seen this expiry yet.
      context.report(new SilentDetection(broker));
    }
    sessions.remove(broker);
    propose.accept(new Register(broker, request));
    return StatusResponse.OK;
  }

  Response heartbeat(NodeId broker, BrokerHeartbeat heartbeat, MetadataImage image) {
    BrokerRegistration registration = image.broker(broker);
    if (registration.epoch() != heartbeat.brokerEpoch()) {
      return new StatusResponse(ErrorCode.STALE_BROKER_EPOCH);
    }
    BrokerSession session = touch(broker);
    session.metadataVersion = heartbeat.metadataVersion();
    if (heartbeat.wantsShutdown()) {
      return new BrokerHeartbeatResponse(shutDown(registration, session, image));
    }
    if (registration.isFenced()) {
      change(registration, BrokerRegistration.Status.ACTIVE);
    }
    return new BrokerHeartbeatResponse(false);
  }

  /** Controlled shutdown: a broker may stop once all active ones know of its successors. */
  private boolean shutDown(
      BrokerRegistration registration, BrokerSession session, MetadataImage image) {
    if (registration.isActive()) {
      boolean leads =
          image.partitions().stream().anyMatch(each -> each.isLedBy(registration.broker()));
      change(
          registration,
          leads ? BrokerRegistration.Status.SHUTTING_DOWN : BrokerRegistration.Status.FENCED);
    } else if (!registration.isFenced()) {
      session.shutdownVersion = Math.min(session.shutdownVersion, image.version());
      if (image.brokers().stream()
          .allMatch(each -> !each.isActive() || knows(each.broker(), session.shutdownVersion))) {
        change(registration, BrokerRegistration.Status.FENCED);
      }
    }
    return registration.isFenced();
  }

  void fenceExpired(MetadataImage image) {
    for (BrokerRegistration registration : image.brokers()) {
      if (!registration.isFenced() && !isValid(registration.broker())) {
        context.report(new BrokerSessionExpired(registration.broker()));
        change(registration, BrokerRegistration.Status.FENCED);
      }
    }
  }

  private void change(BrokerRegistration registration, BrokerRegistration.Status status) {
    propose.accept(new ChangeStatus(registration.broker(), registration.epoch(), status));
  }

  private BrokerSession touch(NodeId broker) {
    BrokerSession session = sessions.computeIfAbsent(broker, first -> new BrokerSession());
    session.lastContact = context.nanoTime();
    return session;
  }

  private boolean isValid(NodeId broker) {
    BrokerSession session = sessions.get(broker);
    return session != null && context.nanoTime() - session.lastContact <= timeoutNanos;
  }

  private boolean knows(NodeId broker, long version) {
    BrokerSession session = sessions.get(broker);
    return session != null && session.metadataVersion >= version;
  }
}
