package dev.faultline.protocols.replicated;

import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import java.util.Optional;
import org.apiguardian.api.API;

/** A command in a replicated log. */
@API(status = API.Status.STABLE)
public sealed interface Command
    permits Command.NoOp, Command.OpenSession, Command.Write, Command.Own, Configuration {
  /** Returns a description for users. */
  String describe();

  /** A no-op: a new leader's first entry, which lets it commit (dissertation, section 6.4). */
  record NoOp() implements Command {
    @Override
    public String describe() {
      return "no-op";
    }
  }

  /**
   * Registers a client session, whose id is the log index of this command (dissertation, section
   * 6.3).
   *
   * @param asking the client's provisional session, to which the reply goes
   * @param sequence the number of the registration request
   * @param most the session limit from now on, including this session; 0 for none. The least
   *     recently used sessions expire. The limit is in the log so that servers with different
   *     settings agree
   */
  record OpenSession(Session asking, long sequence, int most) implements Command {
    @Override
    public String describe() {
      return "open a session for " + asking.client();
    }
  }

  /**
   * A client's write.
   *
   * @param sequence the number of the command in its session, from 1
   * @param operation an operation of the state machine; reads never enter the log
   */
  record Write(Session session, long sequence, Object operation) implements Command {

    @Override
    public String describe() {
      return operation instanceof KvOperation kv
          ? new KvModel().describe(kv, Optional.empty())
          : operation.toString();
    }
  }

  /**
   * A command of the {@link LeaderProgram}. It is proposed once and never retried, so it needs no
   * session.
   *
   * @param number counts the commands of the proposing server's incarnation
   * @param operation an operation of the state machine
   */
  record Own(long number, Object operation) implements Command {
    @Override
    public String describe() {
      return operation.toString();
    }
  }
}
