package dev.faultline.protocols.link;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.UnexpectedMessageException;
import dev.faultline.protocols.link.LinkWorkloadService.Delivered;
import dev.faultline.protocols.link.LinkWorkloadService.Send;
import dev.faultline.protocols.link.SendWindow.Slot;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The sending end of a link. It transmits one frame at a time, retransmissions first. */
public final class SlidingWindowSender extends LinkEndpoint
    implements Client<LinkMessage, Send, Delivered> {
  private static final Outcome<Delivered> DELIVERED = new Outcome.Ok<>(new Delivered());

  private final NodeId receiver;
  private final FrameChannel channel;
  private final Timer endOfFrame;
  private final Timer wakeUp;
  private final Deque<Request> backlog = new ArrayDeque<>();
  private SendWindow<Request> window;
  private Session session = new Session(0, 0);
  private @Nullable Slot<Request> transmitting;
  private long submissions;

  private record Request(
      long submission, String text, long deadline, Consumer<Outcome<Delivered>> done) {}

  private record View(Session session, int outstanding, int backlog) {}

  public SlidingWindowSender(
      Context<LinkMessage> context, LinkConfig config, SlidingWindowRules rules, NodeId receiver) {
    super(context, config, rules);
    this.receiver = receiver;
    this.channel = new FrameChannel(context, config);
    this.window = new SendWindow<>(config, rules);
    this.endOfFrame = context.timer("end of frame", this::finishFrame);
    this.wakeUp = context.timer("timeout", this::transmitNext);
  }

  @Override
  void started() {
    session = new Session(epoch, FIRST_EPOCH);
    transmitNext();
  }

  @Override
  public void invoke(Send send, Consumer<Outcome<Delivered>> done) {
    invoke(send, Long.MAX_VALUE, done);
  }

  @Override
  public void invoke(Send send, long timeoutNanos, Consumer<Outcome<Delivered>> done) {
    backlog.addLast(
        new Request(submissions++, send.text(), context.nanoTime() + timeoutNanos, done));
    transmitNext();
  }

  @Override
  protected void handle(NodeId from, LinkMessage message) {
    Frame frame = channel.receive(message.transmission());
    if (frame == null || !isStarted || frame.session().senderEpoch() != epoch) {
      return;
    }
    switch (message) {
      case LinkMessage.Ack ack -> onAck(frame);
      case LinkMessage.Reset reset -> onReset(frame.session());
      case LinkMessage.Data data ->
          throw new UnexpectedMessageException("the sender of a link", data);
    }
    transmitNext();
  }

  private void onAck(Frame ack) {
    if (!ack.session().equals(session)) {
      return;
    }
    window.acknowledge(ack.sequence());
    if (transmitting != null && transmitting.isAcknowledged) {
      // A copy that left now could outlive the reservation of its number.
      abortFrame();
    }
    long now = context.nanoTime();
    for (Slot<Request> slot = window.slide(now); slot != null; slot = window.slide(now)) {
      context.report(new LinkFact.MessageConfirmed(session, slot.position));
      slot.message.done().accept(DELIVERED);
    }
  }

  /** The receiver has forgotten which outstanding frames it delivered, so none may be repeated. */
  private void onReset(Session offered) {
    if (offered.receiverEpoch() > session.receiverEpoch()) {
      List<Request> inDoubt = window.messages();
      abortFrame();
      session = offered;
      window = new SendWindow<>(config, rules);
      inDoubt.forEach(request -> request.done().accept(new Outcome.Unknown<>()));
    }
  }

  private void transmitNext() {
    if (!isStarted || transmitting != null) {
      return;
    }
    long now = context.nanoTime();
    transmitting = nextFrame(now);
    if (transmitting != null) {
      wakeUp.cancel();
      endOfFrame.restart(config.frameTime());
      return;
    }
    long untilNewFrame = backlog.isEmpty() ? SendWindow.NEVER : window.nanosUntilOpen(now);
    long idle = Math.min(untilNewFrame, window.nanosUntilTimeout(now));
    if (window.size() > 0) {
      context.report(new LinkFact.SenderIdle(now, idle));
    }
    if (idle == SendWindow.NEVER) {
      wakeUp.cancel();
    } else {
      wakeUp.restart(idle);
    }
  }

  private @Nullable Slot<Request> nextFrame(long now) {
    // The application has stopped waiting for these, and they have no number that would be missed.
    while (!backlog.isEmpty() && backlog.getFirst().deadline() - now <= 0) {
      backlog.removeFirst();
      context.report(new LinkFact.SendDropped());
    }
    if (window.nanosUntilTimeout(now) == 0) {
      context.report(new LinkFact.FrameTimedOut(window.timeOut(), now));
    }
    Slot<Request> slot = window.nextRetransmission();
    if (slot == null && !backlog.isEmpty() && window.nanosUntilOpen(now) == 0) {
      Request request = backlog.removeFirst();
      slot = window.add(request);
      context.report(
          new LinkFact.MessageSent(session, slot.position, request.submission(), request.text()));
    }
    return slot;
  }

  private void finishFrame() {
    Slot<Request> slot = Objects.requireNonNull(transmitting);
    int sequence = Math.floorMod(slot.position, config.sequenceSpace());
    Frame frame = new Frame(session, sequence, slot.message.text());
    long now = context.nanoTime();
    context.send(receiver, new LinkMessage.Data(channel.transmit(frame)));
    context.report(new LinkFact.FrameTransmitted(slot.position, now));
    window.transmitted(slot, now);
    transmitting = null;
    transmitNext();
  }

  private void abortFrame() {
    endOfFrame.cancel();
    transmitting = null;
  }

  @Override
  public Record view() {
    return new View(session, window.size(), backlog.size());
  }
}
