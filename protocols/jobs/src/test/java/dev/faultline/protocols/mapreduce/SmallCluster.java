package dev.faultline.protocols.mapreduce;

import dev.faultline.protocols.blocks.config.StorageConfig;
import dev.faultline.protocols.mapreduce.config.HadoopConfig;
import dev.faultline.protocols.mapreduce.config.MapReduceConfig;
import dev.faultline.protocols.mapreduce.job.JobPlan;
import dev.faultline.protocols.mapreduce.job.JobRegistry;
import dev.faultline.protocols.mapreduce.job.JobSettings;
import dev.faultline.protocols.mapreduce.speculation.SpeculationPolicy;
import dev.faultline.protocols.mapreduce.speculation.SpeculationSettings;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Three workers with one slot each, without speculation or a wait for locality. */
public final class SmallCluster {
  public static final MasterId MASTER = new MasterId(1, 1);

  private SmallCluster() {}

  /** Returns the settings for the maps 0 to 2 and the reduces 3 to 5. */
  public static MapReduceConfig config() {
    return new MapReduceConfig(
        ConfigOverrides.with(JobSettings.DEFAULT, "reduces", 3L),
        ConfigOverrides.with(SpeculationSettings.DEFAULT, "policy", SpeculationPolicy.NONE),
        1,
        Duration.ZERO,
        Duration.ofSeconds(1),
        1,
        HadoopConfig.DEFAULT,
        StorageConfig.DEFAULT);
  }

  public static MapReduceConfig withHadoop(String component, Object value) {
    return ConfigOverrides.with(
        config(), "hadoop", ConfigOverrides.with(HadoopConfig.DEFAULT, component, value));
  }

  public static MapReduceClusterSetup of(MapReduceConfig config) {
    JobPlan plan =
        JobPlan.of(
            config.job(),
            config.storage().hdfs().blockSize().bytes(),
            3,
            new JobRegistry(List.of()),
            job -> job);
    return MapReduceClusterSetup.of(
        config,
        plan,
        new MapReduceRules(),
        Stream.of("n1", "n2", "n3", "a1", "a2", "y1", "m1", "j1").map(NodeId::of).toList());
  }

  public static <F extends Fact> List<F> facts(FakeContext<?> context, Class<F> type) {
    return context.facts().stream().filter(type::isInstance).map(type::cast).toList();
  }
}
