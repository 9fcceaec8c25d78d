package dev.faultline.maelstrom.workload.ids;

import dev.faultline.check.Validation;
import dev.faultline.figures.MetricCollector;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.ClientSession;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.service.DescribedService;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The workload {@code unique-ids}. */
public final class UniqueIdsWorkload implements MaelstromWorkload, DescribedService {
  @About("Asks a node for an id that no node has returned before.")
  public record Generate() {}

  private static final List<Kind> KINDS =
      List.of(Kind.writing("generate", Generate.class, new Share(1), choose -> new Generate()));

  @Override
  public String name() {
    return "unique-ids";
  }

  @Override
  public String about() {
    return "Maelstrom's workload in which nodes generate ids that are globally unique.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public ClientSession newSession() {
    ReplySchema schema = ReplySchema.of("generate_ok").with("id", Schema.ANY);
    return operation ->
        Step.call(
            Json.body("generate"),
            schema,
            reply -> Step.okFrom(node -> GeneratedId.of(node, reply.get("id"))));
  }

  @Override
  public List<Validation> checks() {
    return List.of(new NoDuplicatesCheck());
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(new IdCollector());
  }

  @Override
  public String describe(Record operation, Optional<Object> result) {
    return result
        .map(GeneratedId.class::cast)
        .map(id -> "got the id " + Json.excerpt(id.json()) + " from " + id.node())
        .orElse("asked for an id");
  }

  @Override
  public String guarantee() {
    return "Clients rely on each id to differ from all others, whichever node generated it.";
  }
}
