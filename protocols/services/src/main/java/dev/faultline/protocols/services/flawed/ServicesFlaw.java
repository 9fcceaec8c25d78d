package dev.faultline.protocols.services.flawed;

import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;

/** The injectable bugs of the protocol {@code services}, by id. */
public enum ServicesFlaw implements KnownFlaw<KubernetesSafetyRules> {
  K01("A terminating pod stays among the endpoints for as long as it is ready.") {
    @Override
    public KubernetesSafetyRules rules() {
      return new KubernetesSafetyRules() {
        @Override
        public Routing routing(Pod pod) {
          return pod.routing() == Routing.TERMINATING ? Routing.READY : pod.routing();
        }
      };
    }
  },
  K02("A rolling update counts pods as available as soon as they exist.") {
    @Override
    public KubernetesSafetyRules rules() {
      return new KubernetesSafetyRules() {
        @Override
        public int availableForRollout(int available, int existing) {
          return existing;
        }
      };
    }
  },
  K03("A disruption budget counts terminating pods as healthy.") {
    @Override
    public KubernetesSafetyRules rules() {
      return new KubernetesSafetyRules() {
        @Override
        public boolean countsForBudget(Pod pod) {
          return pod.status().isReady();
        }
      };
    }
  },
  K04("A request that the network has duplicated is handled twice.") {
    @Override
    public KubernetesSafetyRules rules() {
      return new KubernetesSafetyRules() {
        @Override
        public boolean accepts(boolean isFirstCopy) {
          return true;
        }
      };
    }
  },
  K05("A call whose connection is reset never ends.") {
    @Override
    public KubernetesSafetyRules rules() {
      return new KubernetesSafetyRules() {
        @Override
        public boolean endsCall(Answer answer) {
          return answer != Answer.RESET;
        }
      };
    }
  };

  private final String about;

  ServicesFlaw(String about) {
    this.about = about;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, "written to test the invariants");
  }
}
