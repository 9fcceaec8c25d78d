package dev.faultline.protocols.kit;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Calls from one node to others, each retried until it is answered or cancelled. Any number can be
 * open at once. The node passes every message to {@link #receive}.
 *
 * <p>Retries carry the same {@link RequestId}, and calls that are open together have different
 * sessions, so a receiver can deduplicate them with a {@link ReplyCache}.
 *
 * @param <M> the protocol's messages
 * @param <A> the replies, which repeat the id of their request
 */
@API(status = API.Status.STABLE)
public final class RpcCaller<M, A extends M> {
  private final Context<M> context;
  private final Duration retry;
  private final Class<A> replyType;
  private final Function<A, RequestId> idOfReply;
  private final List<Slot> slots = new ArrayList<>();

  /** A call that has been made. */
  @API(status = API.Status.STABLE)
  public interface Call {
    /** Stops the retries, and ignores later replies. It does nothing once the call has ended. */
    void cancel();
  }

  /**
   * Creates a caller that uses the protocol's own messages.
   *
   * @param retry how long to wait for a reply before sending a request again; above 0
   */
  public RpcCaller(
      Context<M> context, Duration retry, Class<A> replyType, Function<A, RequestId> idOfReply) {
    Require.positive("retry", retry);
    this.context = context;
    this.retry = retry;
    this.replyType = replyType;
    this.idOfReply = idOfReply;
  }

  /** Calls one server, and passes its first reply on. */
  public Call call(NodeId server, Function<RequestId, M> request, Consumer<A> onReply) {
    return callQuorum(
        List.of(server), 1, request, replies -> onReply.accept(replies.firstEntry().getValue()));
  }

  /**
   * Calls all servers, until this many different ones have replied.
   *
   * @param onQuorum gets the first reply of each of those, in order of arrival
   */
  public Call callQuorum(
      List<NodeId> servers,
      int size,
      Function<RequestId, M> request,
      Consumer<SequencedMap<NodeId, A>> onQuorum) {
    Require.between("size", size, 1, (int) servers.stream().distinct().count());
    return callUntil(servers, replies -> replies.size() >= size, request, onQuorum);
  }

  /**
   * Calls all servers, until their first replies suffice: a quorum of each of two configurations,
   * say, or one refusal. If all have replied and that is not enough, the call stays open.
   */
  public Call callUntil(
      List<NodeId> servers,
      Predicate<SequencedMap<NodeId, A>> isEnough,
      Function<RequestId, M> request,
      Consumer<SequencedMap<NodeId, A>> onDone) {
    Slot slot =
        slots.stream().filter(each -> each.open == null).findFirst().orElseGet(this::newSlot);
    slot.latest = new RequestId(slot.latest.session(), slot.latest.number() + 1);
    OpenCall call =
        new OpenCall(
            slot,
            servers.stream().distinct().toList(),
            request.apply(slot.latest),
            isEnough,
            onDone);
    slot.open = call;
    slot.send();
    return call;
  }

  private Slot newSlot() {
    slots.add(new Slot());
    return slots.getLast();
  }

  /** Handles a reply, also a late or repeated one; returns false for any other message. */
  public boolean receive(NodeId from, M message) {
    if (!replyType.isInstance(message)) {
      return false;
    }
    A reply = replyType.cast(message);
    RequestId id = idOfReply.apply(reply);
    slots.stream()
        .filter(slot -> slot.latest.equals(id))
        .findFirst()
        .map(slot -> slot.open)
        .ifPresent(call -> call.add(from, reply));
    return true;
  }

  /**
   * A session with at most one open call. Its random number tells it from those of earlier
   * incarnations.
   */
  private final class Slot {
    private final Timer timer = context.timer("retry", this::send);
    private RequestId latest =
        new RequestId(new Session(context.self(), context.random().nextLong()), 0);
    private @Nullable OpenCall open;

    void send() {
      OpenCall call = Objects.requireNonNull(open);
      List<NodeId> silent =
          call.servers.stream().filter(server -> !call.replies.containsKey(server)).toList();
      silent.forEach(server -> context.send(server, call.request));
      if (!silent.isEmpty()) {
        timer.restart(retry);
      }
    }
  }

  private final class OpenCall implements Call {
    private final Slot slot;
    private final List<NodeId> servers;
    private final M request;
    private final Predicate<SequencedMap<NodeId, A>> isEnough;
    private final Consumer<SequencedMap<NodeId, A>> onDone;
    private final SequencedMap<NodeId, A> replies = new LinkedHashMap<>();

    OpenCall(
        Slot slot,
        List<NodeId> servers,
        M request,
        Predicate<SequencedMap<NodeId, A>> isEnough,
        Consumer<SequencedMap<NodeId, A>> onDone) {
      this.slot = slot;
      this.servers = servers;
      this.request = request;
      this.isEnough = isEnough;
      this.onDone = onDone;
    }

    void add(NodeId from, A reply) {
      SequencedMap<NodeId, A> soFar = Collections.unmodifiableSequencedMap(replies);
      if (servers.contains(from)
          && replies.putIfAbsent(from, reply) == null
          && isEnough.test(soFar)) {
        cancel();
        onDone.accept(soFar);
      }
    }

    @Override
    public void cancel() {
      if (slot.open == this) {
        slot.open = null;
        slot.timer.cancel();
      }
    }
  }
}
