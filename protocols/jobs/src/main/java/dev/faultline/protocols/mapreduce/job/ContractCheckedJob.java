package dev.faultline.protocols.mapreduce.job;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/** A user's job, whose failures name the function and its arguments. */
record ContractCheckedJob(MapReduceJob job) implements MapReduceJob {
  @Override
  public String name() {
    return job.name();
  }

  @Override
  public KeyValue generate(RandomGenerator random) {
    try {
      return Objects.requireNonNull(job.generate(random), "the generated record must not be null");
    } catch (RuntimeException e) {
      throw new JobFunctionException("the function generate of the job " + name(), e);
    }
  }

  @Override
  public void map(String key, String value, BiConsumer<String, String> output) {
    try {
      job.map(key, value, output);
    } catch (RuntimeException e) {
      throw new JobFunctionException(
          call("map", key) + " and the value '" + JobRecordFormatter.abbreviate(value) + "'", e);
    }
  }

  @Override
  public void reduce(String key, List<String> values, BiConsumer<String, String> output) {
    try {
      job.reduce(key, Collections.unmodifiableList(values), output);
    } catch (RuntimeException e) {
      throw new JobFunctionException(call("reduce", key), e);
    }
  }

  @Override
  public int partition(String key, int partitions) {
    int partition;
    try {
      partition = job.partition(key, partitions);
    } catch (RuntimeException e) {
      throw new JobFunctionException(call("partition", key), e);
    }
    if (partition < 0 || partition >= partitions) {
      throw new JobFunctionException(
          call("partition", key)
              + " returned "
              + partition
              + "; expected 0 to "
              + (partitions - 1));
    }
    return partition;
  }

  private String call(String function, String key) {
    return function
        + " of the job "
        + name()
        + " for the key '"
        + JobRecordFormatter.abbreviate(key)
        + "'";
  }
}
