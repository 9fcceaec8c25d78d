package dev.faultline.protocols.coordination.system;

import dev.faultline.protocols.coordination.EnsembleConfig;
import dev.faultline.protocols.logs.LogKind;
import dev.faultline.protocols.logs.LogSettings;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;

/** The settings of the protocol {@code coordination}. */
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set lease for the sessions of clients, or electionTimeout for the leader")
public record CoordinationConfig(
    @About(LogSettings.LOG) LogKind log,
    @About(LogSettings.ELECTION_TIMEOUT) DurationRange electionTimeout,
    @About(LogSettings.SNAPSHOTS) int snapshotEvery,
    @About(EnsembleConfig.LEASE) Duration lease,
    @About(EnsembleConfig.HEARTBEAT) Duration heartbeat,
    @About(LogSettings.CLIENT_RETRY) Duration clientRetry,
    @About(EnsembleConfig.CLOCK_ERROR) Drift clockError,
    @About("The initial number of entries in the tree, /k1 onwards; 0 to 1000000.") int entries) {
  public static final CoordinationConfig DEFAULT = fitting(Duration.ZERO);

  public CoordinationConfig {
    EnsembleConfig.checkClocks(clockError);
    Require.between("entries", entries, 0, 1_000_000);
  }

  /** Returns the defaults for a network with the given round-trip time. */
  public static CoordinationConfig fitting(Duration roundTrip) {
    EnsembleConfig defaults = EnsembleConfig.fitting(roundTrip);
    return new CoordinationConfig(
        defaults.log(),
        defaults.electionTimeout(),
        defaults.snapshotEvery(),
        defaults.lease(),
        defaults.heartbeat(),
        defaults.clientRetry(),
        Drift.parse("1%"),
        0);
  }

  public EnsembleConfig ensemble() {
    return new EnsembleConfig(log, electionTimeout, snapshotEvery, lease, heartbeat, clientRetry);
  }
}
