package dev.faultline.protocols.threephase;

import dev.faultline.protocols.threephase.system.ThreePhaseProtocol;
import dev.faultline.protocols.transactions.TxnOperation.Update;
import dev.faultline.protocols.transactions.TxnService;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import java.util.List;
import java.util.Optional;

/** Transactions over {@code n2}, {@code n3}, …, which {@code n1} coordinates. */
final class ThreePhaseStory extends SteppedSimulationFixture<ThreePhaseStory> {
  /** Long enough for everybody to notice a death, and to finish what that left. */
  static final double TERMINATED = 320;

  private final ThreePhaseConfig config;

  ThreePhaseStory(int servers, ThreePhaseConfig config) {
    super(TxnService.NAME, servers);
    this.config = config;
  }

  /** A client asks for one transaction that writes a key of each participant; it arrives at 10. */
  static ThreePhaseStory ofOne(int participants) {
    List<String> keys = List.of("k1", "k2", "k3").subList(0, participants);
    return new ThreePhaseStory(1 + participants, ThreePhaseConfig.DEFAULT)
        .strictDisk()
        .at(9, "c1", new Update(List.of(), keys, "v"))
        .begin();
  }

  @Override
  protected Deployment<?> system() {
    return new ThreePhaseProtocol().deploy(config, servers(), Optional.empty());
  }

  Participant.View participant(String server) {
    return ((ThreePhaseNode.View) viewOf(server)).participant();
  }

  /** How the first transaction ended at a server; empty as long as that is open. */
  Optional<Boolean> ended(String server) {
    return ended(server, "T1.1");
  }

  Optional<Boolean> ended(String server, String id) {
    return facts(server, Finished.class).stream()
        .filter(finished -> finished.id().toString().equals(id))
        .map(Finished::commit)
        .reduce((earlier, later) -> later);
  }
}
