package dev.faultline.protocols.choreography.invariants;

import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.choreography.ChoreographyFact.Heard;
import dev.faultline.protocols.choreography.Event.Done;
import dev.faultline.protocols.choreography.Event.Undone;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.testkit.InvariantHarness;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DurableBeforePublishInvariantTest {
  private static final Txid ID = new Txid(1, 1);

  private final InvariantHarness court =
      new InvariantHarness(new DurableBeforePublishInvariant("saga-by-events"));

  @Test
  @DisplayName("a service that tells of a step before it is on its disk may forget it")
  void tooSoon() {
    Heard heard = new Heard(new Undone(ID, "charge"));
    court.sees("n3", new CarriedOut(1, ID, "charge", Optional.empty())).sees("n1", heard);
    court.finds(
        "n1 heard that charge is undone for T1.1 before the publishing service had made that event durable",
        heard);
  }

  @Test
  @DisplayName("what is on its disk it may tell, and again")
  void safe() {
    Heard heard = new Heard(new Done(ID, "charge"));
    court.sees("n3", new CarriedOut(1, ID, "charge", Optional.empty())).sees("n1", heard, heard);
    court.findsNothing();
  }
}
