package leased;

import leased.Message.*;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Votes in elections and stores the leader's state. A server that wins also runs a {@link Leader}. */
final class Server extends DurableServer<Message, Server.Saved> {
  /** All that survives a crash. */
  record Saved(long term, State state) {}
  /** What traces and the debugger show. */
  record View(long term, long version, boolean leads, boolean grantsLease) {}

  private final Config config;
  private final List<NodeId> servers;
  private final int majority;
  private final Timer election;
  /** Runs while a leader may rely on a lease from this server. */
  private final Timer grant;
  /** The votes for this server in the current term; empty unless it is a candidate. */
  private final Map<NodeId, State> votes = new TreeMap<>();
  private long term;
  private State state = State.INITIAL;
  private Optional<NodeId> leaderHint = Optional.empty();
  private Leader leader; // Null unless this server leads the current term.

  Server(Context<Message> context, Config config, List<NodeId> servers, int majority) {
    super(context, config.shared().compactEvery());
    this.config = config;
    this.servers = servers;
    this.majority = majority;
    this.election = context.timer("election timeout", this::startElection);
    this.grant = context.timer("lease expiry", () -> leaderHint = Optional.empty());
  }

  @Override protected void recovered() {
    // The previous incarnation may have granted a lease just before it crashed.
    grant.restart(config.lease());
    restartElectionTimer();
  }

  @Override protected void handle(NodeId from, Message message) {
    switch (message) {
      case Request request when leader != null -> leader.onRequest(from, request);
      case Request request -> context.send(from, new NotLeader(request.id(), leaderHint));
      case RequestVote request -> onRequestVote(from, request);
      case Vote vote -> onVote(from, vote);
      case Replicate replicate -> onReplicate(from, replicate);
      case Ack ack -> {
        if (leader != null && ack.term() == term) {
          leader.onAck(from, ack);
        }
      }
      case Reply reply -> throw new IllegalStateException("only clients get " + reply);
      case NotLeader redirect -> throw new IllegalStateException("only clients get " + redirect);
    }
  }

  /** The timeout is random, so that candidates rarely collide, and never ends before the grant. */
  private void restartElectionTimer() {
    long lease = config.lease().toNanos();
    election.restart(lease + context.random().nextLong(lease));
  }

  private void startElection() {
    enterTerm(term + 1);
    restartElectionTimer();
    Vote own = new Vote(term, state);
    log.whenDurable(() -> {
      if (term == own.term()) {
        count(context.self(), own);
        servers.stream().filter(server -> !server.equals(context.self()))
            .forEach(server -> context.send(server, new RequestVote(own.term())));
      }
    });
  }

  /** A server votes only as it enters a term, and so at most once in each. */
  private void onRequestVote(NodeId candidate, RequestVote request) {
    if (request.term() > term) {
      enterTerm(request.term());
      if (!grant.isRunning()) {
        restartElectionTimer();
        sendWhenDurable(candidate, new Vote(term, state));
      }
    }
  }

  private void onVote(NodeId voter, Vote vote) {
    if (vote.term() == term && !votes.isEmpty()) {
      count(voter, vote);
    }
  }

  private void count(NodeId voter, Vote vote) {
    votes.put(voter, vote.state());
    if (votes.size() == majority) {
      State newest = votes.values().stream().reduce((a, b) -> b.isNewerThan(a) ? b : a).orElseThrow();
      votes.clear();
      leader = new Leader(context, config, servers, majority, term, newest);
    }
  }

  private void onReplicate(NodeId from, Replicate replicate) {
    State sent = replicate.state();
    if (sent.term() > term) {
      enterTerm(sent.term());
    }
    if (sent.term() == term) {
      if (sent.isNewerThan(state)) {
        log.append(new Saved(term, sent));
      }
      leaderHint = Optional.of(from);
      grant.restart(config.lease());
      restartElectionTimer();
      sendWhenDurable(from, new Ack(term, sent.version(), replicate.sentAt()));
    }
  }

  /** From now on, this server rejects the leaders of earlier terms, itself included. */
  private void enterTerm(long next) {
    log.append(new Saved(next, state));
    votes.clear();
    if (leader != null) {
      leader.resign();
      leader = null;
    }
  }

  private void sendWhenDurable(NodeId to, Message message) {
    log.whenDurable(() -> context.send(to, message));
  }

  @Override protected void apply(Saved saved) {
    term = saved.term();
    state = saved.state();
  }

  @Override protected List<Saved> snapshot() {
    return List.of(new Saved(term, state));
  }

  @Override public Record view() {
    return new View(term, state.version(), leader != null, grant.isRunning());
  }
}
