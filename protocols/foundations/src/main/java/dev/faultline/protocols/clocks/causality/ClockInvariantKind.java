package dev.faultline.protocols.clocks.causality;

import dev.faultline.check.FactAssertion;
import dev.faultline.protocols.clocks.ClockFact.Rejected;
import dev.faultline.protocols.clocks.ClockFact.Stamped;
import dev.faultline.protocols.clocks.HybridTime;
import dev.faultline.protocols.clocks.Timestamps;
import dev.faultline.trace.Fact;
import java.util.Locale;
import java.util.Optional;

/** The names and reasons of the invariants that {@link CausalityChecker} checks. */
enum ClockInvariantKind {
  LAMPORT_ORDER(
      "An event must have a higher Lamport timestamp than every event that happened before it. Otherwise sorting by timestamp can put an effect before its cause."),
  VECTOR_ORDER(
      "A vector must count exactly the events in its causal past. Otherwise a cause and its effect can look concurrent, or concurrent events can look ordered."),
  HYBRID_ORDER(
      "An event must have a higher hybrid timestamp than every event that happened before it. Otherwise a snapshot at a timestamp can contain an effect without its cause."),
  HYBRID_TIME(
      "The time in a hybrid timestamp must be the highest wall-clock reading in the event's causal past. That keeps it within the clock skew of physical time."),
  MINIMAL_COUNTERS(
      "Lamport and hybrid counters grow by one along a causal chain, and the hybrid counter restarts when time advances. The bounds on their size depend on that."),
  MAX_OFFSET(
      "A server must reject exactly the messages that are more than maxOffset ahead. Otherwise one wrong clock spreads to all servers, or valid messages are lost.");

  final String reason;

  ClockInvariantKind(String reason) {
    this.reason = reason;
  }

  String checkName() {
    return "logical-clocks/" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  Optional<FactAssertion> claim(Fact fact) {
    return switch (fact) {
      case Stamped stamped -> Optional.of(claim(stamped.timestamps()));
      case Rejected(long wallMicros) -> Optional.of(wallClockClaim(wallMicros));
      default -> Optional.empty();
    };
  }

  private FactAssertion claim(Timestamps of) {
    return switch (this) {
      case LAMPORT_ORDER -> new FactAssertion("the Lamport clock", Long.toString(of.lamport()));
      case VECTOR_ORDER -> new FactAssertion("the vector clock", of.vector().toString());
      case HYBRID_ORDER, HYBRID_TIME ->
          new FactAssertion("the hybrid clock", of.hybrid().toString());
      case MINIMAL_COUNTERS ->
          new FactAssertion("the counters", of.lamport() + " and " + of.hybrid().counter());
      case MAX_OFFSET -> wallClockClaim(of.wallMicros());
    };
  }

  private static FactAssertion wallClockClaim(long micros) {
    return new FactAssertion("the wall clock", HybridTime.instant(micros).toString());
  }
}
