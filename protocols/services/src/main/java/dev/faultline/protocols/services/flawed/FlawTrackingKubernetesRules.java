package dev.faultline.protocols.services.flawed;

import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.simulation.flaw.FlawedVariants;

/** The correct rules, which also report each flaw that would have decided differently. */
public final class FlawTrackingKubernetesRules extends KubernetesSafetyRules {
  private final FlawedVariants<KubernetesSafetyRules> variants;

  public FlawTrackingKubernetesRules(FlawedVariants<KubernetesSafetyRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingKubernetesRules.class);
  }

  @Override
  public Routing routing(Pod pod) {
    return variants.compare("routing", super.routing(pod), rules -> rules.routing(pod));
  }

  @Override
  public int availableForRollout(int available, int existing) {
    return variants.compare(
        "availableForRollout",
        super.availableForRollout(available, existing),
        rules -> rules.availableForRollout(available, existing));
  }

  @Override
  public boolean countsForBudget(Pod pod) {
    return variants.compare(
        "countsForBudget", super.countsForBudget(pod), rules -> rules.countsForBudget(pod));
  }

  @Override
  public boolean accepts(boolean isFirstCopy) {
    return variants.compare(
        "accepts", super.accepts(isFirstCopy), rules -> rules.accepts(isFirstCopy));
  }

  @Override
  public boolean endsCall(Answer answer) {
    return variants.compare("endsCall", super.endsCall(answer), rules -> rules.endsCall(answer));
  }
}
