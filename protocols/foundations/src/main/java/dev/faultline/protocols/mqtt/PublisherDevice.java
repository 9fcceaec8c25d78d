package dev.faultline.protocols.mqtt;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.mqtt.MqttFact.Buffered;
import dev.faultline.protocols.mqtt.MqttFact.PublishCompleted;
import dev.faultline.protocols.mqtt.MqttFact.Published;
import dev.faultline.protocols.mqtt.TelemetryWorkloadService.Completion;
import dev.faultline.protocols.mqtt.TelemetryWorkloadService.Publication;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** A client that publishes the workload's messages, and buffers them while it is disconnected. */
public final class PublisherDevice extends MqttClient
    implements Client<MqttMessage, Publication, Completion> {
  /** The duration of an operation at QoS 0. Without any, a closed loop would stop virtual time. */
  private static final Duration WRITE_TIME = Duration.ofMillis(1);

  private static final Outcome<Completion> OK = new Outcome.Ok<>(new Completion());

  /** The callbacks of open operations by message id; never iterated. */
  private final Map<Long, Consumer<Outcome<Completion>>> open = new HashMap<>();

  /** Messages of QoS 0 wait here, because they are no part of the session. */
  private final Deque<ApplicationMessage> unsent = new ArrayDeque<>();

  private final TimerQueue<Long> writes;
  private final int maxQueue;
  private long nextId;

  public PublisherDevice(Context<MqttMessage> context, MqttSetup setup) {
    super(context, setup);
    this.maxQueue = config.maxPublishQueue();
    this.writes = new TimerQueue<>(context, "written", id -> end(id, OK));
  }

  @Override
  public void start() {
    nextId = context.random().nextLong();
    super.start();
  }

  @Override
  public void invoke(Publication operation, Consumer<Outcome<Completion>> done) {
    ApplicationMessage message = new ApplicationMessage(nextId++, operation.payload());
    open.put(message.id(), done);
    context.report(new Published(message));
    // An application publishes only once its first call to connect has returned.
    if (!session.hasRoomInFlight() && !isStarting()) {
      int waiting = session.state.queue.size() + unsent.size();
      if (waiting >= maxQueue) {
        end(
            message.id(),
            new Outcome.Failed<>(
                session.isConnected()
                    ? "too many publishes in progress"
                    : "client is not connected"));
        return;
      }
      context.report(new Buffered(waiting + 1));
    }
    if (config.qos() > 0) {
      session.publish(message, config.qos());
    } else if (session.isConnected()) {
      publishAtMostOnce(message);
    } else {
      unsent.add(message);
    }
  }

  @Override
  void connected() {
    unsent.forEach(this::publishAtMostOnce);
    unsent.clear();
  }

  private void publishAtMostOnce(ApplicationMessage message) {
    session.publish(message, 0);
    context.report(new PublishCompleted(message));
    writes.set(message.id(), WRITE_TIME);
  }

  @Override
  public void acknowledged(ApplicationMessage message) {
    context.report(new PublishCompleted(message));
    end(message.id(), OK);
  }

  @Override
  void abandoned(ApplicationMessage message) {
    end(message.id(), new Outcome.Unknown<>());
  }

  private void end(long id, Outcome<Completion> outcome) {
    Consumer<Outcome<Completion>> done = open.remove(id);
    if (done != null) { // The message may be from an earlier incarnation.
      done.accept(outcome);
    }
  }
}
