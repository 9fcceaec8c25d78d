package dev.faultline.campaign.score;

import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Wraps the correct protocol, and records which flaws would have changed a run. */
final class FlawTrackingProtocol<C extends Record> implements Protocol<C> {
  private final Protocol<C> protocol;
  private final TreeSet<String> differing = new TreeSet<>();

  FlawTrackingProtocol(Protocol<C> protocol) {
    this.protocol = protocol;
  }

  /** Returns the ids of the flaws that would have changed a run of this instance. */
  List<String> differing() {
    return List.copyOf(differing);
  }

  @Override
  public Deployment<?> deploy(C config, List<NodeId> nodes, Optional<String> flaw) {
    return protocol
        .deployComparing(config, nodes, differing::add)
        .orElseGet(() -> deployAssumingAllDiffer(config, nodes));
  }

  private Deployment<?> deployAssumingAllDiffer(C config, List<NodeId> nodes) {
    protocol.flaws().forEach(flaw -> differing.add(flaw.id()));
    return protocol.deploy(config, nodes, Optional.empty());
  }

  @Override
  public String name() {
    return protocol.name();
  }

  @Override
  public String about() {
    return protocol.about();
  }

  @Override
  public C defaults() {
    return protocol.defaults();
  }

  @Override
  public List<String> services() {
    return protocol.services();
  }

  @Override
  public boolean multiplexes() {
    return protocol.multiplexes();
  }

  @Override
  public boolean pollsContinuously() {
    return protocol.pollsContinuously();
  }

  @Override
  public int firstServerNumber() {
    return protocol.firstServerNumber();
  }

  @Override
  public List<Tier> tiers() {
    return protocol.tiers();
  }

  @Override
  public void check(C config) {
    protocol.check(config);
  }

  @Override
  public void checkUpgrade(C config, C upgraded) {
    protocol.checkUpgrade(config, upgraded);
  }
}
