package dev.faultline.servicelevel;

import dev.faultline.figures.MetricSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * What a client tells the figures about one operation. Setting a label changes neither the run nor
 * its fingerprint, and has no effect after the operation has ended.
 */
@API(status = API.Status.STABLE)
public final class OperationLabels {
  private List<MetricSubject> subjects = List.of();
  private @Nullable String error;
  private boolean isRefused;
  private boolean hasEnded;
  private boolean hasTimedOut;

  public OperationLabels() {}

  /**
   * Names a part of the system that the operation needs, such as {@code MetricSubject.of("shard",
   * "2")}, so that an outage of only that part is reported. It replaces a subject of the same kind.
   * Name a larger part, such as a topic, before a smaller one, such as its partition. If a name
   * lists members, as {@code n1+n3} does, reports name the members that several affected parts
   * share.
   */
  public void subject(MetricSubject subject) {
    if (hasEnded || subject.isSystem()) {
      return;
    }
    if (subjects.isEmpty()) {
      subjects = List.of(subject);
    } else if (subjects.size() == 1 && !subjects.getFirst().kind().equals(subject.kind())) {
      subjects = List.of(subjects.getFirst(), subject);
    } else if (!subjects.contains(subject)) {
      List<MetricSubject> all = new ArrayList<>(subjects);
      all.removeIf(other -> other.kind().equals(subject.kind()));
      all.add(subject);
      subjects = List.copyOf(all);
    }
  }

  /**
   * Names the error of the latest attempt in the system's own terms, such as {@code
   * NotEnoughReplicas} or {@code 503}. If the operation is lost, the figures give this reason and
   * not the text of {@link dev.faultline.history.Outcome.Failed}.
   */
  public void error(String name) {
    if (!hasEnded) {
      error = Objects.requireNonNull(name, "the name of an error must not be null");
    }
  }

  /** Withdraws the error, because a later attempt succeeded and the operation goes on. */
  public void clearError() {
    if (!hasEnded) {
      error = null;
    }
  }

  /** Makes a failure count as a refusal, because the application wanted it. */
  @API(status = API.Status.INTERNAL)
  public void refuse() {
    isRefused |= !hasEnded;
  }

  @API(status = API.Status.INTERNAL)
  public boolean isRefused() {
    return isRefused;
  }

  public List<MetricSubject> subjects() {
    return subjects;
  }

  public Optional<String> lastError() {
    return Optional.ofNullable(error);
  }

  @API(status = API.Status.INTERNAL)
  public void end() {
    hasEnded = true;
  }

  @API(status = API.Status.INTERNAL)
  public void timeOut() {
    hasTimedOut = true;
  }

  /**
   * Returns whether the caller has given up. Unlike a deadline of its own, this does not make a
   * client read its clock, which multiplies the states of an exhaustive search.
   */
  @API(status = API.Status.INTERNAL)
  public boolean hasTimedOut() {
    return hasTimedOut;
  }
}
