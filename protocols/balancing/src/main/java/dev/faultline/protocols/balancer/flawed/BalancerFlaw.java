package dev.faultline.protocols.balancer.flawed;

import dev.faultline.protocols.balancer.BalancerRules;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.flaw.KnownFlaw;

/** The injectable bugs of the protocol {@code balancer}, by id. */
public enum BalancerFlaw implements KnownFlaw<BalancerRules> {
  B07(
      "A request that times out is counted as active forever, so its server looks busy.",
      "skypilot-org/skypilot issue 10444") {
    @Override
    public BalancerRules rules() {
      return new BalancerRules() {
        @Override
        protected boolean releases(Status status) {
          return status != Status.TIMED_OUT;
        }
      };
    }
  },
  B08(
      "A request that gets no response is recorded with a latency of 0, so a dead server looks fast.",
      "suspected in kubernetes/ingress-nginx issue 5540") {
    @Override
    public BalancerRules rules() {
      return new BalancerRules() {
        @Override
        protected long latencyNanos(Status status, long waitedNanos) {
          return status == Status.TIMED_OUT ? 0 : waitedNanos;
        }
      };
    }
  };

  private final String about;
  private final String source;

  BalancerFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
