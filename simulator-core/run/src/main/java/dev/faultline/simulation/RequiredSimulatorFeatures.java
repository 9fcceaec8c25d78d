package dev.faultline.simulation;

import dev.faultline.network.LinkClass;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.TcpSettings;
import java.util.Optional;
import java.util.function.Function;

/** What a system declares through {@link RunRequirements}. */
public record RequiredSimulatorFeatures(
    boolean fifo, boolean tcp, boolean handlerFacts, boolean probesLikeLoad) {

  public static RequiredSimulatorFeatures of(Deployment<?> system) {
    return new RequiredSimulatorFeatures(
        ask(system, "needsFifo", RunRequirements::needsFifo),
        ask(system, "needsTcp", RunRequirements::needsTcp),
        ask(system, "needsHandlerFacts", RunRequirements::needsHandlerFacts),
        ask(system, "needsProbesLikeLoad", RunRequirements::needsProbesLikeLoad));
  }

  /** Returns the network with TCP or ordered links, if the system needs them. TCP keeps order. */
  NetworkSettings applyTo(NetworkSettings network) {
    if (network.tcp().isPresent() || !(tcp || fifo)) {
      return network;
    }
    return new NetworkSettings(
        tcp ? network.link() : ordered(network.link()),
        tcp
            ? network.classes()
            : network.classes().stream()
                .map(each -> new LinkClass(each.from(), each.to(), ordered(each.settings())))
                .toList(),
        network.checksums(),
        network.geography(),
        tcp ? Optional.of(TcpSettings.DEFAULT) : Optional.empty(),
        network.delays(),
        network.nodeBandwidth(),
        network.rackBandwidth());
  }

  private static LinkSettings ordered(LinkSettings link) {
    return new LinkSettings(
        link.latency(),
        link.loss(),
        link.duplicate(),
        link.corrupt(),
        link.burst(),
        true,
        link.bandwidth());
  }

  private static boolean ask(
      Deployment<?> system, String method, Function<RunRequirements, Boolean> question) {
    return GuardedDeployment.call(system, RunRequirements.class, method, question, false);
  }
}
