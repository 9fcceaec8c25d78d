package dev.faultline.maelstrom.workload.linkv;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Model;
import dev.faultline.check.Validation;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.ReplySchema;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.ClientSession;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.NumberedArguments;
import dev.faultline.maelstrom.workload.Step;
import dev.faultline.maelstrom.workload.WorkloadOptions;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Cas;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Read;
import dev.faultline.maelstrom.workload.linkv.LinKvOperation.Write;
import dev.faultline.service.FactAwareService;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.OperationGenerator;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The workload {@code lin-kv}. */
public final class LinKvWorkload
    implements MaelstromWorkload, OperationGenerator.Provider, FactAwareService {
  /** The shares are those of a group with reserved readers, to the nearest percent. */
  private static final List<Kind> KINDS =
      List.of(
          Kind.reading(
              "read",
              Read.class,
              new Share(0.5),
              choose -> new Read(NumberedArguments.key(choose))),
          Kind.writing(
              "write",
              Write.class,
              new Share(0.17),
              choose -> LinKvGenerator.write(NumberedArguments.key(choose), choose)),
          Kind.writing(
              "cas",
              Cas.class,
              new Share(0.33),
              choose -> LinKvGenerator.cas(NumberedArguments.key(choose), choose)));

  private final int nodes;
  private final WorkloadOptions options;

  public LinKvWorkload() {
    this(1, WorkloadOptions.DEFAULT);
  }

  private LinKvWorkload(int nodes, WorkloadOptions options) {
    this.nodes = nodes;
    this.options = options;
  }

  @Override
  public LinKvWorkload forNodes(List<NodeId> all) {
    return new LinKvWorkload(all.size(), options);
  }

  @Override
  public LinKvWorkload with(WorkloadOptions other) {
    return new LinKvWorkload(nodes, other);
  }

  @Override
  public List<String> optionNames() {
    return List.of("jepsenCompatible");
  }

  @Override
  public Validation linearizability() {
    return new LinKvCheck(options.jepsenCompatible());
  }

  @Override
  public String name() {
    return "lin-kv";
  }

  @Override
  public String about() {
    return "Maelstrom's workload of linearizable reads, writes and compare-and-sets.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.of(new LinKvModel());
  }

  @Override
  public List<ConsistencyModel> guarantees() {
    return List.of(ConsistencyModel.LINEARIZABLE);
  }

  @Override
  public Duration defaultTimeout() {
    return Duration.ofSeconds(1);
  }

  @Override
  public Duration timeoutFor(Duration latency) {
    return Collections.max(List.of(defaultTimeout(), latency.multipliedBy(10)));
  }

  /** A missing key, or a {@code cas} from another value, is no loss of availability. */
  @Override
  public boolean refuses() {
    return true;
  }

  /** Returns the smallest concurrency that Maelstrom accepts. */
  @Override
  public int defaultClients(int servers) {
    return 2 * servers;
  }

  @Override
  public Optional<Integer> defaultKeys() {
    return Optional.of(1);
  }

  @Override
  public OperationGenerator newGenerator(WorkloadSettings settings) {
    return new LinKvGenerator(settings, nodes, settings.mix().equals(defaultMix()));
  }

  /** As in Maelstrom, an error fails an operation. {@link LinKvCheck} interprets error 20. */
  @Override
  public ClientSession newSession() {
    return operation ->
        switch ((LinKvOperation) operation) {
          case Read(long key) ->
              Step.call(
                  Json.body("read").put("key", key),
                  ReplySchema.of("read_ok").with("value", Schema.ANY),
                  reply -> Step.ok(found(reply.get("value"))));
          case Write(long key, long value) ->
              Step.call(
                  Json.body("write").put("key", key).put("value", value),
                  ReplySchema.of("write_ok"),
                  reply -> Step.ok(new KvResult.Written()));
          case Cas(long key, long from, long to) ->
              Step.call(
                  Json.body("cas").put("key", key).put("from", from).put("to", to),
                  ReplySchema.of("cas_ok"),
                  reply -> Step.ok(new KvResult.Swapped(true)));
        };
  }

  private static KvResult.Found found(JsonNode value) {
    return new KvResult.Found(value.isNull() ? Optional.empty() : Optional.of(Json.write(value)));
  }
}
