package dev.faultline.explore.search;

import dev.faultline.values.IntList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides which deliveries that change nothing have to be tried all the same.
 *
 * <p>Leaving one out keeps its message in flight, which loses no state of a node. But if the
 * message has an effect later, it hides the run that ends because the message came too early. So
 * once a state has been seen that would violate a check if its messages were gone, such messages
 * are delivered even when they are ignored. A protocol that tolerates loss has no such state.
 */
final class IgnoredMessages {
  private final NodeTable nodes;

  /** The messages that each state of a node may ignore. */
  private final Map<Integer, List<Input>> ignored = new HashMap<>();

  /** Pairs of a state of a node and its successor. */
  private final IntList edges = new IntList();

  private final BitSet delivered = new BitSet();
  private boolean canLossViolate;

  IgnoredMessages(NodeTable nodes) {
    this.nodes = nodes;
  }

  void noteTransition(int from, Input input, Transition transition) {
    if (transition.isIdle() && input.step().message().isPresent()) {
      ignored.computeIfAbsent(from, first -> new ArrayList<>()).add(input);
    } else if (transition.next() != from) {
      edges.add(from);
      edges.add(transition.next());
    }
  }

  boolean canLossViolate() {
    return canLossViolate;
  }

  void noteLossCanViolate() {
    canLossViolate = true;
  }

  boolean mustDeliver(Input message) {
    return delivered.get(message.id());
  }

  /** Finds further messages to deliver, and returns whether the search has to begin again. */
  boolean update() {
    if (!canLossViolate) {
      return false;
    }
    int before = delivered.cardinality();
    ignored.keySet().forEach(state -> compare(state, state));
    for (int i = 0; i < edges.size(); i += 2) {
      compare(edges.array()[i], edges.array()[i + 1]);
    }
    return delivered.cardinality() > before;
  }

  private void compare(int earlier, int later) {
    for (Input message : ignored.getOrDefault(earlier, List.of())) {
      Transition[] known = nodes.transitions(later, message);
      if (known != null && !Stream.of(known).allMatch(Transition::isIdle)) {
        delivered.set(message.id());
      }
    }
  }
}
