package dev.faultline.protocols.mapreduce.job;

import dev.faultline.values.UnknownWordException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The jobs that scenarios can name: the built-in ones and those on the user's class path. */
public final class JobRegistry {
  private final Map<String, MapReduceJob> byName = new LinkedHashMap<>();

  public JobRegistry(List<MapReduceJob> custom) {
    BuiltInJob.ALL.forEach(job -> byName.put(job.name(), job));
    for (MapReduceJob job : custom) {
      String what = "the name of the job " + job.getClass().getName();
      String name = Objects.requireNonNullElse(job.name(), "");
      StageSettings.requireName(what, name);
      if (byName.putIfAbsent(name, new ContractCheckedJob(job)) != null) {
        throw new IllegalArgumentException(what + ": another job is already called '" + name + "'");
      }
    }
  }

  MapReduceJob named(String path, String name) {
    MapReduceJob job = byName.get(name);
    if (job == null) {
      throw new UnknownWordException(
          path, name, List.copyOf(byName.keySet()), "a job of your own needs --classpath");
    }
    return job;
  }
}
