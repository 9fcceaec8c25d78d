package dev.faultline.protocols.primarybackup.system;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.primarybackup.Layout;
import dev.faultline.protocols.primarybackup.Mode;
import dev.faultline.protocols.primarybackup.PrimaryBackupConfig;
import dev.faultline.protocols.primarybackup.PrimaryBackupRules;
import dev.faultline.protocols.primarybackup.Setup;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.SteppedSimulationFixture;

/** One group, n1 to n3, and n4 as its monitor. */
final class FailoverStory extends SteppedSimulationFixture<FailoverStory> {
  private final PrimaryBackupRules rules;
  private PrimaryBackupConfig config;

  FailoverStory(Mode mode) {
    this(mode, new PrimaryBackupRules());
  }

  FailoverStory(Mode mode, PrimaryBackupRules rules) {
    super("kv", 4);
    this.rules = rules;
    config = ConfigOverrides.with(PrimaryBackupConfig.DEFAULT, "mode", mode);
    strictDisk();
  }

  FailoverStory with(String setting, Object value) {
    config = ConfigOverrides.with(config, setting, value);
    return this;
  }

  FailoverStory append(double millis, String value) {
    return at(millis, "c1", new KvOperation.Append("k", value));
  }

  FailoverStory get(double millis, String client) {
    return at(millis, client, new KvOperation.Get("k"));
  }

  /** What the last operation found. */
  String found() {
    return ((KvResult.Found) ((Outcome.Ok<?>) history().getLast().outcome()).result())
        .value()
        .orElse("");
  }

  @Override
  protected Deployment<?> system() {
    return new PrimaryBackupDeployment(
        new Setup(config, new Layout(servers().subList(0, 3), 1, servers().subList(3, 4)), rules));
  }
}
