package dev.faultline.family.maelstrom;

import static dev.faultline.family.maelstrom.MaelstromOption.ARG;
import static dev.faultline.family.maelstrom.MaelstromOption.AVAILABILITY;
import static dev.faultline.family.maelstrom.MaelstromOption.BIN;
import static dev.faultline.family.maelstrom.MaelstromOption.CONCURRENCY;
import static dev.faultline.family.maelstrom.MaelstromOption.CONSISTENCY_MODELS;
import static dev.faultline.family.maelstrom.MaelstromOption.JEPSEN_COMPATIBLE;
import static dev.faultline.family.maelstrom.MaelstromOption.KEY_COUNT;
import static dev.faultline.family.maelstrom.MaelstromOption.LATENCY;
import static dev.faultline.family.maelstrom.MaelstromOption.LATENCY_DIST;
import static dev.faultline.family.maelstrom.MaelstromOption.LOG_NET_RECV;
import static dev.faultline.family.maelstrom.MaelstromOption.LOG_NET_SEND;
import static dev.faultline.family.maelstrom.MaelstromOption.LOG_STDERR;
import static dev.faultline.family.maelstrom.MaelstromOption.MAX_TXN_LENGTH;
import static dev.faultline.family.maelstrom.MaelstromOption.MAX_WRITES_PER_KEY;
import static dev.faultline.family.maelstrom.MaelstromOption.NEMESIS;
import static dev.faultline.family.maelstrom.MaelstromOption.NEMESIS_INTERVAL;
import static dev.faultline.family.maelstrom.MaelstromOption.NODES;
import static dev.faultline.family.maelstrom.MaelstromOption.NODE_COUNT;
import static dev.faultline.family.maelstrom.MaelstromOption.RATE;
import static dev.faultline.family.maelstrom.MaelstromOption.TIME_LIMIT;
import static dev.faultline.family.maelstrom.MaelstromOption.TOPOLOGY;
import static dev.faultline.family.maelstrom.MaelstromOption.WORKLOAD;

import dev.faultline.campaign.swarm.ValueRangeSampler;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.system.MaelstromDeployment;
import dev.faultline.maelstrom.system.MaelstromDiagnostics;
import dev.faultline.maelstrom.system.MaelstromProtocol;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.TopologyKind;
import dev.faultline.maelstrom.workload.txn.ElleModels;
import dev.faultline.scenario.ScenarioOptionsPlugin.Line;
import dev.faultline.scenario.ScenarioOptionsPlugin.Translation;
import dev.faultline.service.Service;
import dev.faultline.values.Durations;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/**
 * Writes the scenario that Maelstrom's options describe. A single run of it is Maelstrom's test.
 */
final class OptionTranslator {

  private static final double DAY_SECONDS = 86_400;
  private static final String SECONDS = "a number of seconds from 0.001 to 86400";
  private static final List<String> FAULTS = List.of("partition", "kill", "pause", "none");

  private final OptionValues values;
  private final MaelstromWorkload workload;
  private final int nodes;
  private final List<Line> lines = new ArrayList<>();
  private final FuzzSectionBuilder fuzz;
  private final List<Diagnostic> diagnostics = new ArrayList<>();
  private final List<Diagnostic> campaignDiagnostics = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();

  OptionTranslator(OptionValues values) {
    this.values = values;
    List<MaelstromWorkload> all = MaelstromWorkload.all();
    String name =
        values.word(WORKLOAD, all.stream().map(Service::name).sorted().toList()).orElse("lin-kv");
    this.workload = MaelstromWorkload.named(name);
    this.fuzz = new FuzzSectionBuilder(values, workload);
    this.nodes =
        values.count(NODE_COUNT).or(this::listedNodes).orElse(MaelstromProtocol.DEFAULT_NODES);
  }

  private Optional<Integer> listedNodes() {
    List<String> names = values.items(NODES);
    if (names.contains("")) {
      throw OptionValues.expected(NODES, "names such as n1,n2", values.text(NODES).orElse(""));
    }
    return Optional.of(names.size()).filter(count -> count > 0);
  }

  /** Sets the directory too, because the paths of {@code --bin} begin in the working directory. */
  static List<String> programOverrides(OptionValues values) {
    return List.of(
        NodeCommand.SETTING + "=" + list(command(values)),
        "system.config.directory=" + workingDirectory());
  }

  private static NodeCommand command(OptionValues values) {
    return NodeCommand.of(values.text(BIN).orElseThrow(), values.all(ARG));
  }

  private static String workingDirectory() {
    return quoted(Path.of("").toAbsolutePath().toString());
  }

  Translation translate() {
    NodeCommand command = command(values);
    String program = command.name();
    String name =
        program.replace('_', '-').contains(workload.name())
            ? program
            : program + "-" + workload.name();
    add(BIN, "name: " + name);
    add(TIME_LIMIT, "duration: " + Durations.format(seconds(TIME_LIMIT, 60)));
    system(command);
    network();
    boolean hasLoad = load();
    List<String> faults = faults();
    boolean hasGate = checks(hasLoad);
    lines.addAll(fuzz.build(faults, hasGate));
    logs();
    return new Translation(name, lines, diagnostics, campaignDiagnostics, remarks);
  }

  private void system(NodeCommand command) {
    add(BIN, "system:");
    add(BIN, "  protocol: maelstrom");
    add(values.hasAny(NODE_COUNT) ? NODE_COUNT : NODES, "  nodes: " + nodes);
    add(BIN, "  config:");
    add(BIN, "    command: " + list(command));
    add(BIN, "    directory: " + workingDirectory());
    List<String> topologies =
        Stream.of(TopologyKind.values()).map(kind -> kind.name().toLowerCase(Locale.ROOT)).toList();
    setting(TOPOLOGY, "topology", values.word(TOPOLOGY, topologies));
    setting(MAX_TXN_LENGTH, "maxTxnLength", values.count(MAX_TXN_LENGTH));
    setting(MAX_WRITES_PER_KEY, "maxWritesPerKey", values.count(MAX_WRITES_PER_KEY));
    setting(
        JEPSEN_COMPATIBLE,
        "jepsenCompatible",
        values.hasAny(JEPSEN_COMPATIBLE) ? Optional.of(true) : Optional.empty());

    List<String> names =
        IntStream.range(0, nodes).limit(values.items(NODES).size()).mapToObj(i -> "n" + i).toList();
    if (values.hasAny(NODES) && values.hasAny(NODE_COUNT)) {
      noEffect(NODES, "has no effect: " + NODE_COUNT + " overrides it");
    } else if (!values.items(NODES).equals(names)) {
      diagnostics.add(meaning(NODES, "gives only the number of nodes: their names begin with n0"));
    }
  }

  private void setting(MaelstromOption option, String key, Optional<?> value) {
    if (value.isPresent() && isUsed(option, workload.optionNames().contains(key))) {
      add(option, "    " + key + ": " + value.get());
    }
  }

  /** Tells the user of an option that the workload does not use, in Maelstrom either. */
  private boolean isUsed(MaelstromOption option, boolean isUsed) {
    if (!isUsed) {
      noEffect(option, "has no effect on the workload " + workload.name());
    }
    return isUsed;
  }

  private void network() {
    Duration mean = latency();
    Optional<String> shape =
        values.word(LATENCY_DIST, List.of("constant", "uniform", "exponential"));
    if (mean.isZero()) {
      shape.ifPresent(
          any -> noEffect(LATENCY_DIST, "has no effect without a " + LATENCY + " above 0"));
      return;
    }
    if (mean.compareTo(MaelstromDeployment.MIN_LATENCY) < 0) {
      throw OptionValues.expected(LATENCY, "0, or at least 0.1", values.text(LATENCY).orElse(""));
    }
    String latency =
        switch (shape.orElse("constant")) {
          case "uniform" -> uniform(mean);
          case "exponential" -> "{ exponential: { mean: " + Durations.format(mean) + " } }";
          default -> Durations.format(mean);
        };
    add(LATENCY, "network: { latency: " + latency + " }");
  }

  /** Maelstrom's range begins at zero. This one is narrower at both ends, to keep the mean. */
  private static String uniform(Duration mean) {
    Duration least = MaelstromDeployment.MIN_LATENCY;
    return Durations.format(least) + ".." + Durations.format(mean.multipliedBy(2).minus(least));
  }

  private Duration latency() {
    return values
        .number(LATENCY, 0, 3_600_000, "a number of milliseconds from 0 to 3600000")
        .map(millis -> Duration.ofNanos(millis.movePointRight(6).longValue()))
        .orElse(Duration.ZERO);
  }

  /** Returns whether there are clients. */
  private boolean load() {
    Optional<BigDecimal> stated = values.number(RATE, 0, 1e6, "a number from 0 to 1000000");
    Optional<Integer> clients = values.text(CONCURRENCY).map(this::clients);
    Optional<Integer> keys = values.count(KEY_COUNT);
    if (stated.filter(rate -> rate.signum() == 0).isPresent()) {
      diagnostics.add(
          meaning(RATE, "0: the nodes get only init, and without clients the run is undecided"));
      return false;
    }
    String rate = stated.map(BigDecimal::toPlainString).orElse("5") + "/s";
    add(WORKLOAD, "workload:");
    add(WORKLOAD, "  service: " + workload.name());
    clients.ifPresent(count -> add(CONCURRENCY, "  clients: " + count));
    Duration timeout = workload.timeoutFor(latency());
    if (!timeout.equals(workload.defaultTimeout())) {
      add(LATENCY, "  timeout: " + Durations.format(timeout));
    }
    if (keys.isPresent() && isUsed(KEY_COUNT, workload.optionNames().contains("maxWritesPerKey"))) {
      add(KEY_COUNT, "  keys: { count: " + keys.get() + " }");
      fuzz.fix(KEY_COUNT, "keys: " + keys.get());
    }
    add(RATE, "pacing: { rate: " + rate + " }");
    clients.ifPresent(count -> fuzz.fix(CONCURRENCY, "clients: " + count));
    stated.ifPresent(any -> fuzz.fix(RATE, "rate: " + rate));
    return true;
  }

  private int clients(String text) {
    boolean isPerNode = text.endsWith("n");
    long count =
        values.count(
            CONCURRENCY,
            isPerNode ? text.substring(0, text.length() - 1) : text,
            "a number of clients such as 10, or 2n for two per node");
    return Math.clamp(isPerNode ? count * nodes : count, 1, Integer.MAX_VALUE);
  }

  /** Returns the kinds of fault that the user asks for. */
  private List<String> faults() {
    List<String> kinds = values.words(NEMESIS, FAULTS);
    Duration interval = seconds(NEMESIS_INTERVAL, 10);
    if (kinds.contains("none") && kinds.size() > 1) {
      throw OptionValues.expected(NEMESIS, "either faults or none", String.join(",", kinds));
    }
    if (kinds.isEmpty() || kinds.contains("none")) {
      if (values.hasAny(NEMESIS_INTERVAL)) {
        noEffect(NEMESIS_INTERVAL, "has no effect without faults in " + NEMESIS);
      }
      return List.of();
    }
    if (values.hasAny(NEMESIS_INTERVAL)) {
      campaignDiagnostics.add(
          meaning(
              NEMESIS_INTERVAL,
              "holds in the seeds that run the test as written; the others draw their own intervals"));
    }
    if (kinds.contains("partition") && nodes == 1) {
      noEffect(NEMESIS, "partition has no effect on one node, as clients are never cut off");
    }
    add(NEMESIS, "faults:");
    kinds.forEach(kind -> add(NEMESIS_INTERVAL, "  - " + fault(kind, interval)));
    return kinds;
  }

  private static String fault(String kind, Duration interval) {
    if (kind.equals("partition")) {
      return "{ at: 0s, partitionNemesis: { interval: " + Durations.format(interval) + " } }";
    }
    BigDecimal perHour = BigDecimal.valueOf(ValueRangeSampler.rounded(3.6e12 / interval.toNanos()));
    return "{ random: "
        + perHour.stripTrailingZeros().toPlainString()
        + "/h, for: 1ms.."
        + Durations.format(interval.multipliedBy(2))
        + ", "
        + kind
        + ": { target: { random: 1 } } }";
  }

  /** Returns whether there is a gate. */
  private boolean checks(boolean hasLoad) {
    List<ConsistencyModel> models =
        values.items(CONSISTENCY_MODELS).stream().map(OptionTranslator::model).toList();
    Optional<BigDecimal> availability =
        values.text(AVAILABILITY).equals(Optional.of("total"))
            ? Optional.of(BigDecimal.ONE)
            : values.number(AVAILABILITY, 0, 1, "total, or a number from 0 to 1");
    boolean isTransactional =
        workload.guarantees().stream().anyMatch(ConsistencyModel::isIsolationLevel);
    boolean hasModels = !models.isEmpty() && isUsed(CONSISTENCY_MODELS, isTransactional);
    if (!hasLoad || (!hasModels && availability.isEmpty())) {
      return false;
    }
    add(WORKLOAD, "checks:");
    if (hasModels) {
      models.stream().distinct().forEach(model -> add(CONSISTENCY_MODELS, "  - " + model.key()));
    }
    availability.ifPresent(share ->
        add(
            AVAILABILITY,
            "  - { figure: { "
                + Gates.OK_FRACTION
                + ": { atLeast: "
                + share.movePointRight(2).toPlainString()
                + "% } } }"));
    return availability.isPresent();
  }

  private static ConsistencyModel model(String name) {
    try {
      return ElleModels.named(name);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(CONSISTENCY_MODELS + ": " + e.getMessage(), e);
    }
  }

  private void logs() {
    if (values.hasAny(LOG_STDERR)) {
      remarks.add(
          LOG_STDERR
              + " prints nothing here: a run writes each node's standard error to logs/ and report.html");
    }
    Stream.of(LOG_NET_SEND, LOG_NET_RECV)
        .filter(values::hasAny)
        .forEach(option ->
            remarks.add(
                option
                    + " prints nothing here: report.html and the command 'trace' show the messages of a run"));
  }

  private void noEffect(MaelstromOption option, String predicate) {
    diagnostics.add(about(option, CommonDiagnostics.SETTING_NO_EFFECT, predicate));
  }

  private static Diagnostic meaning(MaelstromOption option, String predicate) {
    return about(option, MaelstromDiagnostics.OPTION_MEANING, predicate);
  }

  private static Diagnostic about(MaelstromOption option, DiagnosticType type, String predicate) {
    return type.of(option + " " + predicate).withSubject(option.toString());
  }

  private Duration seconds(MaelstromOption option, int usual) {
    return values
        .number(option, 0.001, DAY_SECONDS, SECONDS)
        .map(seconds -> Duration.ofNanos(seconds.movePointRight(9).longValue()))
        .orElse(Duration.ofSeconds(usual));
  }

  private void add(MaelstromOption cause, String line) {
    lines.add(new Line(line, cause.option()));
  }

  private static String list(NodeCommand command) {
    return list(command.words().stream().map(OptionTranslator::quoted).toList());
  }

  private static String list(List<String> items) {
    return items.stream().collect(Collectors.joining(", ", "[", "]"));
  }

  /** A string of JSON is one of YAML too. */
  private static String quoted(String text) {
    return Json.write(StringNode.valueOf(text));
  }
}
