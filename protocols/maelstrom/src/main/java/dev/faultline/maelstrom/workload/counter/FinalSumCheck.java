package dev.faultline.maelstrom.workload.counter;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.consistency.SubsetSums;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.Judgements;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.counter.CounterOperation.Update;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.stream.Stream;

/**
 * Requires each final read to return the sum of the acknowledged adds and of any of those whose
 * outcome is unknown. As in Maelstrom, the reads may disagree about the latter.
 */
record FinalSumCheck(String name) implements Validation {
  /** A sum does not tell which add it lacks, so a violation cites all of them or none. */
  private static final int MAX_CITED_ADDS = 6;

  private record FinalRead(Operation operation, Count count) {}

  /** The adds that may have changed the counter. */
  private record Adds(
      List<Operation> all, long acknowledgedSum, List<Long> unknown, SubsetSums unknownSums) {
    static Adds in(List<Operation> history) {
      List<Operation> all =
          history.stream()
              .filter(each ->
                  each.operation() instanceof Update
                      && !(each.outcome() instanceof Outcome.Failed)
                      && delta(each) != 0)
              .toList();
      long sum =
          all.stream()
              .filter(add -> add.outcome() instanceof Outcome.Ok)
              .mapToLong(Adds::delta)
              .sum();
      List<Long> unknown =
          all.stream()
              .filter(add -> add.outcome() instanceof Outcome.Unknown)
              .map(Adds::delta)
              .toList();
      return new Adds(all, sum, unknown, new SubsetSums(unknown));
    }

    private static long delta(Operation add) {
      return ((Update) add.operation()).delta();
    }

    boolean explain(FinalRead read) {
      return unknownSums.contains(read.count().value() - acknowledgedSum);
    }
  }

  @Override
  public Judgement judge(Ending ending) {
    List<FinalRead> reads =
        ending.history().stream()
            .filter(operation -> MaelstromWorkload.isFinal(operation, ending.duration()))
            .flatMap(operation ->
                operation.outcome() instanceof Outcome.Ok<?>(Count count)
                    ? Stream.of(new FinalRead(operation, count))
                    : Stream.empty())
            .toList();
    if (reads.isEmpty()) {
      return Judgements.undecided(0, "no final read returned a result");
    }
    Adds adds = Adds.in(ending.history());
    List<FinalRead> wrong = reads.stream().filter(read -> !adds.explain(read)).toList();
    if (wrong.isEmpty()) {
      List<Long> values =
          reads.stream().map(read -> read.count().value()).distinct().sorted().toList();
      return Judgements.pass(
          reads.size(),
          "the final reads returned "
              + values
              + ", and the acknowledged adds sum to "
              + adds.acknowledgedSum());
    }
    FinalRead first = wrong.getFirst();
    ViolationMessage message =
        message(first.count(), adds)
            .withDetails(
                "; "
                    + wrong.size()
                    + " of "
                    + NumberFormats.count(reads.size(), "final read")
                    + NumberFormats.plural(wrong.size(), " is", " are")
                    + " wrong");
    Stream<Operation> cited =
        adds.all().size() <= MAX_CITED_ADDS ? adds.all().stream() : Stream.empty();
    return Judgements.violation(
        name,
        reads.size(),
        message,
        Stream.concat(cited, Stream.of(first.operation())).toList(),
        ending);
  }

  private static ViolationMessage message(Count read, Adds adds) {
    String unknown =
        adds.unknown().isEmpty()
            ? ""
            : ", and those of unknown outcome add "
                + adds.unknownSums().describeWithout(read.value() - adds.acknowledgedSum());
    return ViolationMessage.withSignature(
        "a final read is not the sum of the adds",
        "the final read of %s returned %d, but the acknowledged adds sum to %d%s",
        read.node(),
        read.value(),
        adds.acknowledgedSum(),
        unknown);
  }
}
