package dev.faultline.program.config;

import dev.faultline.simulation.InactiveSetting;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the settings of {@link StartupConfig} that no server uses or no node waits for. */
public final class UnusedStartupSettings {
  private UnusedStartupSettings() {}

  public static Stream<InactiveSetting> of(ProgramConfig config, List<NodeId> servers) {
    ProcessSpecBuilder specs = new ProcessSpecBuilder(config, servers, List.of());
    List<StartupConfig> used = servers.stream().map(specs::startupOf).toList();
    List<NodeId> awaited =
        Stream.concat(
                config.client().dependsOn().stream(),
                used.stream().flatMap(startup -> startup.dependsOn().stream()))
            .flatMap(role -> specs.serversOf(role).stream())
            .toList();
    List<Optional<ReadinessCondition>> conditions =
        awaited.stream().map(server -> specs.startupOf(server).ready()).toList();
    StartupConfig top = config.startup();
    String heir = "a server without a role, or a role that inherits it";
    return Stream.of(
            InactiveSetting.unless(
                used.stream().anyMatch(startup -> startup.init().equals(top.init())), heir, "init"),
            InactiveSetting.unless(
                used.stream().anyMatch(startup -> startup.dependsOn().equals(top.dependsOn())),
                heir,
                "dependsOn"),
            config.startups().entrySet().stream()
                .flatMap(section ->
                    InactiveSetting.unless(
                        conditions.contains(section.getValue().ready()),
                        "a node that waits for these servers with dependsOn",
                        section.getKey() + "ready")))
        .flatMap(settings -> settings);
  }
}
