package dev.faultline.protocols.leaderless.config;

import dev.faultline.protocols.client.Waits;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Require;
import java.time.Duration;

/** The settings that apply only in the mode {@code dynamo}. */
public record DynamoSettings(
    @About("Dynamo: the number of replicas of each key.") @Alias("replicas") int n,
    @About("Dynamo: the responses that a read waits for; 1 to n.") int r,
    @About("Dynamo: the acknowledgements that a write waits for; 1 to n.") int w,
    @About(
            "Dynamo: whether the next servers on the ring stand in for replicas that do not respond.")
        boolean sloppyQuorum,
    @About("Dynamo: how long a coordinator waits for a replica before it uses a fallback server.")
        Duration fallbackAfter,
    @About(
            "Dynamo: how versions are reconciled. With vector clocks every write reads first, and merges the siblings.")
        Conflicts conflicts,
    @About("Dynamo: whether a coordinator updates stale replicas after it has answered a read.")
        boolean asyncReadRepair,
    @About("Dynamo: whether replicas compare Merkle trees in the background.") boolean antiEntropy,
    @About("Dynamo: how often each server compares Merkle trees with its peers.")
        Duration antiEntropyInterval) {
  public static final DynamoSettings DEFAULT = fitting(Duration.ZERO);

  public enum Conflicts {
    VECTOR_CLOCKS,
    LAST_WRITE_WINS
  }

  public DynamoSettings {
    Require.between("n", n, 1, QuorumConfigLimits.SERVERS);
    Require.atLeast(1, "r", r);
    Require.atLeast(1, "w", w);
    QuorumConfigLimits.interval("fallbackAfter", fallbackAfter);
    QuorumConfigLimits.repairInterval("antiEntropyInterval", antiEntropyInterval);
  }

  static DynamoSettings fitting(Duration roundTrip) {
    return new DynamoSettings(
        3,
        2,
        2,
        /* sloppyQuorum= */ true,
        Waits.fitting(Duration.ofMillis(200), 3, roundTrip),
        Conflicts.VECTOR_CLOCKS,
        /* asyncReadRepair= */ true,
        /* antiEntropy= */ true,
        Duration.ofSeconds(60));
  }
}
