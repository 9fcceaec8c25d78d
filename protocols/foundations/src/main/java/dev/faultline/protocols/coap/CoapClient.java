package dev.faultline.protocols.coap;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.protocols.coap.CoapMessage.Acknowledgement;
import dev.faultline.protocols.coap.CoapMessage.Confirmable;
import dev.faultline.protocols.coap.ReadingsWorkloadService.Created;
import dev.faultline.protocols.coap.ReadingsWorkloadService.Post;
import dev.faultline.protocols.kit.UnexpectedMessageException;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A device. It has one {@link CoapRequestSender} for each server that it uses, and no durable
 * state.
 */
public final class CoapClient implements Client<CoapMessage, Post, Created> {
  private final List<NodeId> servers;
  private final List<MetricSubject> subjects;
  private final Function<NodeId, CoapRequestSender> newSender;
  private final Map<NodeId, CoapRequestSender> senders = new LinkedHashMap<>();

  public CoapClient(
      Context<CoapMessage> context, List<NodeId> servers, CoapConfig config, CoapRules rules) {
    this.servers = servers;
    this.subjects =
        servers.stream().map(server -> MetricSubject.of("server", server.name())).toList();
    this.newSender =
        server -> new CoapRequestSender(context, server, config.messageIdBits(), rules);
  }

  @Override
  public void start() {}

  @Override
  public void invoke(Post post, Consumer<Outcome<Created>> done) {
    invoke(post, Long.MAX_VALUE, done);
  }

  @Override
  public void invoke(Post post, long timeoutNanos, Consumer<Outcome<Created>> done) {
    invoke(post, timeoutNanos, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      Post post, long timeoutNanos, OperationLabels labels, Consumer<Outcome<Created>> done) {
    int index = Math.floorMod(Hash.of(post.resource()), servers.size());
    if (servers.size() > 1) {
      labels.subject(subjects.get(index));
    }
    senders.computeIfAbsent(servers.get(index), newSender).post(timeoutNanos, labels, done);
  }

  @Override
  public void receive(NodeId from, CoapMessage message) {
    switch (message) {
      case Acknowledgement ack -> senders.computeIfAbsent(from, newSender).onAcknowledgement(ack);
      case Confirmable request -> throw new UnexpectedMessageException("a CoAP client", request);
    }
  }

  private record View(List<CoapRequestSender.View> senders) {}

  @Override
  public Record view() {
    return new View(senders.values().stream().map(CoapRequestSender::view).toList());
  }
}
