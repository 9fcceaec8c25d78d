package dev.faultline.maelstrom.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.maelstrom.process.ProcessLauncher;
import dev.faultline.maelstrom.supervisor.PtraceLauncher;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.WorkloadOptions;
import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The protocol {@code maelstrom}. */
@BuiltInProtocol(MaelstromProtocol.NAME)
public final class MaelstromProtocol implements Protocol<MaelstromConfig> {
  public static final String NAME = MaelstromWorkload.PROTOCOL;

  /** Maelstrom has five nodes unless it is told otherwise. */
  public static final int DEFAULT_NODES = 5;

  private static final String DEFAULT_WORKLOAD = "lin-kv";

  private final ProcessLauncher launcher;

  public MaelstromProtocol() {
    this(new PtraceLauncher());
  }

  public MaelstromProtocol(ProcessLauncher launcher) {
    this.launcher = launcher;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Unmodified nodes for Jepsen's Maelstrom, in any language, with simulated threads and clocks.";
  }

  @Override
  public MaelstromConfig defaults() {
    return MaelstromConfig.DEFAULT;
  }

  @Override
  public List<String> services() {
    return MaelstromWorkload.all().stream()
        .map(Service::name)
        .sorted(Comparator.comparing(name -> !name.equals(DEFAULT_WORKLOAD)))
        .toList();
  }

  @Override
  public List<Tier> tiers() {
    return List.of(new Tier(Tier.SERVERS.name(), Tier.SERVERS.letter(), DEFAULT_NODES, 1));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return DiagnosticTypes.declaredIn(MaelstromDiagnostics.class);
  }

  @Override
  public int firstServerNumber() {
    return 0;
  }

  @Override
  public void checkUpgrade(MaelstromConfig config, MaelstromConfig upgraded) {
    if (!config.options().equals(upgraded.options())) {
      throw new IllegalArgumentException(
          "an upgrade cannot change the settings of the workload, because only nodes are upgraded");
    }
  }

  @Override
  public List<InactiveSetting> inactiveSettings(MaelstromConfig config, RunSettings run) {
    RecordShape options = RecordShape.of(WorkloadOptions.class);
    return Stream.concat(
            InactiveSetting.unless(
                !config.preemption().isNone(), "preemption above 0%", "preemptionDelay"),
            IntStream.range(0, options.size())
                .mapToObj(options::key)
                .flatMap(option -> unlessUsed(option, run)))
        .toList();
  }

  private static Stream<InactiveSetting> unlessUsed(String option, RunSettings run) {
    List<String> users =
        MaelstromWorkload.all().stream()
            .filter(workload -> workload.optionNames().contains(option))
            .map(Service::name)
            .toList();
    return InactiveSetting.unless(
        run.workload().filter(load -> users.contains(load.service())).isPresent(),
        "the workload " + String.join(" or ", users),
        option);
  }

  @Override
  public Deployment<?> deploy(MaelstromConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new MaelstromDeployment(config, launcher, nodes, Optional.empty());
  }
}
