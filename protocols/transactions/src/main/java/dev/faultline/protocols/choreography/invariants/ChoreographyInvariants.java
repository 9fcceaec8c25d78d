package dev.faultline.protocols.choreography.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.invariants.WorkflowInvariants;
import dev.faultline.protocols.choreography.ChoreographyMessage.Answer;
import dev.faultline.protocols.choreography.ChoreographyMessage.Delivered;
import dev.faultline.protocols.choreography.ChoreographyMessage.Published;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import java.util.ArrayList;
import java.util.List;

/** The invariants of choreographed sagas. */
public final class ChoreographyInvariants {
  private ChoreographyInvariants() {}

  /**
   * Returns new invariants for one run. Those that check step requests are omitted, because
   * choreography sends none.
   */
  public static List<Invariant> of(String protocol, Plan plan, long initialBalance) {
    List<Invariant> rules = new ArrayList<>(WorkflowInvariants.of(protocol, plan, initialBalance));
    rules.removeIf(rule -> rule.observes().contains(Asked.class));
    rules.add(new DurableBeforePublishInvariant(protocol));
    rules.add(
        new SyncBeforeAckInvariant(
            protocol,
            List.of(
                Answer.class, Published.class, Delivered.class, Recorded.class, OfService.class)));
    return rules;
  }
}
