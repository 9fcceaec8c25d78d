package dev.faultline.protocols.paxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.protocols.paxos.PaxosMessage.ClientRequest;
import dev.faultline.protocols.paxos.PaxosMessage.Promise;
import dev.faultline.protocols.paxos.PaxosMessage.Refused;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;

/** Gets values decided on behalf of clients, for each key by an {@link Attempt} of its own. */
final class Proposer {
  private final Context<?> context;
  private final PaxosRules rules;
  private final QuorumSystem quorums;
  private final Pace pace;
  private final Storage storage;
  private final Wires wires;
  private final Map<String, Attempt> attempts = new HashMap<>();

  Proposer(
      Context<?> context,
      PaxosRules rules,
      QuorumSystem quorums,
      Pace pace,
      Storage storage,
      Wires wires) {
    this.context = context;
    this.rules = rules;
    this.quorums = quorums;
    this.pace = pace;
    this.storage = storage;
    this.wires = wires;
  }

  int attempts() {
    return attempts.size();
  }

  /** A client asks for a decision that is not known here. */
  void receive(NodeId client, ClientRequest request) {
    context.report(new Proposed(request.key(), request.value()));
    attempts.computeIfAbsent(request.key(), key -> attempt(request)).ask(client, request.value());
  }

  private Attempt attempt(ClientRequest first) {
    return new Attempt(context, rules, quorums, pace, storage, wires, first);
  }

  void receive(NodeId acceptor, Promise promise) {
    Attempt attempt = attempts.get(promise.key());
    if (attempt != null) {
      attempt.receive(acceptor, promise);
    }
  }

  void receive(Refused refused) {
    Attempt attempt = attempts.get(refused.key());
    if (attempt != null) {
      attempt.receive(refused);
    }
  }

  void decided(String key, String value) {
    Attempt attempt = attempts.remove(key);
    if (attempt != null) {
      attempt.end(value);
    }
  }
}
