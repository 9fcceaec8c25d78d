package dev.faultline.protocols.choreography.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.invariants.BusinessInvariants;
import dev.faultline.protocols.choreography.ChoreographyMessage.Answer;
import dev.faultline.protocols.choreography.ChoreographyMessage.Delivered;
import dev.faultline.protocols.choreography.ChoreographyMessage.Published;
import dev.faultline.protocols.durable.DurableFirst;
import java.util.ArrayList;
import java.util.List;

/** The rules of sagas by events. */
public final class ChoreographyInvariants {
  private ChoreographyInvariants() {}

  /**
   * All of them, for one run. Nobody asks for a step here, so rules about that are left out.
   *
   * @param opening what there is of everything at first
   */
  public static List<Invariant> of(String protocol, Plan plan, long opening) {
    List<Invariant> rules = new ArrayList<>(BusinessInvariants.of(protocol, plan, opening));
    rules.removeIf(rule -> rule.observes().contains(Asked.class));
    rules.add(new SafeBeforeTold(protocol));
    rules.add(
        new DurableFirst(
            protocol,
            List.of(
                Answer.class, Published.class, Delivered.class, Recorded.class, OfService.class)));
    return rules;
  }
}
