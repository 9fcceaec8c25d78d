package dev.faultline.protocols.mapreduce.speculation;

import dev.faultline.protocols.mapreduce.job.Stage;
import dev.faultline.protocols.mapreduce.job.StageDependency;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.Spelled;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The settings of speculative execution. */
@NotSimulated(value = "mapreduce.job.speculative.slowtaskthreshold", see = "slowTaskThreshold")
public record SpeculationSettings(
    @About(
            "Which task gets a backup: none; hadoop, the one for which it saves most time; progress-gap, one that is behind the average, as in Hadoop 1; or late, the slow one with the longest time left.")
        SpeculationPolicy policy,
    @Spelled(MAPS) @About("Whether tasks that read no shuffle get backups.") boolean maps,
    @Spelled(REDUCES) @About("Whether tasks that read a shuffle get backups.") boolean reduces,
    @Spelled(SCAN) @About("The milliseconds between searches for stragglers; 1 to 86400000.")
        int scanMillis,
    @Spelled(PAUSE)
        @About(
            "For hadoop: the milliseconds from a backup to the next search in its stage; 1 to 86400000.")
        int pauseMillis,
    @Spelled(MINIMUM)
        @About(
            "For hadoop: the number of backups that a stage may always run at once; 0 to 100000.")
        int minimumAllowed,
    @Spelled(CAP_TOTAL) @About("For hadoop: raises that number to this share of the stage's tasks.")
        Share capOfTotal,
    @Spelled(CAP_RUNNING)
        @About("For hadoop: raises that number to this share of the stage's running tasks.")
        Share capOfRunning,
    @About("For progress-gap and late: how long an attempt must have run to get a backup.")
        Duration minRuntime,
    @About("For progress-gap: how far a task's progress must be below the average of its stage.")
        Share progressGap,
    @About("For late: the share of all slots that a job's backups may use, rounded up.")
        Share speculativeCap,
    @About("For late: only tasks whose progress rate is below this percentile get a backup.")
        Share slowTaskThreshold,
    @About("For late: workers whose total progress is below this percentile run no backups.")
        Share slowNodeThreshold) {
  private static final String MAPS = "mapreduce.map.speculative";
  private static final String REDUCES = "mapreduce.reduce.speculative";
  private static final String SCAN = "mapreduce.job.speculative.retry-after-no-speculate";
  private static final String PAUSE = "mapreduce.job.speculative.retry-after-speculate";
  private static final String MINIMUM = "mapreduce.job.speculative.minimum-allowed-tasks";
  private static final String CAP_TOTAL = "mapreduce.job.speculative.speculative-cap-total-tasks";
  private static final String CAP_RUNNING =
      "mapreduce.job.speculative.speculative-cap-running-tasks";

  @Defaults
  public static final SpeculationSettings DEFAULT =
      new SpeculationSettings(
          SpeculationPolicy.HADOOP,
          true,
          true,
          1_000,
          15_000,
          10,
          new Share(0.01),
          new Share(0.1),
          Duration.ofMinutes(1),
          new Share(0.2),
          new Share(0.1),
          new Share(0.25),
          new Share(0.25));

  public SpeculationSettings {
    Require.between(SCAN, scanMillis, 1, 86_400_000);
    Require.between(PAUSE, pauseMillis, 1, 86_400_000);
    Require.between(MINIMUM, minimumAllowed, 0, 100_000);
    Require.withinADay("minRuntime", minRuntime);
  }

  /** Draws settings for a campaign whose tasks take about {@code taskTime}. */
  public static SpeculationSettings draw(Duration taskTime, SeededRandom random) {
    int millis = Math.clamp(taskTime.toMillis(), 4, 86_400_000);
    return new SpeculationSettings(
        random.at("policy").pick(List.of(SpeculationPolicy.values())),
        random.at("maps").chance(0.85),
        random.at("reduces").chance(0.85),
        random.at("scan").between(1, millis / 4),
        random.at("pause").between(1, millis),
        random.at("minimum").pick(List.of(0, 1, 1, 10)),
        upTo(40, random.at("total")),
        upTo(60, random.at("running")),
        Duration.ofMillis(random.at("minRuntime").between(0, millis)),
        upTo(40, random.at("gap")),
        upTo(40, random.at("cap")),
        upTo(100, random.at("slowTask")),
        upTo(60, random.at("slowNode")));
  }

  private static Share upTo(int percent, SeededRandom random) {
    return new Share(random.between(0, percent) / 100.0);
  }

  /** Returns whether the tasks of a stage may get backups. */
  public boolean appliesTo(Stage stage) {
    return policy != SpeculationPolicy.NONE
        && (stage.dependency() == StageDependency.SHUFFLE ? reduces : maps);
  }

  /** Returns the settings that have no effect. */
  public Stream<InactiveSetting> inactive() {
    boolean gap = policy == SpeculationPolicy.PROGRESS_GAP;
    boolean late = policy == SpeculationPolicy.LATE;
    return Stream.of(
            InactiveSetting.unless(
                policy != SpeculationPolicy.NONE, "a policy other than none", MAPS, REDUCES, SCAN),
            InactiveSetting.unless(
                policy == SpeculationPolicy.HADOOP,
                "policy: hadoop",
                PAUSE,
                MINIMUM,
                CAP_TOTAL,
                CAP_RUNNING),
            InactiveSetting.unless(gap || late, "policy: progress-gap or late", "minRuntime"),
            InactiveSetting.unless(gap, "policy: progress-gap", "progressGap"),
            InactiveSetting.unless(
                late, "policy: late", "speculativeCap", "slowTaskThreshold", "slowNodeThreshold"))
        .flatMap(each -> each)
        .map(setting -> new InactiveSetting("speculation." + setting.name(), setting.needs()));
  }
}
