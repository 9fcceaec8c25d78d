package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.check.Validation;
import dev.faultline.history.Operation;
import dev.faultline.maelstrom.workload.ActiveKeys;
import dev.faultline.maelstrom.workload.ClientSession;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.NumberedArguments;
import dev.faultline.maelstrom.workload.WorkloadOptions;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Assign;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Crash;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Poll;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Rewind;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.service.DescribedService;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.FinalOperations;
import dev.faultline.workload.OperationGenerator;
import dev.faultline.workload.WorkloadSettings;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The workload {@code kafka}. */
public final class KafkaWorkload
    implements MaelstromWorkload, DescribedService, OperationGenerator.Provider {
  private static final double ASSIGNS = 1.0 / 64;
  private static final Share HALF_OF_THE_REST = new Share((1 - ASSIGNS) / 2);

  /** A poll is no mere read, because it commits offsets. Crashes have a schedule of their own. */
  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "send",
              Send.class,
              HALF_OF_THE_REST,
              choose -> new Send(NumberedArguments.key(choose), NumberedArguments.value(choose))),
          Kind.writing("poll", Poll.class, HALF_OF_THE_REST, choose -> new Poll()),
          Kind.reading(
              "assign",
              Assign.class,
              new Share(ASSIGNS),
              choose -> new Assign(List.of(NumberedArguments.key(choose)))),
          Kind.reading(
              "rewind",
              Rewind.class,
              Share.NONE,
              choose -> new Rewind(List.of(NumberedArguments.key(choose)))),
          Kind.reading("crash", Crash.class, Share.NONE, choose -> new Crash()));

  private final WorkloadOptions options;

  public KafkaWorkload() {
    this(WorkloadOptions.DEFAULT);
  }

  private KafkaWorkload(WorkloadOptions options) {
    this.options = options;
  }

  @Override
  public KafkaWorkload with(WorkloadOptions other) {
    return new KafkaWorkload(other);
  }

  @Override
  public String name() {
    return "kafka";
  }

  @Override
  public String about() {
    return "Maelstrom's workload of append-only logs, which clients send to and poll.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Class<?>> resultType() {
    return Optional.of(KafkaResult.class);
  }

  @Override
  public List<String> optionNames() {
    return List.of("maxWritesPerKey");
  }

  @Override
  public Optional<Integer> defaultKeys() {
    return Optional.of(ActiveKeys.DEFAULT_COUNT);
  }

  @Override
  public OperationGenerator newGenerator(WorkloadSettings settings) {
    return new KafkaGenerator(
        new ActiveKeys(settings.keys(), options.maxWritesPerKey()),
        settings.clients(),
        settings.mix().equals(defaultMix()));
  }

  /** A poll is followed by its commit. */
  @Override
  public int timedRequests() {
    return 2;
  }

  /** Jepsen restarts a client by giving its operation an unknown outcome. */
  @Override
  public boolean countsAsOk(Record operation) {
    return !(operation instanceof Crash);
  }

  @Override
  public ClientSession newSession() {
    return new KafkaSession();
  }

  @Override
  public Optional<Function<NodeId, FinalOperations>> finalOperations(List<Operation> history) {
    Collection<ObservedLog> logs = ObservedLog.of(history);
    return Optional.of(client -> new FinalPolls(logs));
  }

  @Override
  public List<Validation> checks() {
    return KafkaCheck.all();
  }

  @Override
  public String describe(Record operation, Optional<Object> result) {
    return KafkaOperationDescriber.describe((KafkaOperation) operation, result);
  }

  @Override
  public String guarantee() {
    return "Clients rely on each acknowledged message to have an offset of its own, and on polls to return all messages in order.";
  }
}
