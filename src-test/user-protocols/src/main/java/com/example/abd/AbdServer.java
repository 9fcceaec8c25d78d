package com.example.abd;

import com.example.abd.Message.Answer;
import com.example.abd.Message.Done;
import com.example.abd.Message.Get;
import com.example.abd.Message.Put;
import com.example.abd.Message.Query;
import com.example.abd.Message.Request;
import com.example.abd.Message.Serial;
import com.example.abd.Message.Stamp;
import com.example.abd.Message.Stamped;
import com.example.abd.Message.Store;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A replica, and the coordinator of the requests that it receives. Only the replica is durable. */
final class AbdServer implements Node<Message> {
  private static final Duration RESEND = Duration.ofMillis(50);

  /** A phase ends after this many sends, by when its client is about to try another server. */
  private static final int ATTEMPTS = 5;

  record View(int registers, int phases) {}

  private final Context<Message> context;
  private final List<NodeId> servers;
  private final AbdRules rules;
  private final Replica replica;
  private final Map<Serial, Phase> phases = new LinkedHashMap<>();
  private long incarnation;
  private long phasesBegun;

  AbdServer(Context<Message> context, List<NodeId> servers, AbdRules rules) {
    this.context = context;
    this.servers = servers;
    this.rules = rules;
    this.replica = new Replica(context.disk());
  }

  @Override
  public void start() {
    incarnation = rules.incarnation(context.random());
    replica.recover(rules);
  }

  @Override
  public void receive(NodeId from, Message message) {
    switch (message) {
      case Put put -> store(from, put, put.version());
      case Request request -> query(from, request);
      case Query(Serial phase, String key) -> answer(from, phase, key);
      case Store(Serial phase, String key, Version version) -> {
        replica.adopt(key, version);
        answer(from, phase, key);
      }
      case Answer(Serial id, Version version) -> {
        Phase phase = phases.get(id);
        if (phase != null) {
          phase.answered(from, version);
        }
      }
      default -> throw new IllegalArgumentException("not for a server: " + message);
    }
  }

  private void answer(NodeId coordinator, Serial phase, String key) {
    replica.reveal(key, version -> context.send(coordinator, new Answer(phase, version)));
  }

  private void query(NodeId client, Request request) {
    Serial id = new Serial(incarnation, ++phasesBegun);
    new Phase(id, client, request, new Query(id, request.key())).begin();
  }

  private void store(NodeId client, Request request, Version version) {
    Serial id = new Serial(incarnation, ++phasesBegun);
    new Phase(id, client, request, new Store(id, request.key(), version)).begin();
  }

  @Override
  public View view() {
    return new View(replica.registers(), phases.size());
  }

  /** One message that is sent to all replicas until a majority has answered. */
  private final class Phase {
    private final Serial id;
    private final NodeId client;
    private final Request request;
    private final Message message;
    private final Map<NodeId, Version> answers = new LinkedHashMap<>();
    private final Timer resend = context.timer("resend", this::timedOut);
    private int attempts;

    Phase(Serial id, NodeId client, Request request, Message message) {
      this.id = id;
      this.client = client;
      this.request = request;
      this.message = message;
    }

    void begin() {
      phases.put(id, this);
      send();
    }

    private void send() {
      attempts++;
      for (NodeId server : servers) {
        if (!answers.containsKey(server)) {
          context.send(server, message);
        }
      }
      resend.restart(RESEND);
    }

    private void timedOut() {
      if (attempts < ATTEMPTS) {
        send();
      } else if (request instanceof Get && rules.readsAfterTimeout(answers.size())) {
        finish();
      } else {
        phases.remove(id);
      }
    }

    void answered(NodeId server, Version version) {
      answers.putIfAbsent(server, version);
      if (answers.size() > servers.size() / 2) {
        finish();
      }
    }

    private void finish() {
      phases.remove(id);
      resend.cancel();
      if (message instanceof Store store) {
        context.send(client, new Done(request.id(), store.version().value()));
        return;
      }
      Version newest =
          answers.values().stream().reduce((a, b) -> b.isNewerThan(a) ? b : a).orElseThrow();
      if (request instanceof Stamp) {
        context.send(client, new Stamped(request.id(), newest.tag().counter() + 1));
      } else if (rules.needsWriteBack(newest, answers, context.self())) {
        store(client, request, newest);
      } else {
        context.send(client, new Done(request.id(), newest.value()));
      }
    }
  }
}
