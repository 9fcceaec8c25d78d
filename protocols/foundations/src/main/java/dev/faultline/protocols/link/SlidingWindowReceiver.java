package dev.faultline.protocols.link;

import dev.faultline.node.Context;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.HashMap;
import java.util.Map;

/** The receiving end of the links from any number of senders. */
public final class SlidingWindowReceiver extends LinkEndpoint {
  private final NodeIdMap<Peer> peers = new NodeIdMap<>();
  private final int window;

  private final class Peer {
    final FrameChannel channel = new FrameChannel(context, config);

    /** The messages that arrived ahead of {@link #expected}, by position; never iterated. */
    final Map<Long, String> buffered = new HashMap<>();

    int senderEpoch;
    long expected;
  }

  private record View(int epoch, int senders) {}

  public SlidingWindowReceiver(
      Context<LinkMessage> context, LinkConfig config, SlidingWindowRules rules) {
    super(context, config, rules);
    this.window = rules.receiveWindow(config);
  }

  @Override
  protected void handle(NodeId from, LinkMessage message) {
    Peer peer = peers.computeIfAbsent(from, sender -> new Peer());
    Frame frame = peer.channel.receive(message.transmission());
    if (frame == null || !isStarted || frame.session().senderEpoch() < peer.senderEpoch) {
      return;
    }
    Session session = frame.session();
    if (session.receiverEpoch() != epoch) {
      Frame reset = new Frame(new Session(session.senderEpoch(), epoch), 0, "");
      context.send(from, new LinkMessage.Reset(peer.channel.transmit(reset)));
      return;
    }
    if (session.senderEpoch() > peer.senderEpoch) {
      peer.senderEpoch = session.senderEpoch();
      peer.expected = 0;
      peer.buffered.clear();
    }
    accept(from, peer, frame);
    // A duplicate is acknowledged too, because its first acknowledgement may have been lost.
    int sequence =
        config.isSelective()
            ? frame.sequence()
            : Math.floorMod(peer.expected - 1, config.sequenceSpace());
    context.send(
        from, new LinkMessage.Ack(peer.channel.transmit(new Frame(session, sequence, ""))));
  }

  private void accept(NodeId from, Peer peer, Frame frame) {
    int ahead = Math.floorMod(frame.sequence() - peer.expected, config.sequenceSpace());
    if (ahead == 0) {
      for (String text = frame.text(); text != null; text = peer.buffered.remove(peer.expected)) {
        context.report(new LinkFact.MessageDelivered(from, frame.session(), peer.expected++, text));
      }
    } else if (ahead < window) {
      peer.buffered.putIfAbsent(peer.expected + ahead, frame.text());
    }
  }

  @Override
  public Record view() {
    return new View(epoch, peers.size());
  }
}
