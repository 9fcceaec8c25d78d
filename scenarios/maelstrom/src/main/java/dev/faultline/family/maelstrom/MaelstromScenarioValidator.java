package dev.faultline.family.maelstrom;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.fault.ThreadStall;
import dev.faultline.maelstrom.services.BuiltInService;
import dev.faultline.maelstrom.system.MaelstromConfig;
import dev.faultline.maelstrom.system.MaelstromDeployment;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioLanguagePlugin;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.form.ExtraNodeNames;
import dev.faultline.scenario.form.Value;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Lets faults name Maelstrom's services, and rejects a scenario whose nodes cannot be started. */
public final class MaelstromScenarioValidator implements ScenarioLanguagePlugin {
  @Override
  public Optional<ExtraNodeNames> names(Deployment<?> system) {
    return system
        .capability(MaelstromDeployment.class)
        .map(maelstrom ->
            new ExtraNodeNames(
                BuiltInService.NAMES,
                List.of(),
                name -> false,
                Optional.of("a service such as lin-kv")));
  }

  @Override
  public void validate(Scenario scenario, Value root, Deployment<?> deployment) {
    if (!(scenario.system().config() instanceof MaelstromConfig)) {
      return;
    }
    if (scenario.workload().filter(MaelstromScenarioValidator::ignoresDistribution).isPresent()) {
      throw root.get("workload")
          .orElse(root)
          .error(
              "keys.distribution does not apply to this workload, which draws each key twice as often as the one before; remove it");
    }
    if (!scenario.network().checksums()) {
      throw root.get("network")
          .flatMap(network -> network.get("checksums"))
          .orElse(root)
          .error(
              "a node receives only valid JSON, so corrupted messages are always dropped; leave this key out");
    }
    for (Fault fault : scenario.faults()) {
      refusal(fault.effect())
          .ifPresent(why -> {
            throw root.get("faults").orElse(root).error(why);
          });
    }
  }

  private static boolean ignoresDistribution(WorkloadSettings load) {
    return load.keys().distribution() != WorkloadSettings.Popularity.UNIFORM
        && MaelstromWorkload.named(load.service()).optionNames().contains("maxWritesPerKey");
  }

  private static Optional<String> refusal(Effect effect) {
    if (effect instanceof ThreadStall) {
      return Optional.of(
          "stall needs the protocol program; to hold a whole node, use 'pause', and for threads the setting 'preemption'");
    }
    if (!(effect instanceof Effect.Partition)
        && effect.aim().orElse(null) instanceof Target.Named(List<NodeId> nodes)) {
      return nodes.stream()
          .map(NodeId::name)
          .filter(BuiltInService.NAMES::contains)
          .findFirst()
          .map(service ->
              service + " is a service, which never fails; only faults of the network can name it");
    }
    return Optional.empty();
  }

  @Override
  public void validateEnvironment(Scenario scenario, Value root, Protocols protocols) {
    if (!(scenario.system().config() instanceof MaelstromConfig)) {
      return;
    }
    Value system = root.get("system").orElseThrow();
    check(scenario.system(), protocols, system.get("config").orElse(system));
    scenario
        .system()
        .upgraded()
        .ifPresent(upgraded -> check(upgraded, protocols, system.get("upgrade").orElse(system)));
  }

  private static void check(SystemSection section, Protocols protocols, Value written) {
    MaelstromDeployment system =
        protocols.deploy(section).capability(MaelstromDeployment.class).orElseThrow();
    MaelstromConfig config = system.config();
    Value command = written.get("command").orElse(written);
    if (config.command().isEmpty() || config.command().getFirst().isBlank()) {
      throw command.error(
          "expected the program of a node, as in config: { command: ./node } or { command: [python3, node.py] }");
    }
    if (!Files.isDirectory(config.directory().toAbsolutePath())) {
      throw written
          .get("directory")
          .orElse(written)
          .error("there is no folder " + config.directory());
    }
    config.inputs().forEach(file -> command.namesFile(Path.of(file)));
    // The program may be missing, as during its build.
    config.localProgram().ifPresent(command::namesFile);
    try {
      system.launcher().check(config.launchSpec(0));
    } catch (IllegalArgumentException refused) {
      boolean hasArguments =
          config.command().size() == 1
              && config.command().getFirst().contains(" ")
              && config.inputs().isEmpty();
      throw command.error(
          refused.getMessage()
              + (hasArguments
                  ? "; write a command with arguments as a list, such as [python3, node.py]"
                  : ""));
    }
  }
}
