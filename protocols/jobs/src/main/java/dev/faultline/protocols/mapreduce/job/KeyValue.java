package dev.faultline.protocols.mapreduce.job;

import java.util.Objects;
import org.apiguardian.api.API;

/** One record of a job's input, intermediate data or output. */
@API(status = API.Status.STABLE)
public record KeyValue(String key, String value) {
  public KeyValue {
    Objects.requireNonNull(key, "the key of a record must not be null");
    Objects.requireNonNull(value, "the value of a record must not be null");
  }

  @Override
  public String toString() {
    return key + "=" + value;
  }
}
