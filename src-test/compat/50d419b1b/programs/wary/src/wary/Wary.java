package wary;

import dev.faultline.protocols.balancer.policy.*;

public final class Wary implements PolicyProvider {
  @Override
  public String word() {
    return "wary";
  }

  @Override
  public Policy create(PolicySettings settings) {
    PerHost<int[]> failures = new PerHost<>(() -> new int[1]);
    return new Policy() {
      @Override
      public Host pick(Pick pick) {
        return pick.leastOf(settings.choices(), host -> host.active() + failures.of(host)[0]);
      }

      @Override
      public void ended(Host host, Status status, long latencyNanos, long nowNanos) {
        int[] inARow = failures.of(host);
        inARow[0] = status == Status.OK ? 0 : inARow[0] + 1;
      }
    };
  }
}
