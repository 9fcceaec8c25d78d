package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads at a server that does not lead: Ongaro's dissertation, section 6.4, end. It asks the leader
 * how far it has to be, waits until it has executed that, and answers from its own state. Reads
 * that arrive while it asks wait for the next question together.
 *
 * @param <T> terms: what tells one time in office of a leader from another
 * @param <R> what clients send in order to read
 */
public final class FollowerReads<T, R> {
  private final Context<?> context;
  private final boolean active;
  private final Duration patience;
  private final Host<T, R> host;
  private final Timer timer;
  private final Timer limit;
  private final Duration mostPatience;
  private final List<Located<R>> located = new ArrayList<>();
  private List<R> waiting = new ArrayList<>();
  private @Nullable Question<T, R> question;
  private long number;

  /** The server that the reads are at. */
  public interface Host<T, R> {
    /** Is it told what is executed? */
    boolean isMember();

    /** The leader that it follows, if that is a member that it knows. */
    Optional<Member> leader();

    /** The term that it is in. */
    T term();

    /** Does it follow this server in its present term? */
    boolean follows(NodeId server);

    /** Asks a leader how far a server has to be for reads that come now. */
    void ask(Member leader, T term, long number);

    /** Up to here it has executed what was decided. */
    long executed();

    /** Has it executed what was decided up to here, so that it may answer reads? */
    default boolean mayAnswer(long index) {
      return index <= executed();
    }

    /** Answers a client from the state as it is now. */
    void answer(R read);

    /** Tells a client to ask elsewhere. */
    void refuse(R read);
  }

  /** What the leader is asked, for which reads. */
  private record Question<T, R>(Member leader, T term, long number, List<R> reads) {}

  /** Reads that the server answers once it has executed so much. */
  private record Located<R>(long index, List<R> reads, long since) {}

  /**
   * @param active does the system offer such reads?
   * @param heartbeat how long the server waits for an answer before it asks again
   * @param electionTimeout the longest is how long reads wait for what they need to be executed
   */
  public FollowerReads(
      Context<?> context,
      boolean active,
      Duration heartbeat,
      DurationRange electionTimeout,
      Host<T, R> host) {
    this.context = context;
    this.active = active;
    this.patience = heartbeat;
    this.host = host;
    this.timer = context.timer("read index", this::askAgain);
    this.mostPatience = electionTimeout.max();
    this.limit = context.timer("applying", this::giveUpLocated);
  }

  /**
   * A life begins. An answer to an earlier life's question must not pass for one to this life's.
   */
  public void start() {
    if (active) {
      number = context.random().nextLong();
    }
  }

  /** Takes a read, if this server can find out how far it has to be. */
  public boolean accepts(R read) {
    if (!active || !host.isMember() || host.leader().isEmpty()) {
      return false;
    }
    waiting.add(read);
    ask();
    return true;
  }

  private void ask() {
    if (question == null && !waiting.isEmpty()) {
      Optional<Member> leader = host.leader();
      if (leader.isEmpty()) {
        giveUp();
        return;
      }
      question = new Question<>(leader.get(), host.term(), ++number, waiting);
      waiting = new ArrayList<>();
      send(question);
    }
  }

  private void send(Question<T, R> asked) {
    host.ask(asked.leader(), asked.term(), asked.number());
    timer.restart(patience);
  }

  /** There was no answer: the message was lost, or there is another leader. */
  private void askAgain() {
    if (question == null) {
      return;
    }
    if (host.term().equals(question.term()) && host.follows(question.leader().server())) {
      send(question);
    } else {
      giveUp();
    }
  }

  private void giveUp() {
    if (question != null) {
      question.reads().forEach(host::refuse);
      question = null;
    }
    waiting.forEach(host::refuse);
    waiting.clear();
  }

  /**
   * The leader's answer.
   *
   * @param term of the leader
   * @param asked the number of the question
   * @param index up to here the server has to be
   */
  public void receive(T term, long asked, long index) {
    if (question == null || asked != question.number() || !term.equals(question.term())) {
      return;
    }
    located.add(new Located<>(index, question.reads(), context.nanoTime()));
    question = null;
    timer.cancel();
    proceed();
    limitWaiting();
    ask();
  }

  private void limitWaiting() {
    if (!located.isEmpty() && !limit.isRunning()) {
      long waited = context.nanoTime() - located.get(0).since();
      limit.restart(Math.max(0, mostPatience.toNanos() - waited));
    }
  }

  /** The server does not come this far: it was cut off, or is no member any more. */
  private void giveUpLocated() {
    located.removeIf(batch -> {
      boolean late = context.nanoTime() - batch.since() >= mostPatience.toNanos();
      if (late) {
        batch.reads().forEach(host::refuse);
      }
      return late;
    });
    limitWaiting();
  }

  /** Answers what is due; call it when something was executed. */
  public void proceed() {
    if (located.isEmpty()) {
      return;
    }
    located.removeIf(batch -> {
      boolean due = host.mayAnswer(batch.index());
      if (due) {
        batch.reads().forEach(host::answer);
      }
      return due;
    });
  }
}
