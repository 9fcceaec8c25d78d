package dev.faultline.protocols.paxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.protocols.paxos.PaxosMessage.ClientRequest;
import dev.faultline.protocols.paxos.PaxosMessage.Promise;
import dev.faultline.protocols.paxos.PaxosMessage.Refused;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** The proposer role: gets clients' values decided, with one {@link KeyProposer} for each key. */
final class Proposer {
  private final Context<?> context;
  private final Function<ClientRequest, KeyProposer> newAttempt;
  private final Map<String, KeyProposer> attempts = new HashMap<>();

  Proposer(Context<?> context, Function<ClientRequest, KeyProposer> newAttempt) {
    this.context = context;
    this.newAttempt = newAttempt;
  }

  int attempts() {
    return attempts.size();
  }

  /** Handles a client request for a key that this server does not know to be decided. */
  void receive(NodeId client, ClientRequest request) {
    context.report(new Proposed(request.key(), request.value()));
    attempts
        .computeIfAbsent(request.key(), key -> newAttempt.apply(request))
        .ask(client, request.value());
  }

  void receive(NodeId acceptor, Promise promise) {
    KeyProposer attempt = attempts.get(promise.key());
    if (attempt != null) {
      attempt.receive(acceptor, promise);
    }
  }

  void receive(Refused refused) {
    KeyProposer attempt = attempts.get(refused.key());
    if (attempt != null) {
      attempt.receive(refused);
    }
  }

  void decided(String key, String value) {
    KeyProposer attempt = attempts.remove(key);
    if (attempt != null) {
      attempt.end(value);
    }
  }
}
