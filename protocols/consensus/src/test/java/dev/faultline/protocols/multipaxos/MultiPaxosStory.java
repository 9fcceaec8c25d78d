package dev.faultline.protocols.multipaxos;

import dev.faultline.fault.AdminRequest;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.system.MultiPaxosProtocol;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import java.util.Optional;

/**
 * The story of a Multi-Paxos system. The lengths of election timeouts are left to chance, so it
 * hands leadership over where it matters who leads.
 */
final class MultiPaxosStory extends SteppedSimulationFixture<MultiPaxosStory> {
  private final Optional<String> flaw;

  /**
   * @param flaw empty for the correct rules
   */
  MultiPaxosStory(int size, Optional<String> flaw) {
    super("kv", size);
    this.flaw = flaw;
  }

  @Override
  protected Deployment<?> system() {
    return new MultiPaxosProtocol().deploy(MultiPaxosConfig.DEFAULT, servers(), flaw);
  }

  /** A client writes a value to a key of its own name. */
  MultiPaxosStory at(long millis, String client, String value) {
    return at(millis, client, new Put(client, value));
  }

  /** Runs for a second, in which n1 becomes the leader. */
  @Override
  public MultiPaxosStory begin() {
    return super.begin().runUntil(400).handOver("n1").runUntil(1000);
  }

  /** The leader is told to let another server lead. */
  MultiPaxosStory handOver(String to) {
    return order(10, new AdminRequest.Transfer(), to);
  }

  /** Who became the leader last. */
  String leader() {
    return reporters(BecameLeader.class).getLast();
  }
}
