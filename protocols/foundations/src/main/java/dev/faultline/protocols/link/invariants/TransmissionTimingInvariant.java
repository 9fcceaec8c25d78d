package dev.faultline.protocols.link.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.link.LinkConfig;
import dev.faultline.protocols.link.LinkFact.FrameTimedOut;
import dev.faultline.protocols.link.LinkFact.FrameTransmitted;
import dev.faultline.protocols.link.LinkFact.MessageConfirmed;
import dev.faultline.protocols.link.LinkFact.MessageSent;
import dev.faultline.protocols.link.LinkFact.SenderIdle;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks, on the sender's clock, the rules that decide throughput and do not affect safety. */
public final class TransmissionTimingInvariant extends RootCauseInvariant {
  private final LinkConfig config;
  private final NodeIdMap<State> states = new NodeIdMap<>();

  private static final class State {
    /** The latest transmission of each outstanding message; never iterated. */
    final Map<Long, FrameTransmitted> outstanding = new HashMap<>();

    @Nullable FrameTransmitted last;
    long confirmed;
  }

  public TransmissionTimingInvariant(LinkConfig config) {
    super(
        "link/transmission-timing",
        "A sender that overlaps frames, or retransmits too early or too late, still delivers everything, but its throughput is not that of the configured link.",
        List.of(
            MessageSent.class,
            FrameTransmitted.class,
            FrameTimedOut.class,
            SenderIdle.class,
            MessageConfirmed.class));
    this.config = config;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    State state = states.computeIfAbsent(node, absent -> new State());
    if (fact instanceof FrameTransmitted frame) {
      String problem = problem(state, frame, state.outstanding.put(frame.position(), frame));
      if (problem != null) {
        verdicts.violated(
            List.of(verdicts.sighting()),
            "%s transmitted message %d %s",
            node,
            frame.position(),
            problem);
      }
      state.last = frame;
    } else if (fact instanceof FrameTimedOut(long position, long now)) {
      FrameTransmitted frame = state.outstanding.get(position);
      if (frame == null || nanosUntilTimeout(frame, now) > 0) {
        verdicts.violated(
            List.of(verdicts.sighting()), "%s timed out early on message %d", node, position);
      }
    } else if (fact instanceof SenderIdle(long now, long waitNanos)) {
      // The planned wait is checked, because a pause may lengthen the actual one.
      FrameTransmitted oldest = state.outstanding.get(state.confirmed);
      if (oldest != null && waitNanos > nanosUntilTimeout(oldest, now)) {
        verdicts.violated(
            List.of(verdicts.sighting()),
            ViolationMessage.of(
                "%s plans to wait beyond the retransmission timeout of message %d",
                node, oldest.position()));
      }
    } else if (fact instanceof MessageConfirmed confirmed) {
      state.outstanding.remove(confirmed.position());
      state.confirmed++;
    } else if (((MessageSent) fact).position() == 0) {
      states.put(node, new State());
    }
  }

  private long nanosUntilTimeout(FrameTransmitted frame, long now) {
    return frame.localNanos() + config.timeout().toNanos() - now;
  }

  private @Nullable String problem(
      State state, FrameTransmitted frame, @Nullable FrameTransmitted earlier) {
    FrameTransmitted last = state.last;
    long start = frame.localNanos() - config.frameTime().toNanos();
    if (frame.position() < state.confirmed) {
      return "after it was confirmed";
    }
    if (last != null && start - last.localNanos() < 0) {
      return "before the previous frame had ended";
    }
    if (config.scheme() == LinkConfig.Scheme.GO_BACK_N) {
      boolean continues = last != null && frame.position() == last.position() + 1;
      return continues || frame.position() == state.confirmed ? null : "out of sequence";
    }
    return earlier != null && nanosUntilTimeout(earlier, start) > 0
        ? "again before its timeout"
        : null;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case FrameTransmitted frame ->
          ExactlyOnceInOrderInvariant.about(node, frame.position(), "transmitted");
      case FrameTimedOut frame ->
          ExactlyOnceInOrderInvariant.about(node, frame.position(), "timed out");
      case SenderIdle idle -> Optional.of(new FactAssertion("the link of " + node, "idle"));
      default -> Optional.empty();
    };
  }
}
