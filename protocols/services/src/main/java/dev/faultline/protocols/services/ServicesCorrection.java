package dev.faultline.protocols.services;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the model of services. */
public enum ServicesCorrection implements Correction {
  SLOW_STRETCHES_WAITS(Semantics.V6, "`slow` stretches the `wait` of a service's endpoint."),
  KUBE_PROXY_HIDES_PODS(
      Semantics.V7,
      "A caller sees one address through kube-proxy, so its retry cannot avoid a pod."),
  INGRESS_BALANCES_EACH_ATTEMPT(
      Semantics.V7,
      "The ingress picks a pod for each attempt, so no connection keeps calls on a pod (`ingress.via: kube-proxy` restores the former ingress)."),
  ONLY_KUBE_PROXY_USES_TERMINATING_PODS(
      Semantics.V7,
      "If no pod is ready, only kube-proxy falls back to terminating pods; the ingress and other callers that know the pods do not."),
  CALLERS_KEEP_NO_STATE_PER_POD(
      Semantics.V7,
      "A caller numbers its attempts across all pods instead of for each, and a pod recognizes duplicated requests without these numbers."),
  ZERO_GRACE_PERIOD_DELETES_AT_ONCE(
      Semantics.V7,
      "With `terminationGracePeriodSeconds: 0`, a pod is deleted without waiting for its kubelet, so it does not hold up its replacement."),
  REFUSED_SCRAPE_MARKS_TARGET_DOWN(
      Semantics.V7,
      "For an alert on targets that are down, a refused scrape counts at once instead of after the scrape timeout."),
  HISTORY_USES_THE_INITIAL_RATE(
      Semantics.V7,
      "Monitoring fills the time before the run with each pod's request rate at the start, instead of its mean rate so far."),
  ROUTINE_COMMANDS_NEED_NO_PAGE(
      Semantics.V7,
      "A healthy rollout or a drain that completes without a loss or a dip in goodput justifies no page, so a page during it is a false alert.");

  private final Semantics since;
  private final String description;

  ServicesCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
