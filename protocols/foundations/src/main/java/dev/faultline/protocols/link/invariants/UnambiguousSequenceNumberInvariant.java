package dev.faultline.protocols.link.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.link.LinkConfig;
import dev.faultline.protocols.link.LinkFact.EpochStarted;
import dev.faultline.protocols.link.LinkFact.MessageConfirmed;
import dev.faultline.protocols.link.LinkFact.MessageSent;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Checks that no frame could be mistaken for another, whether or not the network then does so. */
public final class UnambiguousSequenceNumberInvariant extends RootCauseInvariant {
  private final int window;
  private final int usableNumbers;
  private final long reservedNanos;
  private final NodeIdMap<State> states = new NodeIdMap<>();

  private static final class State {
    /** The times of the confirmations whose frames or acknowledgements may still be in transit. */
    final Deque<Long> recent = new ArrayDeque<>();

    long confirmed;
    int epoch;
  }

  public UnambiguousSequenceNumberInvariant(LinkConfig config) {
    super(
        "link/unambiguous-numbers",
        "A receiver tells frames apart only by their numbers. If a number returns too soon, it can take an old frame for a new one, or a new one for a duplicate.",
        List.of(EpochStarted.class, MessageSent.class, MessageConfirmed.class));
    int largest =
        switch (config.scheme()) {
          case STOP_AND_WAIT -> 1;
          case GO_BACK_N -> config.sequenceSpace() - 1;
          case SELECTIVE_REPEAT -> config.sequenceSpace() / 2;
        };
    this.window = Math.min(largest, config.window().orElse(LinkConfig.DEFAULT_WINDOW));
    this.usableNumbers = config.sequenceSpace() - (config.isSelective() ? window : 1);
    this.reservedNanos = config.ordered() ? 0 : 2 * config.frameLifetime().toNanos();
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    State state = states.computeIfAbsent(node, absent -> new State());
    if (fact instanceof MessageSent sent) {
      onSent(state, sent.position(), verdicts);
    } else if (fact instanceof EpochStarted(int epoch)) {
      if (epoch <= state.epoch) {
        verdicts.violated(
            List.of(verdicts.sighting()), "%s reused epoch %d after a restart", node, epoch);
      }
      state.epoch = epoch;
    } else {
      state.confirmed++;
      state.recent.addLast(verdicts.sighting().time());
    }
  }

  private void onSent(State state, long position, Verdicts verdicts) {
    Sighting sent = verdicts.sighting();
    if (position == 0) {
      state.confirmed = 0;
      state.recent.clear();
    }
    // A drifting clock rounds its readings, which can shorten a wait by a nanosecond.
    while (!state.recent.isEmpty() && state.recent.getFirst() + reservedNanos <= sent.time() + 1) {
      state.recent.removeFirst();
    }
    long outstanding = position + 1 - state.confirmed;
    if (outstanding > window) {
      verdicts.violated(
          List.of(sent),
          "%s has %d frames outstanding, and the limit is %d",
          sent.node(),
          outstanding,
          window);
    } else if (outstanding + state.recent.size() > usableNumbers) {
      verdicts.violated(
          List.of(sent),
          ViolationMessage.of(
              "%s sent a frame that advances the receiver's window to a sequence number that a delayed old frame may still carry",
              sent.node()));
    }
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case MessageSent sent ->
          ExactlyOnceInOrderInvariant.about(node, sent.position(), sent.text());
      case EpochStarted(int epoch) ->
          Optional.of(new FactAssertion("the epoch of " + node, Integer.toString(epoch)));
      default -> Optional.empty();
    };
  }
}
