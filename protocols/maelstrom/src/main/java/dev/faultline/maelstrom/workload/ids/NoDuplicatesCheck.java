package dev.faultline.maelstrom.workload.ids;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.workload.Judgements;
import dev.faultline.maelstrom.workload.ids.IdAnalysis.Duplicate;
import dev.faultline.maelstrom.workload.ids.IdAnalysis.Reply;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Requires that no two requests return the same id. */
final class NoDuplicatesCheck implements Validation {
  @Override
  public String name() {
    return "unique-ids/no-duplicates";
  }

  @Override
  public Judgement judge(Ending ending) {
    IdAnalysis ids = IdAnalysis.of(ending.history());
    if (ids.duplicates().isEmpty()) {
      return ids.acknowledged() == 0
          ? Judgements.undecided(0, "no request returned an id")
          : Judgements.pass(
              ids.acknowledged(),
              NumberFormats.countWithVerb(ids.acknowledged(), "id") + " unique");
    }
    Duplicate duplicate = ids.duplicates().getFirst();
    List<Reply> replies =
        Stream.of(duplicate.first(), duplicate.second())
            .sorted(Comparator.comparingLong(reply -> reply.operation().completed()))
            .toList();
    List<Operation> operations = replies.stream().map(Reply::operation).toList();
    int others = ids.duplicates().size() - 1;
    ViolationMessage message =
        ViolationMessage.withSignature(
                "an id was returned twice",
                "the id %s was returned %s, and again %s",
                Json.excerpt(duplicate.first().id().json()),
                origin(replies.getFirst()),
                origin(replies.getLast()))
            .withDetails(
                others == 0
                    ? ""
                    : "; " + NumberFormats.countWithVerb(others, "more id") + " duplicated");

    return Judgements.violation(name(), ids.acknowledged(), message, operations, ending);
  }

  private static String origin(Reply reply) {
    return "by " + reply.id().node() + " at " + NumberFormats.moment(reply.operation().completed());
  }
}
