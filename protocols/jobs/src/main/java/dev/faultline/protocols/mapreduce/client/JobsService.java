package dev.faultline.protocols.mapreduce.client;

import dev.faultline.check.Model;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The service {@code jobs}. */
public final class JobsService implements Service, DefaultTimeout {
  public static final String NAME = "jobs";

  @About("Submits the system's job, waits until it ends, and lists its output.")
  public record Submit() {}

  /** The number of a job that succeeded, and how many files and bytes it wrote. */
  public record JobOutput(int job, int files, long bytes) {}

  private static final List<Kind> KINDS =
      List.of(Kind.writing("submit", Submit.class, new Share(1), choose -> new Submit()));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Batch jobs: an operation lasts from the submission of a job to its end.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }

  @Override
  public boolean isLongRunning() {
    return true;
  }

  @Override
  public Duration defaultTimeout() {
    return Duration.ofDays(1);
  }
}
