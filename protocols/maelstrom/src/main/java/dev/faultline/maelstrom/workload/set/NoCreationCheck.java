package dev.faultline.maelstrom.workload.set;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.workload.Judgements;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.set.SetOperation.Insertion;
import dev.faultline.values.NumberFormats;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Requires that a read has only elements that a client had sent by then, with whatever outcome.
 * Jepsen ignores any others.
 *
 * @param noun what the workload calls an element
 */
record NoCreationCheck(String name, String noun) implements Validation {
  @Override
  public Judgement judge(Ending ending) {
    List<Operation> history = ending.history();
    List<CompletedRead> reads = CompletedRead.in(history);
    Set<Long> sent = new HashSet<>();
    int next = 0;
    for (CompletedRead read : reads) {
      for (;
          next < history.size() && history.get(next).invoked() <= read.operation().completed();
          next++) {
        if (history.get(next).operation() instanceof Insertion insertion
            && MaelstromWorkload.wasInvoked(history.get(next))) {
          sent.add(insertion.element());
        }
      }
      Optional<String> created = firstOutside(sent, read.elements());
      if (created.isPresent()) {

        return Judgements.violation(
            name,
            reads.size(),
            message(read.elements(), created.get()),
            List.of(read.operation()),
            ending);
      }
    }
    return reads.isEmpty()
        ? Judgements.undecided(0, "no read returned a result")
        : Judgements.pass(
            reads.size(),
            NumberFormats.count(reads.size(), "read")
                + " had only "
                + noun
                + "s that clients sent");
  }

  private static Optional<String> firstOutside(Set<Long> sent, Elements elements) {
    if (!elements.others().isEmpty()) {
      return Optional.of(elements.others().getFirst());
    }
    for (Elements.Range range : elements.ranges()) {
      Optional<Long> unsent =
          range.values().boxed().filter(value -> !sent.contains(value)).findFirst();
      if (unsent.isPresent()) {
        return unsent.map(String::valueOf);
      }
    }
    return Optional.empty();
  }

  private ViolationMessage message(Elements elements, String created) {
    return ViolationMessage.withSignature(
            "a read returned what no client had sent",
            "a read of %s returned the %s %s, which no client had sent",
            elements.node(),
            noun,
            created)
        .withDetails(elements.others().isEmpty() ? "" : "; clients send only integers");
  }
}
