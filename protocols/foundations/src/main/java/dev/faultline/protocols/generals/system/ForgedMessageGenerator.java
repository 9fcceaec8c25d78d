package dev.faultline.protocols.generals.system;

import dev.faultline.fault.Forgery;
import dev.faultline.protocols.generals.AttackOrRetreat;
import dev.faultline.protocols.generals.GeneralsMessage;
import dev.faultline.protocols.generals.GeneralsMessage.Begin;
import dev.faultline.protocols.generals.GeneralsMessage.Propose;
import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import dev.faultline.protocols.generals.GeneralsMessage.Reply;
import dev.faultline.protocols.generals.MessageRelayPaths;
import dev.faultline.protocols.generals.Signatures;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** What the traitors of one run can send. They can sign for each other, and for nobody else. */
final class ForgedMessageGenerator {
  private final List<NodeId> generals;
  private final Signatures signatures;

  /** The latest message with each path and order, for replays; never iterated. */
  private final Map<Content, Relay> saved = new HashMap<>();

  private record Content(List<NodeId> path, AttackOrRetreat order) {}

  /** A forgery that applies only to messages between generals. */
  private interface RelayForgery {
    List<Relay> forge(Relay relay, List<NodeId> traitors);
  }

  ForgedMessageGenerator(List<NodeId> generals, Signatures signatures) {
    this.generals = generals;
    this.signatures = signatures;
  }

  SequencedMap<String, Forgery<GeneralsMessage>> byName() {
    SequencedMap<String, Forgery<GeneralsMessage>> all = new LinkedHashMap<>();
    all.put("opposite", (message, from, to, traitors) -> List.of(opposite(message, traitors)));
    all.put("both", (message, from, to, traitors) -> List.of(message, opposite(message, traitors)));
    all.put("replayed", ofRelays((relay, traitors) -> List.of(replayed(relay))));
    all.put("impersonated", ofRelays(this::impersonated));
    all.put("padded", ofRelays((relay, traitors) -> List.of(padded(relay, traitors))));
    return all;
  }

  private static Forgery<GeneralsMessage> ofRelays(RelayForgery forgery) {
    return (message, from, to, traitors) ->
        message instanceof Relay relay
            ? List.copyOf(forgery.forge(relay, traitors))
            : List.of(message);
  }

  private GeneralsMessage opposite(GeneralsMessage message, List<NodeId> traitors) {
    return switch (message) {
      case Relay relay -> oppositeVia(relay.path(), relay, traitors);
      case Reply reply -> new Reply(reply.id(), reply.order().opposite());
      case Propose propose -> propose;
      case Begin begin -> begin;
    };
  }

  /** Returns the opposite order with its signatures from an earlier agreement, if there was one. */
  private Relay replayed(Relay relay) {
    saved.put(new Content(relay.path(), relay.order()), relay);
    Relay old = saved.getOrDefault(new Content(relay.path(), relay.order().opposite()), relay);
    return new Relay(relay.id(), old.order(), old.path(), old.signatures());
  }

  /** Returns the opposite order in the name of each general that is not earlier in the path. */
  private List<Relay> impersonated(Relay relay, List<NodeId> traitors) {
    List<NodeId> earlier = relay.path().subList(0, relay.path().size() - 1);
    return generals.stream()
        .filter(general -> !earlier.contains(general))
        .map(general -> oppositeVia(MessageRelayPaths.extended(earlier, general), relay, traitors))
        .toList();
  }

  /**
   * Returns the opposite order as if it belonged to a later round: the path goes on through the
   * other traitors, and back to the sender.
   */
  private Relay padded(Relay relay, List<NodeId> traitors) {
    List<NodeId> path = Stream.concat(relay.path().stream(), traitors.stream()).distinct().toList();
    return oppositeVia(MessageRelayPaths.extended(path, relay.path().getLast()), relay, traitors);
  }

  /** Traitors in the path sign again; in place of a loyal general's signature the old one stays. */
  private Relay oppositeVia(List<NodeId> path, Relay original, List<NodeId> traitors) {
    AttackOrRetreat order = original.order().opposite();
    if (original.signatures().isEmpty()) {
      return new Relay(original.id(), order, path, List.of());
    }
    Relay forged = new Relay(original.id(), order, List.of(), List.of());
    for (NodeId signer : path) {
      forged =
          traitors.contains(signer)
              ? signatures.sign(forged, signer)
              : Signatures.append(forged, signer, original.signatures().get(forged.path().size()));
    }
    return forged;
  }
}
