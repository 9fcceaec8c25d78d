package dev.faultline.protocols.tcc.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.invariants.BusinessInvariants;
import dev.faultline.protocols.business.invariants.RepliesFromBooks;
import dev.faultline.protocols.business.invariants.RepliesFromBooks.Line;
import dev.faultline.protocols.business.invariants.RepliesFromBooks.State;
import dev.faultline.protocols.durable.DurableFirst;
import dev.faultline.protocols.tcc.TccFact;
import dev.faultline.protocols.tcc.TccMessage.Answer;
import dev.faultline.protocols.tcc.TccMessage.Cancelled;
import dev.faultline.protocols.tcc.TccMessage.Confirmed;
import dev.faultline.protocols.tcc.TccMessage.Refused;
import dev.faultline.protocols.tcc.TccMessage.Reply;
import dev.faultline.protocols.tcc.TccMessage.Reserved;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rules of try-confirm-cancel. */
public final class TccInvariants {
  /** Everything is reserved at once, before anybody records an order, and given back at once. */
  private static final Set<String> OF_CHAINS = Set.of("recorded-first", "reverse-order");

  private TccInvariants() {}

  /**
   * All that can be seen in facts.
   *
   * @param protocol names them
   * @param opening what there is of everything at first
   */
  public static List<Invariant> of(String protocol, Plan plan, long opening) {
    return Stream.concat(
            BusinessInvariants.of(protocol, plan, opening).stream()
                .filter(rule -> !OF_CHAINS.contains(rule.name().substring(protocol.length() + 1))),
            Stream.of(
                new ConfirmsWhatWasRecorded(protocol),
                new DurableFirst(
                    protocol,
                    List.of(
                        Answer.class, Recorded.class, OfService.class, TccFact.Confirmed.class)),
                new RepliesFromBooks<>(protocol, Reply.class, TccInvariants::said)))
        .toList();
  }

  private static Optional<Line> said(Reply reply) {
    State state =
        switch (reply) {
          case Reserved reserved -> State.DONE;
          case Confirmed confirmed -> State.DONE;
          case Refused refused -> State.NOT_DONE;
          case Cancelled cancelled -> State.NOT_DONE;
        };
    return Optional.of(new Line(reply.id(), reply.step(), state));
  }
}
