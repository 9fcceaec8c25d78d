package leased;

import java.util.List;
import java.util.Optional;

/**
 * What servers replicate. It is small, so the leader sends all of it instead of a log.
 *
 * @param term the term of the leader that sent it
 * @param replies each client's last reply, so that the next leader recognizes retries
 */
record State(long term, long version, Optional<String> value, List<Message.Reply> replies) {
  static final State INITIAL = new State(0, 0, Optional.empty(), List.of());

  boolean isNewerThan(State other) {
    return term != other.term ? term > other.term : version > other.version;
  }
}
