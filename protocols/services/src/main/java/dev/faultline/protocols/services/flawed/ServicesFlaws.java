package dev.faultline.protocols.services.flawed;

import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.simulation.Flaw;

/** The injectable bugs of the protocol {@code services}. */
public final class ServicesFlaws {
  private static final String SOURCE = "written to test the invariants";

  private ServicesFlaws() {}

  /** Declares the flaws in a protocol's spec, and returns that spec. */
  public static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "K01",
            "A terminating pod stays among the endpoints for as long as it is ready.",
            SOURCE),
        () ->
            new KubernetesSafetyRules() {
              @Override
              public Routing routing(Pod pod) {
                return pod.routing() == Routing.TERMINATING ? Routing.READY : pod.routing();
              }
            });
    spec.flaw(
        new Flaw("K02", "A rolling update counts pods as available as soon as they exist.", SOURCE),
        () ->
            new KubernetesSafetyRules() {
              @Override
              public int availableForRollout(int available, int existing) {
                return existing;
              }
            });
    spec.flaw(
        new Flaw("K03", "A disruption budget counts terminating pods as healthy.", SOURCE),
        () ->
            new KubernetesSafetyRules() {
              @Override
              public boolean countsForBudget(Pod pod) {
                return pod.status().isReady();
              }
            });
    spec.flaw(
        new Flaw("K04", "A request that the network has duplicated is handled twice.", SOURCE),
        () ->
            new KubernetesSafetyRules() {
              @Override
              public boolean accepts(boolean isFirstCopy) {
                return true;
              }
            });
    spec.flaw(
        new Flaw("K05", "A call whose connection is reset never ends.", SOURCE),
        () ->
            new KubernetesSafetyRules() {
              @Override
              public boolean endsCall(Answer answer) {
                return answer != Answer.RESET;
              }
            });
    return spec;
  }
}
