package dev.faultline.protocols.link.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.link.LinkFact.FrameCorrupted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Checks that no corrupt frame passes its checksum, even if it then does no harm. */
public final class ErrorDetectionInvariant extends RootCauseInvariant {
  public ErrorDetectionInvariant() {
    super(
        "link/errors-detected",
        "A frame that passes its checksum is believed. An error in its text reaches the application, and one in its header can lose messages or stall the link.",
        List.of(FrameCorrupted.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (!((FrameCorrupted) fact).detected()) {
      verdicts.violated(
          List.of(verdicts.sighting()),
          "%s accepted a corrupt frame, because its checksum matched",
          node);
    }
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return fact instanceof FrameCorrupted frame && !frame.detected()
        ? Optional.of(new FactAssertion("a corrupt frame", "accepted"))
        : Optional.empty();
  }
}
