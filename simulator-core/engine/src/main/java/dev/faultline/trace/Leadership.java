package dev.faultline.trace;

import org.apiguardian.api.API;

/** The fact that the reporting node became the leader. The fault target {@code leader} uses it. */
@API(status = API.Status.STABLE)
public interface Leadership extends Fact {
  /** Returns the term, ballot, epoch or view in which the node leads; newer is greater. */
  long term();

  /** Says what the node does while it leads, as a phrase that follows its name on a timeline. */
  default String role() {
    return term() == 0 ? "leads" : "leads term " + term();
  }
}
