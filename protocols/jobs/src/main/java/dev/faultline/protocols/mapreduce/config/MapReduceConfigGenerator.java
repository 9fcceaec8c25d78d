package dev.faultline.protocols.mapreduce.config;

import dev.faultline.protocols.blocks.config.HadoopFraction;
import dev.faultline.protocols.blocks.config.StorageConfigGenerator;
import dev.faultline.protocols.mapreduce.job.JobGenerator;
import dev.faultline.protocols.mapreduce.job.JobSettings;
import dev.faultline.protocols.mapreduce.speculation.SpeculationSettings;
import dev.faultline.random.SeededRandom;
import java.time.Duration;
import java.util.List;

/**
 * Draws the settings for a campaign, such that a short run has several jobs and its faults outlast
 * the timeouts.
 */
record MapReduceConfigGenerator(Duration timeScale, SeededRandom random) {
  MapReduceConfig draw(JobSettings stated, int workers) {
    Duration taskTime = time("taskTime", 0.03, 0.4);
    return new MapReduceConfig(
        JobGenerator.draw(stated, StorageConfigGenerator.BLOCK_BYTES, taskTime, random.at("job")),
        SpeculationSettings.draw(taskTime, random.at("speculation")),
        random.at("slots").between(1, 3),
        random.at("waits").chance(0.6) ? time("localityWait", 0.02, 0.2) : Duration.ZERO,
        time("heartbeat", 0.05, 0.15),
        random.at("filesPerTask").pick(List.of(1, 1, 2, 3)),
        hadoop(),
        new StorageConfigGenerator(timeScale, workers, random.at("storage")).draw());
  }

  private HadoopConfig hadoop() {
    List<Integer> attempts = List.of(1, 2, 3, 4, 4);
    return new HadoopConfig(
        random.at("mapAttempts").pick(attempts),
        random.at("reduceAttempts").pick(attempts),
        random.at("timesOut").chance(0.85) ? time("taskTimeout", 0.4, 2) : Duration.ZERO,
        random.at("masterAttempts").pick(attempts),
        time("masterExpiry", 0.4, 2),
        time("workerExpiry", 0.4, 4),
        fraction("slowStart", 0.0, 0.05, 0.05, 0.5, 0.8, 1.0),
        fraction("rampUp", 0.0, 0.25, 0.5, 0.5, 1.0),
        random.at("parallelCopies").pick(List.of(1, 2, 5)),
        time("fetchTimeout", 0.1, 0.8),
        time("maxFetchDelay", 0.05, 2),
        random.at("fetchFailures").between(1, 3),
        fraction("fetchFailureShare", 0.0, 0.5, 1.0));
  }

  private HadoopFraction fraction(String name, Double... values) {
    return new HadoopFraction(random.at(name).pick(List.of(values)));
  }

  private Duration time(String name, double least, double most) {
    return random.at(name).multipleOf(timeScale, least, most);
  }
}
