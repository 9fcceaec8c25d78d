package dev.faultline.protocols.raft.system;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.RandomFaultEnvironment;
import dev.faultline.testkit.RandomFaultEnvironment.Faults;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A {@linkplain RandomFaultEnvironment rough world} for Raft.
 *
 * @param nodes how many servers
 * @param loss share of messages lost, and as many twice
 * @param holes do disks keep later writes and lose earlier ones?
 */
record Chaos(int nodes, RaftConfig config, Share loss, boolean holes, Duration duration) {
  RunResult run(long seed, Optional<String> flaw, Faults faults) {
    return new RandomFaultEnvironment(
            nodes,
            0,
            RandomFaultEnvironment.USUAL_LATENCY,
            loss,
            holes,
            duration,
            RaftDeployment.KV)
        .run(seed, servers -> new RaftProtocol().deploy(config, servers, flaw), faults);
  }

  /** Leaders crash all the time, and n4 and n5 restart whenever they have given a vote. */
  static Faults restartingVoters() {
    Effect leaderCrash = new Effect.Crash(new Target.Leader(), false);
    List<FaultAction> actions = new ArrayList<>();
    for (String voter : List.of("n4", "n5")) {
      for (int nth = 1; nth <= 100; nth++) {
        actions.add(restartAfterVote(voter, nth));
      }
    }
    return new Faults(
        List.of(RandomFaultEnvironment.rule("leader", "5/s", "50ms..100ms", leaderCrash)), actions);
  }

  private static FaultAction restartAfterVote(String voter, int nth) {
    NodeId node = NodeId.of(voter);
    return new FaultAction(
        "restart-" + voter + "-" + nth,
        new StartCondition.OnEvent(new FactTrigger("Voted"), Optional.of(node), nth, Duration.ZERO),
        Optional.of(Duration.ofNanos(100_000)),
        new Effect.Crash(new Target.Named(List.of(node)), false));
  }
}
