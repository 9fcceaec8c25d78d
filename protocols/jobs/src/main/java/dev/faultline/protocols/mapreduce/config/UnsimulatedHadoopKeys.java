package dev.faultline.protocols.mapreduce.config;

import dev.faultline.values.PropertyKeyCatalog;
import java.util.Optional;

/** The keys of Hadoop that belong in another section. */
record UnsimulatedHadoopKeys() implements PropertyKeyCatalog {

  @Override
  public Optional<String> placeOf(String key) {
    if (key.startsWith("dfs.")) {
      return Optional.of("under hdfs");
    }
    if (key.contains(".speculative")) {
      return Optional.of("under speculation");
    }
    return key.equals("mapreduce.job.reduces") ? Optional.of("under job") : Optional.empty();
  }
}
