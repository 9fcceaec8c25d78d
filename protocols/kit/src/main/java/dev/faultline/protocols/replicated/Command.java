package dev.faultline.protocols.replicated;

import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import java.util.Optional;
import org.apiguardian.api.API;

/** What a log entry asks the state machine to do. */
@API(status = API.Status.STABLE)
public sealed interface Command
    permits Command.NoOp, Command.OpenSession, Command.Write, Command.Own, Configuration {
  /** What it asks for, in words. */
  String inWords();

  /** Nothing: a new leader's first entry, which lets it commit (dissertation, section 6.4). */
  record NoOp() implements Command {
    @Override
    public String inWords() {
      return "no-op";
    }
  }

  /**
   * A client's session begins; the place of the command in the log is its number (dissertation,
   * section 6.3).
   *
   * @param asking under which the client asked for it
   * @param sequence number of that request
   * @param most how many sessions are kept from now on, this one included; those that were not used
   *     for longest expire; 0 when all are kept. It stands in the log so that every server does the
   *     same, whatever its own settings
   */
  record OpenSession(Session asking, long sequence, int most) implements Command {
    @Override
    public String inWords() {
      return "open a session for " + asking.client();
    }
  }

  /**
   * A client's write.
   *
   * @param sequence number of the command in its session, from 1
   * @param operation of the state machine, and none that only reads: those never enter the log
   */
  record Write(Session session, long sequence, Object operation) implements Command {
    /** For programs that were compiled when every log was that of a key-value store. */
    public Write(Session session, long sequence, KvOperation operation) {
      this(session, sequence, (Object) operation);
    }

    @Override
    public String inWords() {
      return operation instanceof KvOperation kv
          ? new KvModel().describe(kv, Optional.empty())
          : operation.toString();
    }
  }

  /**
   * A command of the program that stands on the log. It needs no session: its server adds it once,
   * and nobody sends it again.
   *
   * @param number counts the commands of that server's life
   * @param operation of the state machine
   */
  record Own(long number, Object operation) implements Command {
    @Override
    public String inWords() {
      return operation.toString();
    }
  }
}
