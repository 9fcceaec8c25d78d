package dev.faultline.protocols.link.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.link.LinkFact.MessageConfirmed;
import dev.faultline.protocols.link.LinkFact.MessageDelivered;
import dev.faultline.protocols.link.LinkFact.MessageSent;
import dev.faultline.protocols.link.Session;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a session delivers a prefix of what was sent in it, which includes everything that
 * the sender confirmed, and that messages keep the order of their submission across sessions.
 */
public final class ExactlyOnceInOrderInvariant extends NamedInvariant {
  private final NodeIdMap<Link> links = new NodeIdMap<>();

  private static final class Link {
    /** The messages of each session that are sent and not delivered; never iterated. */
    final Map<Session, Deque<Sighting>> undelivered = new HashMap<>();

    int lastEpoch;
    long lastSubmission;

    Deque<Sighting> of(Session session) {
      return undelivered.computeIfAbsent(session, absent -> new ArrayDeque<>());
    }
  }

  public ExactlyOnceInOrderInvariant() {
    super(
        "link/exactly-once-in-order",
        "Applications trust a reliable link and do not check it. They act on a message that is repeated, altered or out of order, and never resend a confirmed one.",
        List.of(MessageSent.class, MessageDelivered.class, MessageConfirmed.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof MessageSent sent) {
      link(node).of(sent.session()).addLast(verdicts.sighting());
    } else if (fact instanceof MessageDelivered delivered) {
      onDelivered(delivered, node, verdicts);
    } else if (fact instanceof MessageConfirmed(Session session, long position)) {
      Sighting oldest = link(node).of(session).peekFirst();
      if (oldest != null && ((MessageSent) oldest.fact()).position() <= position) {
        verdicts.violated(
            evidence(oldest, position, verdicts),
            "%s confirmed message %d, which was not delivered",
            node,
            position);
      }
    }
  }

  private void onDelivered(MessageDelivered delivered, NodeId node, Verdicts verdicts) {
    Link link = link(delivered.sender());
    Sighting oldest = link.of(delivered.session()).pollFirst();
    if (oldest == null) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s delivered more messages than %s had sent",
          node,
          delivered.sender());
      return;
    }
    MessageSent sent = (MessageSent) oldest.fact();
    int epoch = sent.session().senderEpoch();
    if (!sent.text().equals(delivered.text())) {
      verdicts.violated(
          evidence(oldest, delivered.position(), verdicts),
          "%s delivered something other than what %s sent as message %d",
          node,
          delivered.sender(),
          sent.position());
    } else if (epoch < link.lastEpoch
        || (epoch == link.lastEpoch && sent.submission() <= link.lastSubmission)) {
      verdicts.violated(
          evidence(oldest, delivered.position(), verdicts),
          "%s delivered a message of %s again, or after a later one",
          node,
          delivered.sender());
    }
    link.lastEpoch = epoch;
    link.lastSubmission = sent.submission();
  }

  private Link link(NodeId sender) {
    return links.computeIfAbsent(sender, absent -> new Link());
  }

  private static List<Sighting> evidence(Sighting sent, long position, Verdicts verdicts) {
    return ((MessageSent) sent.fact()).position() == position
        ? List.of(sent, verdicts.sighting())
        : List.of(verdicts.sighting());
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case MessageSent sent -> about(node, sent.position(), sent.text());
      case MessageDelivered delivered ->
          about(delivered.sender(), delivered.position(), delivered.text());
      case MessageConfirmed confirmed -> about(node, confirmed.position(), "confirmed");
      default -> Optional.empty();
    };
  }

  static Optional<FactAssertion> about(NodeId sender, long position, String value) {
    return Optional.of(new FactAssertion("message " + position + " of " + sender, value));
  }
}
